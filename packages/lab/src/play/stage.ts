/**
 * A cluster with its runs, stopped at the gates. Between two steps nothing on it moves.
 */
import { isSameDraw, MAIN_RUN } from '@stormglass/contract/lab';
import {
  type EncodedValue,
  must,
  nodeAtPath,
  type NodeId,
  parseCallAddress,
  segmentOfId,
  traitsOfRequest,
  type WorkerId,
} from '@stormglass/core';
import type { FunctionHost } from '@stormglass/runtime';
import { type Envelope, seededRandom, type SimLifetime, updatesIn } from '@stormglass/simulator';
import { GatedCall } from './gated-call.ts';
import { handlerArguments } from './handler-arguments.ts';
import type { OutsideWrite } from './initial-data.ts';
import { LabCluster } from './lab-cluster.ts';
import { LabResponses } from './lab-responses.ts';
import type { LabCode, SessionFunctions } from './lab-session.ts';
import { LabTime } from './lab-time.ts';
import { MessageGate } from './message-gate.ts';
import { OutsideClient } from './outside-client.ts';
import type { Program } from './program.ts';
import { recordedClocks } from './recorded-clocks.ts';
import { Recorder } from './recorder.ts';
import { Run } from './run.ts';
import { Signals } from './signals.ts';

const REQUESTS_MAX = 20_000;
/** A cache may queue an access behind another call for some milliseconds. Its step waits this long. */
const BRIEF_WAIT_MS = 25;

export class Stage {
  readonly program: Program;
  readonly time: LabTime;
  readonly recorder: Recorder;
  readonly cluster: LabCluster;
  readonly outside: OutsideClient;
  readonly gate: MessageGate;
  readonly signals: Signals;
  readonly responses: LabResponses;
  readonly runs: readonly Run[];
  /** The experiment's writes that are not made yet. */
  readonly writes: Set<OutsideWrite>;
  /** Whether a step has dropped gossip, which its sender repeats once time passes. */
  hasLostGossip = false;
  /** Sees each access as it is let through, and each message that no gate keeps. */
  watcher: { onAdvance(call: GatedCall): void; onMessage(envelope: Envelope): void } | undefined;
  readonly #functions: SessionFunctions;
  #calls: GatedCall[] = [];
  #requests = 0;

  constructor(program: Program, code: LabCode) {
    this.program = program;
    this.time = new LabTime(program.data.startMs, () => this.#functions.untilQuiet());
    this.recorder = new Recorder(
      this.time.clock,
      program.indexes,
      program.hasFlows
        ? (event) =>
            this.run('invocation' in event ? event.invocation : undefined)?.noteEvent(event)
        : undefined,
    );
    this.runs = program.runs.map((plan) => new Run(plan, this.recorder.sink));
    this.signals = new Signals(this.recorder, (id) => this.runs.some(({ name }) => name === id));
    this.writes = new Set(program.data.writes);
    this.#functions = new code.PageFunctions();
    this.cluster = new LabCluster({
      program,
      time: this.time,
      events: this.recorder.sink,
      place: (name, attempt) => this.run(name)?.place(attempt, this.cluster.liveWorkers()),
      writeClocks: program.stamps && recordedClocks(program.stamps, this.time.clock),
      hostOf: (lifetime) => this.#gatedHost(lifetime),
    });
    this.gate = new MessageGate(this.cluster.network, program.hasLateNotices);
    this.responses = new LabResponses(
      program.responses,
      (run, path) => this.#pollerOf(run, path),
      ({ method, url }) => this.recorder.addMissing('missingResponses', `${method} ${url}`),
    );
    this.outside = new OutsideClient(this.cluster, this.time, program);
  }

  /** Starts the cluster, loads the data and starts the main run. */
  async open(isTraced: boolean): Promise<void> {
    await this.cluster.start();
    this.cluster.client.outbound.connect(this.responses);
    const updates = await this.outside.load();
    this.cluster.intercept = (update) => this.gate.keep(update, 0);
    for (const update of updates) this.outside.send(update);
    this.cluster.intercept = (envelope) => {
      const isKept = this.#intercept(envelope);
      if (!isKept) this.watcher?.onMessage(envelope);
      return isKept;
    };
    this.recorder.isTraced = isTraced;
    await this.cluster.replicate();
    this.start(must(this.run(MAIN_RUN), 'the main run'));
    await this.rest();
  }

  close(): void {
    this.#functions.close();
  }

  /** @param id the name of a run, or the id of one of its segments */
  run(id: string | undefined): Run | undefined {
    const name = id && segmentOfId(id).run;
    return this.runs.find((run) => run.name === name);
  }

  /** The calls in progress, oldest first. */
  calls(): GatedCall[] {
    return this.#calls.filter(
      ({ isOver, run, attempt, invocation }) => !isOver && run.isRunning(attempt, invocation),
    );
  }

  call(run: Run, node: NodeId): GatedCall | undefined {
    return this.calls().find((call) => call.run === run && call.node === node);
  }

  canStart(run: Run): boolean {
    return (
      run.status === 'planned' &&
      !run.isUncalled &&
      (this.run(run.plan.continues)?.hasEnded ?? true)
    );
  }

  start(run: Run): void {
    const ports = {
      client: this.cluster.client,
      trace: this.recorder.isTraced || this.program.hasFlows,
      onCheckpoint: () => this.recorder.onCommitted(run),
      onHandled: (values: ReadonlyMap<string, EncodedValue>) => this.#callHandler(run, values),
    };
    run.start(ports, this.run(run.plan.continues));
  }

