/**
 * Machines without workers on one in-memory fake of PostgreSQL, with fake links and a fake clock. Statements
 * and messages take no time, unless a test holds them back.
 */
import { must } from '@stormglass/core';
import { createMachine } from '../cluster/create-machine.ts';
import type { Machine, MachineOptions, ReadyMachine } from '../cluster/machine.ts';
import { memoryEngine } from '../memory/memory-engine.ts';
import { plainDataCodec } from '../memory/plain-data-codec.ts';
import type { MachineEnd } from '../membership/machine-end.ts';
import { type Engine, EngineFailure } from '../ports/engine.ts';
import type { MachineNetworkListener, MachinePeer } from '../ports/machine-network.ts';
import type { Ports } from '../ports/ports.ts';
import type { Random } from '../ports/random.ts';
import type { Address, Role } from '../ports/transport.ts';
import type { RoleMessage } from '../protocol/role-message.ts';
import { Timekeeper } from '../time/timekeeper.ts';

const WALL_MS = 1_767_225_600_000;

/** One process. A test sets the first seven fields, and reads the others. */
export class StagedMachine {
  /** While true, the machine's timers and incoming messages wait. */
  isPaused = false;
  /** `unanswered`: statements take effect, and their answers are lost. */
  engineFault: 'unreachable' | 'unanswered' | undefined;
  /** Messages from other machines that are lost. */
  loses: (to: Address, message: RoleMessage) => boolean = () => false;
  /** The machine's saves fail without effect, while its heartbeats succeed. */
  isSavingBlocked = false;
  /** The machine's saves and loads time out after two seconds, while its heartbeats succeed. */
  areRecordsUnreachable = false;
  /** Nothing has arrived over the machine's links for a while, but they have not broken yet. */
  areLinksQuiet = false;
  /** The total pause of the process, as its ports report it. */
  processPauseMs = 0;
  machine!: Machine;
  started: ReadyMachine | MachineEnd | undefined;
  end: MachineEnd | undefined;
  controllerTerm: number | undefined;
  readonly conditions = new Map<string, string | undefined>();
  /** The messages that the machine's roles have sent, and those that have arrived for its workers. */
  readonly sent: { readonly to: Address; readonly message: RoleMessage }[] = [];
  readonly roles = new Map<Address, Role>();
  link: { readonly self: MachinePeer; readonly listener: MachineNetworkListener } | undefined;
  peers: readonly MachinePeer[] = [];
  readonly linked = new Map<StagedMachine, string>();

  get ready(): ReadyMachine {
    if (this.started !== undefined && 'id' in this.started) return this.started;
    throw new Error(`Not ready: ${JSON.stringify(this.started)}`);
  }

  /** The storage nodes that it has open. */
  get nodes(): string[] {
    return [...this.roles.keys()].flatMap((address) => /^storage\/(.*)/u.exec(address)?.[1] ?? []);
  }

  /** Sends a message as one of the machine's roles or workers would. */
  readonly send = (to: Address, message: RoleMessage): void => {
    this.sent.push({ to, message });
    const role = this.roles.get(to);
    if (role === undefined) this.machine.sendOut(to, message);
    else role.receive(message);
  };

  kill(): void {
    this.machine.close();
    this.link = undefined;
  }
}

interface Wake {
  readonly atMs: number;
  readonly of: StagedMachine;
  readonly wake: () => void;
}

export class MachineStage {
  nowMs = 0;
  /** Replace it to restore a backup. */
  engine = memoryEngine({ nowMs: () => WALL_MS + this.nowMs });
  /** Whether the link between two machines is cut. */
  isCut: (a: StagedMachine, b: StagedMachine) => boolean = () => false;
  readonly #machines: StagedMachine[] = [];
  readonly #wakes = new Set<Wake>();
  #draws = 0;
  #eras = 0;

  /** Begins to start a machine; {@link advance} lets it continue. */
  launch(options: Partial<MachineOptions> = {}): StagedMachine {
    const staged = new StagedMachine();
    const count = this.#machines.push(staged);
    const { timekeeper = new Timekeeper(() => this.nowMs, WALL_MS + this.nowMs) } = options;
    staged.machine = createMachine({
      ports: this.#portsOf(staged),
      roles: {
        add: (role) => staged.roles.set(role.address, role),
        remove: (address) => staged.roles.delete(address),
      },
      engine: this.#engineOf(staged),
      network: this.#networkOf(staged),
      address: `host${count}:4700`,
      release: '1.0.0',
      settings: { storageNodes: 6, tokenDigest: '' },
      leaseMs: 4_000,
      monotonicMs: () => this.nowMs,
      newLinkKey: `0${count}`,
      codecOf: plainDataCodec,
      timekeeper,
      onChange: () => undefined,
      onController: (_store, term) => (staged.controllerTerm = term),
      onCondition: (condition, detail) => staged.conditions.set(condition, detail),
      onEnd: (end) => (staged.end = end),
      onDrained: () => undefined,
      onStoreFailure: (_storage, cause) => {
        throw cause;
      },
      ...options,
      bootstrapGeneration: (...given) => {
        timekeeper.continueFrom({ watermarkMs: 0 });
        return (
          options.bootstrapGeneration?.(...given) ??
          Promise.resolve({ era: `era${(this.#eras += 1)}`, shared: '' })
        );
      },
    });
    void staged.machine.start().then((started) => (staged.started = started));
    return staged;
  }

  /** Resolves when the machine is ready or refused, and the nodes have moved. */
  async start(options: Partial<MachineOptions> = {}): Promise<StagedMachine> {
    const staged = this.launch(options);
    await this.until(() => staged.started !== undefined);
    await this.advance(100);
    return staged;
  }

