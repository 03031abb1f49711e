/**
 * Builds the components that carry out an invocation's life cycle, and connects them to `Invocations`, the
 * only class that changes an invocation.
 */
import type {
  AttemptId,
  Dependencies,
  Failure,
  InvocationId,
  Key,
  MachineId,
  ProtocolStrategies,
  Session,
  CacheId,
} from '@stormglass/core';
import type { Requests } from '../../messaging/requests.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import type { StorageReply } from '../../protocol/from-storage.ts';
import type { Conflict } from '../../protocol/values/conflict.ts';
import type { InvocationAnswer } from '../../protocol/values/request-identity.ts';
import { lostReason } from '../../protocol/values/restart-reason.ts';
import { Pieces } from '../../turns/pieces.ts';
import { Commits, type CommitsOptions } from '../commit/commits.ts';
import { Convoys } from '../commit/convoys.ts';
import { EarlyReads } from '../commit/early-reads.ts';
import { LockPredictions } from '../commit/lock-predictions.ts';
import type { ReplicaRoutes } from '../commit/replica-routes.ts';
import { RunLocks } from '../commit/run-locks.ts';
import type { FunctionHistory } from '../placement/function-history.ts';
import type { Placer } from '../placement/placer.ts';
import type { FunctionQueue } from '../queue/function-queue.ts';
import { RunQueue } from '../queue/run-queue.ts';
import type { Registries } from '../registry/registry.ts';
import { isDecided } from '../state/attempt.ts';
import { brokenBy, type ExternalEffect, mayRestart } from '../state/external-effects.ts';
import type { Invocation } from '../state/invocation.ts';
import type { Restart } from '../state/restarts.ts';
import type { Merging } from '../state/sink-results.ts';
import type { Fleet } from '../workers/fleet.ts';
import { Answers } from './answers.ts';
import type { Loss } from './attempt-gate.ts';
import { AttemptWatch } from './attempt-watch.ts';
import { Dispatcher } from './dispatcher.ts';
import { Gate } from './gate.ts';
import { causeOfDeadlock } from './lost-validations.ts';
import { OwnFaults } from './own-faults.ts';
import { Rendezvous } from './rendezvous.ts';
import { RetiredVersions } from './retired-versions.ts';
import type { Verdict } from './verdict.ts';
import { LockAdvice } from '../commit/lock-advice.ts';
import { SharedKeys } from '../commit/shared-keys.ts';

export interface InvocationsOptions {
  readonly ports: Ports;
  readonly fleet: Fleet;
  readonly placer: Placer;
  readonly history: FunctionHistory;
  readonly registries: Registries;
  readonly ring: Ownership;
  readonly routes: ReplicaRoutes;
  readonly requests: Requests<StorageReply>;
  readonly strategies: ProtocolStrategies;
  readonly clusterStart: () => number | undefined;
  readonly ordinalBase: number;
  readonly machine: MachineId | undefined;
  readonly hasTakeOvers: boolean;
  /** Whether the database or a machine has been unreachable since `sinceUs`. Absent on a single server. */
  readonly hadOutageSince?: ((sinceUs: number) => boolean) | undefined;
  /** Milliseconds without a sign of progress after which an attempt is given up. */
  readonly attemptTimeoutMs: number;
  readonly queueMs: number;
  readonly writesPerPartMax: number | undefined;
  /** Called when an invocation has to wait for a worker. */
  readonly onWaiting: () => void;
}

/** The methods of `Invocations` that the components may call. */
interface LifeCycle {
  /** Whether the invocation is in progress or has recently ended. */
  readonly knows: (id: InvocationId) => boolean;
  readonly get: (id: InvocationId) => Invocation | undefined;
  readonly inFlight: () => Iterable<Invocation>;
  readonly mayCommit: (attempt: AttemptId) => boolean;
  readonly begin: (invocation: Invocation) => void;
  readonly restart: (invocation: Invocation, restart: Restart) => void;
  readonly runInSequence: (invocation: Invocation, key: Key) => void;
  readonly noteExternalEffect: (invocation: Invocation, effect: ExternalEffect) => void;
  readonly reject: (invocation: Invocation, verdict: Verdict, session: Session) => void;
  readonly onRefused: (invocation: Invocation, conflict: Conflict, seen: Dependencies) => void;
  readonly onStale: CommitsOptions['onStale'];
  readonly onPolled: (invocation: Invocation, conflict: Conflict) => void;
  readonly onReadsEnded: (invocation: Invocation) => void;
  readonly onLostAtGate: (invocation: Invocation, loss: Loss) => void;
  readonly onEarlyDurable: (invocation: Invocation, versions: Dependencies) => void;
  readonly dropPrediction: (invocation: Invocation) => void;
  readonly onDeadline: (invocation: Invocation) => void;
  readonly succeed: CommitsOptions['onCommitted'];
  readonly fail: (invocation: Invocation, failure: Failure) => void;
  readonly endAsEarlier: (
    invocation: Invocation,
    participants: readonly CacheId[],
    earlier: InvocationAnswer,
  ) => void;
}

export interface Parts {
  readonly queue: RunQueue;
  readonly dispatcher: Dispatcher;
  readonly watch: AttemptWatch;
  readonly gate: Gate;
  readonly locks: RunLocks;
  readonly shared: SharedKeys;
  readonly advice: LockAdvice;
  readonly predictions: LockPredictions;
  readonly convoys: Convoys;
  readonly early: EarlyReads;
  readonly merging: Merging;
  readonly rendezvous: Rendezvous;
  readonly commits: Commits;
  readonly answers: Answers;
  readonly ownFaults: OwnFaults;
  readonly retired: RetiredVersions;
}

