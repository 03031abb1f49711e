/**
 * Records what happens in the turn of each step: the accesses of all attempts, and the copies afterwards.
 */
import { publicEventOf, type RuntimeEvent } from '@stormglass/contract';
import {
  type Capsule,
  type CapsuleOrAbsent,
  type Key,
  must,
  parseCallAddress,
  type StorageId,
  type WorkerId,
} from '@stormglass/core';
import type { EventSink, MessageOf, RoleMessage } from '@stormglass/runtime';
import type { SimCluster } from '../cluster/sim-cluster.ts';
import { withCollected } from '../cluster/steered-replicas.ts';
import { updatesIn } from '../world/sim-network.ts';
import type { StepResult } from './scripted-scenario.ts';
import {
  keysOf,
  type RunLine,
  type ScriptedSchedule,
  type StageLine,
} from './scripted-schedule.ts';

export interface Access {
  readonly step: RunLine;
  readonly attempt: number;
  readonly worker: WorkerId;
  /** A `conflict` restarts the run, because of its earlier reads of `keys`. */
  readonly result: StepResult | { readonly kind: 'conflict'; readonly keys: readonly Key[] };
  /** The cache's event for a read or write that succeeded. */
  readonly event: Extract<RuntimeEvent, { kind: 'cache.read' | 'cache.write' }> | undefined;
  /** The cache's event for a conflict. */
  readonly refusal: Extract<RuntimeEvent, { kind: 'cache.refused' }> | undefined;
  /** The triggers that have brought the session to the step's node. */
  readonly triggers: readonly Extract<RuntimeEvent, { kind: 'function.triggered' }>[];
}

export interface Turn {
  readonly step: RunLine | StageLine;
  readonly accesses: readonly Access[];
  /** A key with replicas has their join. */
  readonly stored: ReadonlyMap<Key, Capsule>;
  /** The values of the keys that have replicas, the owner first. */
  readonly replicas: readonly {
    readonly storage: StorageId;
    readonly key: Key;
    readonly copy: Capsule | undefined;
  }[];
  /** The gossip and the updates of caches that wait at the gate, oldest first. */
  readonly waiting: readonly {
    readonly from: StorageId;
    readonly to: string;
    readonly key: Key;
    readonly copy: Capsule;
  }[];
  readonly cached: readonly {
    readonly worker: WorkerId;
    readonly key: Key;
    readonly copy: CapsuleOrAbsent;
  }[];
}

export class TurnRecorder {
  readonly turns: Turn[] = [];
  readonly #schedule: ScriptedSchedule;
  readonly #events: RuntimeEvent[] = [];
  readonly #reads = new Map<string, MessageOf<'cache.get'>>();
  readonly #accesses: Access[] = [];
  #accessesBeforeTurn = 0;

  constructor(schedule: ScriptedSchedule) {
    this.#schedule = schedule;
  }

  readonly sink: EventSink = {
    isListening: () => true,
    emit: (event) => void this.#events.push(publicEventOf(event)),
  };

  readonly onResult = (step: RunLine, call: string, result: StepResult): void => {
    this.#add(step, must(parseCallAddress(call), call).attempt, result);
  };

  /** A function never learns of a read that restarts its run, so only the cache's reply shows it. */
  readonly onDelivery = (to: string, message: RoleMessage): void => {
    if (message.type === 'cache.get')
      this.#reads.set(`${message.from} ${message.request}`, message);
    if (message.type !== 'cache.get-result' || message.restart === undefined) return;
    const { node, session } = must(
      this.#reads.get(`${to} ${message.request}`),
      'the request of a reply',
    );
    const made = this.#accesses
      .filter(({ attempt }) => attempt === session.attempt)
      .map(({ step }) => step);
    const step = this.#schedule.runs
      .get(session.invocation)
      ?.steps.find((candidate) => candidate.node === node && !made.includes(candidate));
    const keys = [...message.restart.conflicts, ...message.restart.minimumVersions.keys()];
    if (step !== undefined) this.#add(step, session.attempt, { kind: 'conflict', keys });
  };

  readonly afterTurn = (step: RunLine | StageLine, cluster: SimCluster): void => {
    const { workers, keys, replicated, storages } = this.#schedule;
    const cached = workers.flatMap((worker) =>
      keys.flatMap((key) => {
        const copy = cluster.cached(worker, key);
        return copy === undefined ? [] : { worker, key, copy };
      }),
    );
    const accesses = this.#accesses.slice(this.#accessesBeforeTurn);
    this.#accessesBeforeTurn = this.#accesses.length;
    const owned = cluster.stored();
    const replicas = replicated.flatMap((key) => {
      const copies = cluster.replicated(key);
      return copies.size === 0
        ? []
        : storages.map((storage, at) => ({
            storage,
            key,
            copy: at === 0 ? owned.get(key) : copies.get(storage),
          }));
    });
    const stored = withCollected(cluster, owned, replicated);
    const waiting = cluster.network
      .waitingAtGate()
      .flatMap(({ message, fromMachine: from, toMachine: to }) =>
        message.type === 'storage.gossip'
          ? { from, to, key: message.key, copy: message.capsule }
          : updatesIn(message).map(([key, copy]) => ({ from, to, key, copy })),
      );
    this.turns.push({ step, accesses, stored, replicas, waiting, cached });
  };

  #add(step: RunLine, attempt: number, result: Access['result']): void {
    const own = this.#events.filter(
      (candidate) =>
        'attempt' in candidate &&
        candidate.invocation === step.run &&
        candidate.attempt === attempt,
    );
    const started = own.find((one) => one.kind === 'invocation.started');
    const event = own
      .filter((one) => one.kind === 'cache.read' || one.kind === 'cache.write')
      .findLast(
        ({ kind, node, key }) =>
          kind === `cache.${result.kind}` && node === step.node && keysOf(step).includes(key),
      );
    const worker = started?.schedule[step.node]?.worker ?? step.worker;
    const refusal = own
      .filter((one) => one.kind === 'cache.refused')
      .findLast(({ node }) => result.kind === 'conflict' && node === step.node);
    const triggers = own
      .filter((one) => one.kind === 'function.triggered')
      .filter(({ to }) => to === step.node);
    this.#accesses.push({ step, attempt, worker, result, event, refusal, triggers });
  }
}