  /** Advances time until the promise has settled. */
  async result<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false;
    const onSettled = (): void => void (isSettled = true);
    promise.then(onSettled, onSettled);
    await this.until(() => isSettled);
    return promise;
  }

  /** Resolves to the time that it took. */
  async until(isDone: () => boolean): Promise<number> {
    const sinceMs = this.nowMs;
    await this.#run(sinceMs + 60_000, isDone);
    if (!isDone()) throw new Error('It has not happened within a minute');
    return this.nowMs - sinceMs;
  }

  advance(ms: number): Promise<void> {
    return this.#run(this.nowMs + ms, () => false);
  }

  async #run(untilMs: number, isDone: () => boolean): Promise<void> {
    for (;;) {
      await new Promise((resolve) => setImmediate(resolve));
      this.#connect();
      if (isDone()) return;
      const wakes = [...this.#wakes].filter(({ of }) => !of.isPaused);
      const nextMs = Math.max(this.nowMs, Math.min(...wakes.map(({ atMs }) => atMs)));
      this.nowMs = Math.min(nextMs, untilMs);
      if (nextMs > untilMs) return;
      for (const wake of wakes) if (wake.atMs <= nextMs && this.#wakes.delete(wake)) wake.wake();
    }
  }

  #after(of: StagedMachine, delayMs: number, wake: () => void): () => void {
    const entry = { atMs: this.nowMs + delayMs, of, wake };
    this.#wakes.add(entry);
    return () => this.#wakes.delete(entry);
  }

  #portsOf(staged: StagedMachine): Ports {
    const random: Random = { next: () => 1 / (2 + (this.#draws += 1)), fork: () => random };
    return {
      clock: { nowUs: () => this.nowMs * 1_000, wallMs: () => WALL_MS + this.nowMs },
      timers: {
        after: (delayMs, wake) => this.#after(staged, delayMs, wake),
        inLaterTurn: (step) => void this.#after(staged, 0, step),
        atTurnEnd: (step) => void Promise.resolve().then(step),
      },
      processPauseUs: () => staged.processPauseMs * 1_000,
      random,
      transport: { send: staged.send, isLossless: true },
      events: { emit: () => undefined, isListening: () => false },
    };
  }

  #engineOf(staged: StagedMachine): Engine {
    const run = async <T>(statement: (engine: Engine) => Promise<T>): Promise<T> => {
      const result = staged.engineFault === 'unreachable' ? undefined : statement(this.engine);
      if (staged.engineFault !== undefined) throw new EngineFailure('unknown', 'No primary');
      return must(result, 'the statement has run');
    };
    const onRecords = <T>(statement: (engine: Engine) => Promise<T>): Promise<T> =>
      staged.areRecordsUnreachable
        ? new Promise((_resolve, reject) => {
            this.#after(staged, 2_000, () => reject(new EngineFailure('unknown', 'No answer')));
          })
        : run(statement);
    return {
      view: () => run((engine) => engine.view()),
      beat: (member, report) => run((engine) => engine.beat(member, report)),
      change: (change) => run((engine) => engine.change(change)),
      save: (batches) =>
        staged.isSavingBlocked
          ? Promise.reject(new EngineFailure('no-effect', 'Lock timeout', { isAnswer: true }))
          : onRecords((engine) => engine.save(batches)),
      load: (keys) => onRecords((engine) => engine.load(keys)),
      scan: (store, range) => run((engine) => engine.scan(store, range)),
      count: (store, prefix) => run((engine) => engine.count(store, prefix)),
      confirm: (store) => run((engine) => engine.confirm(store)),
    };
  }

  #networkOf(staged: StagedMachine): MachineOptions['network'] {
    return {
      open: (self, _key, listener) => (staged.link = { self, listener }),
      setPeers: (peers) => {
        staged.peers = peers;
        for (const other of this.#machines) {
          const isDialled = other.link !== undefined && lists(staged, other.link.self);
          if (isDialled && staged.link !== undefined && !lists(other, staged.link.self))
            this.#after(other, 0, () => other.link?.listener.onUnknownPeer());
        }
      },
      send: (machine, to, message) => {
        const from = staged.link?.self;
        const other = [...staged.linked].find(([, id]) => id === machine)?.[0];
        if (from === undefined || other === undefined) return false;
        this.#after(other, 0, () => {
          if (lists(other, from) && !other.loses(to, message))
            other.link?.listener.onMessage(from.id, to, message);
        });
        return true;
      },
      backlogBytes: () => 0,
      isQuiet: () => staged.areLinksQuiet,
    };
  }

  /** A link is up while each side lists the other. */
  #connect(): void {
    for (const a of this.#machines) {
      if (a.link === undefined || a.isPaused) continue;
      for (const b of this.#machines) {
        const peer = b.link?.self;
        const isWanted =
          peer !== undefined && lists(a, peer) && !this.isCut(a, b) && !this.isCut(b, a);
        const was = a.linked.get(b);
        if (isWanted && lists(b, a.link.self)) {
          a.linked.set(b, peer.id);
          if (was === undefined) a.link.listener.onLink(peer.id, true);
        } else if (was !== undefined) {
          a.linked.delete(b);
          a.link.listener.onLink(was, false);
        }
      }
    }
  }
}

const lists = ({ peers }: StagedMachine, { id, incarnation }: MachinePeer): boolean =>
  peers.some((peer) => peer.id === id && peer.incarnation === incarnation);