const LOST_EARLY_READ: Restart = {
  cause: 'interference',
  reason: lostReason('It read a value that was never committed.'),
};

export function makeParts(options: InvocationsOptions, cycle: LifeCycle): Parts {
  const { ports, fleet, placer, ring, requests, ordinalBase } = options;
  const pieces = new Pieces(ports.timers);
  const onEarlier: CommitsOptions['onEarlier'] = (invocation, { participants }, earlier) =>
    cycle.endAsEarlier(invocation, participants, earlier);
  const rendezvous = new Rendezvous(
    ports.timers,
    (id) => {
      const attempt = cycle.get(id)?.attempt;
      return attempt !== undefined && !isDecided(attempt);
    },
    (id) => cycle.knows(id),
  );
  const queue = new RunQueue({
    ports,
    queueMs: options.queueMs,
    hasRoom: () => fleet.hasRoom || fleet.total > fleet.size,
    rankOf: (invocation) => placer.rankOf(invocation),
    mayOvertake: (invocation, first) => placer.mayOvertake(invocation, first),
    begin: cycle.begin,
  });
  const answers = new Answers({
    ports,
    pieces,
    clusterStart: options.clusterStart,
    hasEngine: ordinalBase > 0,
    machine: options.machine,
  });
  const shared = new SharedKeys(ports);
  const advice = new LockAdvice(ports.clock);
  const locks = new RunLocks({
    shared,
    advice,
    ports,
    ring,
    requests,
    hasOtherMachines: ordinalBase > 0,
    onAnswered: (invocation, earlier) => {
      // If a commit is in flight, its reply will carry the same earlier answer.
      const isCommitting = gate.defersEnd(invocation, () => undefined);
      if (!isCommitting && !isDecided(invocation.attempt))
        cycle.endAsEarlier(invocation, [], earlier);
    },
  });
  const commits: Commits = new Commits({
    ports,
    ring,
    routes: options.routes,
    requests,
    pieces,
    writesPerPartMax: options.writesPerPartMax,
    ordinalBase,
    hasTakeOvers: options.hasTakeOvers,
    isAlive: cycle.mayCommit,
    makeAnswer: (...made) => answers.ofSuccess(...made),
    onCommitted: cycle.succeed,
    onFailed: cycle.fail,
    onRefused: cycle.onRefused,
    onStale: cycle.onStale,
    hasEarlyValues: (invocation) => early.has(invocation),
    onEarlier,
    onLost: (invocation) => cycle.restart(invocation, LOST_EARLY_READ),
  });
  const functionQueueOf = (invocation: Invocation): FunctionQueue =>
    queue.functionQueueOf(invocation);
  const predictions = new LockPredictions({ ports, functionQueueOf, drop: cycle.dropPrediction });
  const convoys = new Convoys({ functionQueueOf, hasOtherMachines: ordinalBase > 0 });
  const early = new EarlyReads({
    validate: (versions, then) => commits.validate(versions, then),
    onDurable: cycle.onEarlyDurable,
    onLost: (invocation) => cycle.restart(invocation, LOST_EARLY_READ),
  });
  const onUnlocked = (invocation: Invocation): void => {
    const { attempt } = invocation;
    convoys.leave(invocation);
    if (!early.isAhead(invocation)) return;
    // The result may commit now. Wait until the end of this event-loop turn, because the code that found the
    // attempt stalled may still end it.
    ports.timers.atTurnEnd(() => {
      if (attempt.state.status !== 'ended') early.onWaitEnded(invocation);
    });
  };
  const gate: Gate = new Gate({
    ports,
    locks,
    commits,
    answers,
    shared,
    advice,
    onReadsEnded: cycle.onReadsEnded,
    onPolled: cycle.onPolled,
    onExternalEffect: cycle.noteExternalEffect,
    onUnlocked,
    onSideBySide: cycle.runInSequence,
    onLost: cycle.onLostAtGate,
    onDeadlock: (invocation, key) =>
      mayRestart(invocation.externalEffects)
        ? cycle.restart(invocation, { cause: 'deadlock', reason: lostReason(causeOfDeadlock(key)) })
        : cycle.fail(invocation, brokenBy(invocation.externalEffects, causeOfDeadlock(key))),
    onVerdict: cycle.reject,
    onRefused: cycle.onRefused,
    onEarlier,
  });
  const watch = new AttemptWatch({
    ports,
    fleet,
    timeoutMs: options.attemptTimeoutMs,
    onDeadline: cycle.onDeadline,
    onStuck: (invocation, cause) =>
      cycle.restart(invocation, { cause: 'loss', reason: lostReason(cause) }),
    onStalled: (invocation) => gate.onStalled(invocation),
  });
  return {
    queue,
    dispatcher: new Dispatcher(options),
    watch,
    gate,
    locks,
    shared,
    advice,
    predictions,
    convoys,
    early,
    merging: { mergeSessions: options.strategies.mergeSessions, pieces },
    rendezvous,
    commits,
    answers,
    ownFaults: new OwnFaults(options, cycle.inFlight),
    retired: new RetiredVersions(options),
  };
}

export function closeParts(parts: Parts): void {
  const { queue, watch, gate, rendezvous, locks, predictions, merging } = parts;
  for (const part of [queue, watch, gate, rendezvous, locks, predictions, merging.pieces])
    part.close();
}