  /** Lets the call make its next access. */
  async advance(call: GatedCall): Promise<void> {
    this.#requests += 1;
    if (this.#requests > REQUESTS_MAX) {
      throw new Error(
        `${call.node} is still going after ${REQUESTS_MAX} accesses, the most that the Lab plays.`,
      );
    }
    this.watcher?.onAdvance(call);
    await call.advance();
    const isServed = (): boolean =>
      call.unanswered
        .values()
        .every(
          ({ type }) =>
            type === 'abort' ||
            type === 'chunk' ||
            type === 'read' ||
            type === 'invoke' ||
            traitsOfRequest(type).isMail,
        );
    if (!isServed()) await this.time.pass(BRIEF_WAIT_MS, isServed);
  }

  async crash(worker: WorkerId): Promise<void> {
    for (const call of this.calls()) if (call.worker === worker) call.end();
    this.gate.dropAll(
      ({ fromMachine, toMachine }) => fromMachine === worker || toMachine === worker,
    );
    await this.cluster.crash(worker);
  }

  /** Ends a step. Messages that can no longer change anything leave the gate. */
  async rest(): Promise<void> {
    await this.time.settle();
    this.#calls = this.calls();
    for (const call of this.#calls) call.answerIfStuck(this.program.answers);
    this.gate.dropAll(
      ({ message }) =>
        message.type === 'executor.trigger' &&
        this.run(message.invocation)?.isRunning(message.attempt, message.invocation) !== true,
    );
    const delivered = this.gate.deliverAll(
      ({ choice, envelope: { toMachine: to, message } }) =>
        choice.move.kind === 'push' &&
        updatesIn(message).every(([key, capsule]) => this.outside.isCached(to, key, capsule)),
    );
    if (delivered.length > 0) await this.time.settle();
    if (this.program.replicas.size === 0) return;
    // A recall has collected what this gossip was about.
    this.gate.dropAll(
      ({ message }) =>
        message.type === 'storage.gossip' && this.cluster.replicated(message.key).size === 0,
    );
    await this.cluster.replicate();
  }

  #callHandler(failed: Run, values: ReadonlyMap<string, EncodedValue>): void {
    const handler = this.runs.find(({ plan }) => plan.handles === failed.name);
    if (handler === undefined) this.recorder.addBlindSpot('handler');
    else handler.handling = handlerArguments(handler.plan.dag, values, this.program);
  }

  #intercept(envelope: Envelope): boolean {
    const { fromMachine: from, toMachine: to, message } = envelope;
    if (message.type === 'cache.updates' && this.program.splitsUpdates) {
      for (const [key, capsule] of message.writes) {
        const update = { type: 'cache.update', from: envelope.from, key, capsule } as const;
        this.outside.send({ ...envelope, message: update });
      }
      return true;
    }
    this.recorder.onMessage(envelope);
    this.signals.onMessage(envelope);
    if (from !== to) return this.gate.keep(envelope, this.recorder.step);
    if (message.type === 'cache.write')
      this.recorder.onRequest(to, { message, operation: message.write.type });
    if (message.type !== 'cache.get') return false;
    const run = must(this.run(message.session.invocation), 'the run of a read');
    const isArgument = message.together === 0 && this.call(run, message.node) === undefined;
    if (isArgument)
      this.#addCall(run, message.node, to).holdArguments(message.keys, () =>
        this.cluster.network.pass(envelope),
      );
    this.recorder.onRequest(to, {
      message,
      operation: this.call(run, message.node)?.reading ?? 'get',
    });
    return isArgument;
  }

  /** The path without the numbers of rounds that pause, so that each poll gets the next response. */
  #pollerOf(run: string, path: string): string {
    const { dag } = must(this.run(run), 'the run of a request').plan;
    return path.replaceAll(/\[\d+\]/gu, (index, at: number) => {
      const found = nodeAtPath(dag, path.slice(0, at), (name) => this.program.dags.get(name));
      return found?.node.repeat?.waitMs === undefined ? index : '';
    });
  }

  #addCall(run: Run, node: NodeId, worker: WorkerId): GatedCall {
    const call = new GatedCall(run, node, worker, this.time, (...exchange) =>
      this.recorder.onCloudReply(...exchange),
    );
    this.#calls.push(call);
    return call;
  }

  /** Records a call of `Math.random()`, and returns the value that the experiment has fixed for it. */
  #draw(call: string, index: number): number | undefined {
    const { invocation, node } = must(parseCallAddress(call), call);
    const { run } = segmentOfId(invocation);
    const draw = { run, node, index };
    this.recorder.noteDraw(draw);
    return this.program.fixedDraws.find((fixed) => isSameDraw(fixed, draw))?.value;
  }

  #gatedHost(lifetime: SimLifetime): FunctionHost {
    const { clock } = this.time;
    const random = seededRandom(`${this.program.seed}/${lifetime.machine} from ${clock.nowUs()}`);
    const host = this.#functions.createHost({
      clock,
      random,
      tellsLines: true,
      onDateRead: () => this.recorder.noteDateRead(),
      draw: (call, index, seeded) => this.#draw(call, index) ?? seeded,
    });
    const timers = this.time.timersOf(lifetime);
    return {
      start: (call, listener) => {
        const { invocation, attempt, node } = must(parseCallAddress(call.id), call.id);
        const run = this.run(invocation);
        // The executor may not have heard yet that the attempt is over.
        if (run?.isRunning(attempt, invocation) !== true) return;
        const gated = this.call(run, node) ?? this.#addCall(run, node, lifetime.machine);
        gated.start(call, listener, host, timers);
      },
      cancel: (id) => this.#calls.find(({ started }) => started?.id === id)?.end(),
      pinnedFunctions: host.pinnedFunctions,
      close: host.close,
    };
  }
}
