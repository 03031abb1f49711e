/**
 * The simulated cluster as the Lab sets it up: fixed delays, timers that stand still, and real functions.
 */
import { type Capsule, type Key, nextExpiryMs, type WorkerId } from '@stormglass/core';
import type { EventSink, RegistrationPace, RoleMessage } from '@stormglass/runtime';
import {
  FAULT_FREE_SCENARIO,
  type Envelope,
  EXACT_CLOCK,
  FIXED_DELAYS,
  lacksReplicas,
  replicaSteering,
  seededRandom,
  SimCluster,
  type Steering,
  withCollected,
} from '@stormglass/simulator';
import type { LabTime } from './lab-time.ts';
import type { Program } from './program.ts';
import { writtenPrefixesOf } from '@stormglass/functions/writes';

/** Leases outlast every play, because timers that stand still could not renew them. */
const PACE: RegistrationPace = { intervalMs: 1_000, leaseMs: 24 * 60 * 60 * 1_000 };
/** The address from which the Lab itself asks roles. */
export const LAB_ADDRESS = 'lab';

interface LabClusterOptions extends Steering {
  readonly program: Program;
  readonly time: LabTime;
  readonly events: EventSink;
}

export class LabCluster extends SimCluster {
  /** Sees every message, and returns true to keep it at the network's gate. */
  intercept: (envelope: Envelope) => boolean = () => false;
  /** The last message to {@link LAB_ADDRESS}. */
  lastReply: RoleMessage | undefined;
  readonly #options: LabClusterOptions;
  #stored: ReadonlyMap<Key, Capsule> | undefined;
  /** When the first of those values expires, which no message announces. */
  #storedUntilMs = Infinity;

  constructor(options: LabClusterOptions) {
    const { program, time, events } = options;
    super({
      queue: time.turns,
      random: seededRandom(LAB_ADDRESS),
      ring: program.ring,
      log: { sinkOf: () => events },
      steering: {
        ...options,
        ...replicaSteering(program.workers),
        clientName: 'api',
        writtenPrefixesOf,
      },
      scenario: {
        ...FAULT_FREE_SCENARIO,
        ...FIXED_DELAYS,
        pace: PACE,
        storages: program.ring.nodes,
        workers: program.workers.map((id) => ({ id, executors: 1, clock: EXACT_CLOCK })),
      },
    });
    this.#options = options;
    this.network.attachProbe(LAB_ADDRESS, (message) => {
      this.#stored = undefined;
      this.lastReply = message;
    });
    const gate = (envelope: Envelope): boolean => {
      if (envelope.message.type === 'storage.write-result') this.#stored = undefined;
      return this.intercept(envelope);
    };
    this.network.setGate(gate, { seesLocal: true });
  }

  async start(): Promise<void> {
    const { program, time } = this.#options;
    await time.settle();
    this.define(program.functions.values(), program.dags.values());
  }

  /** Gives the experiment's keys their replicas, as far as they can have any by now. */
  async replicate(): Promise<void> {
    const { program, time } = this.#options;
    for (const [key, count] of program.replicas)
      if (lacksReplicas(this, key)) await time.run(0, () => void this.client.replicas(key, count));
  }

  /** The same map is returned until storage writes again. */
  override stored(): ReadonlyMap<Key, Capsule> {
    if (this.#stored === undefined || this.#storedUntilMs <= this.#options.time.clock.wallMs()) {
      this.#stored = withCollected(this, super.stored(), this.#options.program.replicas.keys());
      this.#storedUntilMs = this.#stored
        .values()
        .reduce((first, capsule) => Math.min(first, nextExpiryMs(capsule)), Infinity);
    }
    return this.#stored;
  }

  /** The value at the key's owner, without what its replicas have yet to tell it. */
  owned(key: Key): Capsule | undefined {
    return super.stored().get(key);
  }

  /** The replacement joins after the scheduler has dealt with the loss. */
  async crash(id: WorkerId): Promise<void> {
    const { events, time } = this.#options;
    this.crashWorker(id, 'never');
    events.emit({ kind: 'cluster.changed', change: 'worker-crashed', id });
    await time.settle();
    events.emit({ kind: 'cluster.changed', change: 'worker-joined', id });
    this.replaceWorker(id);
  }
}
