/**
 * The FunctionHost port on CPython. A function version has a jail with a fork server, and an instance is a
 * process in it, with a connection of its own. Closing that connection ends the instance.
 *
 * SPIKE: the pool here is the least that works. The product must share the isolates' pool instead: waiting,
 * callees first, eviction by memory, and retiring after a secret has changed.
 */
import { topLevelOf } from './read-python.ts';
import { createConnection, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import {
  type Failure,
  type FunctionDefinition,
  functionVersionId,
  type PlaceholderOf,
} from '@stormglass/core';
import type { CallListener, FunctionCall, FunctionHost, Outcome } from '@stormglass/runtime';
import { functionFailure, memoryFailure, timeoutFailure } from '../javascript/calls/outcomes.ts';
import { withoutSecrets } from '../pool/readable-secrets.ts';
import { PythonCall, secretOf } from './python-call.ts';
import { OutgoingFrame, readFrames } from './wire.ts';

const INSTANCES_MAX = 256;
const IDLE_MS = 10_000;
/** The fork server measures memory until this long after the last call. */
const WATCH_MS = 1_000;
const json = JSON.stringify;

interface Active {
  readonly call: FunctionCall;
  readonly listener: CallListener;
  readonly deadlineMs: number;
  timer?: NodeJS.Timeout;
  instance?: Instance | undefined;
  running?: PythonCall;
}

interface Instance {
  readonly group: Group;
  readonly socket: Socket;
  active?: Active | undefined;
  idleTimer?: NodeJS.Timeout;
  isReady?: boolean;
}

/** A jail. It lives as long as its lease, a connection to the server. */
interface Group {
  readonly definition: FunctionDefinition;
  readonly lease: Socket;
  readonly path: Promise<string>;
  readonly instances: Map<number, Instance>;
  readonly secrets: string;
  control?: Socket;
  watch?: NodeJS.Timeout | undefined;
  /** Instances connect one after the other, since the fork server numbers them in that order. */
  connecting: Promise<unknown>;
  count: number;
}

export class PythonHost implements FunctionHost {
  coldStarts = 0;
  readonly #launcherPath: string;
  readonly #placeholderOf: PlaceholderOf;
  readonly #groups = new Set<Group>();
  readonly #calls = new Map<string, Active>();

  constructor(launcherPath: string, placeholderOf: PlaceholderOf) {
    this.#launcherPath = launcherPath;
    this.#placeholderOf = placeholderOf;
  }

  readonly start = (call: FunctionCall, listener: CallListener): void => {
    if (call.definition.space !== undefined) {
      const detail = 'Python functions run only in the space main.';
      listener.finished({ status: 'failed', failure: { type: 'unsupported-language', detail } });
      return;
    }
    const deadlineMs = performance.now() + (call.leftMs ?? call.definition.timeoutMs);
    const active: Active = { call, listener, deadlineMs };
    this.#limit(active, Infinity);
    this.#calls.set(call.id, active);
    this.#place(active);
  };

  readonly cancel = (id: string): void => {
    const active = this.#calls.get(id);
    if (active !== undefined) this.#leave(active, 'discard');
  };

  readonly evict = (versionId: string): void => {
    for (const group of this.#groups)
      if (functionVersionId(group.definition) === versionId) this.#closeIdle(group);
  };

  readonly pinnedFunctions = (): readonly string[] => [
    ...new Set(Array.from(this.#groups, ({ definition }) => definition.name)),
  ];

  readonly close = (): void => {
    for (const id of this.#calls.keys()) this.cancel(id);
    for (const { lease } of this.#groups) lease.destroy();
  };

  /** The function's own time begins when it has an instance. Installing and importing count only for the run. */
  #limit(active: Active, timeoutMs: number): void {
    const expire = () => this.#fail(active, timeoutFailure(active.call.definition), 'discard');
    clearTimeout(active.timer);
    active.timer = setTimeout(expire, Math.min(timeoutMs, active.deadlineMs - performance.now()));
  }

  #place(active: Active): void {
    const { definition, secrets = [] } = active.call;
    const fits = (group: Group): boolean =>
      functionVersionId(group.definition) === functionVersionId(definition) &&
      group.secrets === json([...secrets]);
    for (const group of this.#groups)
      if (group.definition.name === definition.name && !fits(group)) this.#closeIdle(group);
    const groups = [...this.#groups].filter(fits);
    const all = groups.flatMap(({ instances }) => [...instances.values()]);
    let instance = all.find((one) => one.active === undefined);
    if (instance === undefined && all.length >= INSTANCES_MAX) return;
    // Handlers take /tmp for their own, so one that names it shares no jail.
    const isSeparate = [definition.source, ...Object.values(definition.files ?? {})].some((text) =>
      text.includes('/tmp'),
    );
    instance ??= this.#open((isSeparate ? undefined : groups[0]) ?? this.#launch(active));
    clearTimeout(instance.idleTimer);
    instance.active = active;
    active.instance = instance;
    if (instance.isReady === true) this.#limit(active, definition.timeoutMs);
    this.#watch(instance.group);
    active.running = new PythonCall({
      call: active.call,
      listener: active.listener,
      placeholderOf: this.#placeholderOf,
      socket: instance.socket,
      leftMs: Math.min(definition.timeoutMs, active.deadlineMs - performance.now()),
      finished: (outcome, fate) => this.#finish(active, outcome, fate),
    });
  }

  #launch(first: Active): Group {
    const { definition, secrets = [] } = first.call;
    const { name, source, memoryMb, packages, needs, files = {}, env = {} } = definition;
    const lease = createConnection(this.#launcherPath).on('error', () => undefined);
    lease.write(`${json({ packages, needs, memoryMb })}\n`);
    const said: string[] = [];
    const path = new Promise<string>((resolve) => {
      createInterface({ input: lease }).on(
        'line',
        (line) => said.push(line) === 1 && resolve(line),
      );
    });
    const variables = Object.entries(env).map(([key, value]) => [
      key,
      typeof value === 'string' ? value : secretOf(first.call, this.#placeholderOf, value.$secret),
    ]);
    const load = {
      ...{ name, source, memoryMb, files, env: Object.fromEntries(variables) },
      ...{ form: definition.runsAs ?? 'ports', export: definition.entry?.exportName },
      usesCloud: definition.cloudPosition !== undefined,
      // SPIKE: the field `javascript` carries the leading imports.
      leadingImports: topLevelOf(definition.source).leadingImports,
    };
    const connecting = path.then((at) => {
      const control = createConnection(at).on('error', () => undefined);
      group.control = control;
      new OutgoingFrame().send(control, '"load"', json(load));
      readFrames(control, ([, number, cause, code]) =>
        this.#onEnded(group, Number(number), cause, code),
      );
      return new Promise((resolve) => control.once('connect', resolve));
    });
    const group: Group = {
      ...{ definition, lease, path, connecting, instances: new Map(), count: 0 },
      secrets: json([...secrets]),
    };
    this.#groups.add(group);
    lease.on('close', () => {
      this.#groups.delete(group);
      group.control?.destroy();
      const detail = `The Python process of ${name} ended. ${said.slice(1).join(' ')}`.trim();
      for (const { active, socket } of group.instances.values()) {
        socket.destroy();
        if (active !== undefined) this.#fail(active, { type: 'unavailable', detail }, 'discard');
      }
    });
    return group;
  }

  #open(group: Group): Instance {
    const socket = new (process.getBuiltinModule('node:net').Socket)();
    const instance: Instance = { group, socket };
    group.instances.set((group.count += 1), instance);
    this.coldStarts += 1;
    socket.cork();
    group.connecting = group.connecting.then(async () => {
      const path = await group.path;
      // The fork server counts every connection, also that of a call which has been cancelled meanwhile.
      const own = socket.destroyed ? createConnection(path).end() : socket.connect(path);
      await new Promise((resolve) => own.once('connect', resolve).once('error', resolve));
      socket.uncork();
    });
    socket.on('error', ({ message }) => {
      if (instance.active === undefined || message !== 'value-too-large') return;
      const detail = 'A value is larger than 16 MB.';
      this.#fail(instance.active, { type: 'value-too-large', detail }, 'discard');
    });
    readFrames(socket, (fields, changed) => {
      const { active, isReady } = instance;
      instance.isReady = true;
      if (active === undefined) return;
      if (isReady === true) active.running?.onFrame(fields, changed);
      else this.#limit(active, active.call.definition.timeoutMs);
    });
    return instance;
  }

  #watch(group: Group): void {
    const tell = (word: string) =>
      group.control && new OutgoingFrame().send(group.control, json(word));
    if (group.watch === undefined) tell('busy');
    group.watch ??= setInterval(() => {
      if (group.instances.values().some(({ active }) => active !== undefined)) return;
      clearInterval(group.watch);
      group.watch = undefined;
      tell('idle');
    }, WATCH_MS);
  }

  #onEnded(group: Group, number: number, cause: unknown, code: unknown): void {
    const { active, socket } = group.instances.get(number) ?? {};
    group.instances.delete(number);
    socket?.destroy();
    if (active === undefined) return;
    const how = Number(code) < 0 ? `signal ${-Number(code)}` : `exit code ${Number(code)}`;
    const message = `The process ended with ${how}`;
    const crash = functionFailure(group.definition, {
      name: 'ProcessExit',
      message,
      stack: message,
    });
    this.#fail(active, cause === 'memory' ? memoryFailure(group.definition) : crash, 'discard');
  }

  #fail(active: Active, failure: Failure, instance: 'keep' | 'discard'): void {
    this.#finish(active, { status: 'failed', failure }, instance);
  }

  #finish(active: Active, outcome: Outcome, instance: 'keep' | 'discard'): void {
    if (this.#calls.get(active.call.id) !== active) return;
    this.#leave(active, instance);
    active.listener.finished(withoutSecrets(outcome, active.call.secrets));
  }

  #leave(active: Active, fate: 'keep' | 'discard'): void {
    const { instance } = active;
    clearTimeout(active.timer);
    active.running?.end();
    this.#calls.delete(active.call.id);
    if (instance === undefined) return;
    active.instance = undefined;
    instance.active = undefined;
    const { instances } = instance.group;
    if (fate === 'discard') this.#discard(instance);
    else if (instances.size > 1)
      instance.idleTimer = setTimeout(() => instances.size > 1 && this.#discard(instance), IDLE_MS);
    const waiting = this.#calls.values().find((one) => one.instance === undefined);
    if (waiting !== undefined) this.#place(waiting);
  }

  #discard(instance: Instance): void {
    const { instances } = instance.group;
    for (const [number, one] of instances) if (one === instance) instances.delete(number);
    instance.socket.destroy();
  }

  #closeIdle(group: Group): void {
    if (group.instances.values().some(({ active }) => active !== undefined)) return;
    this.#groups.delete(group);
    group.lease.destroy();
  }
}

/** One host for all languages. */
export function byLanguage(isolates: FunctionHost, python: FunctionHost): FunctionHost {
  const both = [isolates, python];
  return {
    start: (call, listener) =>
      (call.definition.language === 'python' ? python : isolates).start(call, listener),
    cancel: (id) => both.forEach((host) => host.cancel(id)),
    evict: (versionId) => both.forEach((host) => host.evict?.(versionId)),
    pinnedFunctions: () => both.flatMap((host) => host.pinnedFunctions()),
    close: () => both.forEach((host) => host.close()),
  };
}
