/**
 * Liveness: only a fault may hold a request up or make it fail, and only until the cluster has had the time
 * to recover (docs/internals/scheduling.md#progress).
 */
import { type ProblemType, SPACE_LIMITS } from '@stormglass/core';
import { ATTEMPTS_MAX, LOST_VALIDATIONS_MAX, STORE_TIMEOUT_MS } from '@stormglass/runtime';
import type { SimHistory } from '../history/history.ts';
import type { DisturbanceEntry, WaitedEntry } from '../history/service-entries.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import { turnNameOf } from '../schedule/limited-step.ts';
import { ORDER_WAIT_MS } from '../schedule/order-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { isFlowRun, isSpaceRun, isTransaction, stepOfTry } from '../schedule/tries.ts';
import { isAppending } from '../workload/appending-functions.ts';
import { OF_CALLS } from './check-flows.ts';
import { mayHaveLostLocks } from './lost-locks.ts';
import type { Violation } from './violation.ts';

/**
 * After the end of a fault, a single server may need the timeout of an attempt and then that of a request to
 * storage. Machines may first need a lease to end a member, and as long again for its take-over.
 */
const RECOVERY_MS = { single: 8_000, machines: 12_000 };
/** A request to a cluster at rest meets only the delays of the network and the disks. */
const PROBE_MS_MAX = 5_000;
/** Slow messages alone may use up a timeout below this. */
const SHORT_TIMEOUT_MS = 1_000;
/** A controller that works through a backlog saves at least this often. */
const BACKLOG_GAP_US_MAX = 1_000_000;
/** How long a resume by name waits for the starts and resumes that were committed before it. */
const BACKLOG_WAIT_US = 3_000_000;

/** The refusals that clients of drawn workloads bring about themselves. */
const OWN_DOING: ReadonlySet<ProblemType> = new Set([
  'lattice-mismatch',
  'key-deleted',
  'version-conflict',
  'invalid-session',
  'space-full',
]);
/** The problems that are answered with 503. */
const NOT_NOW: ReadonlySet<ProblemType> = new Set([
  'unavailable',
  'overloaded',
  'no-placement',
  'serialization-failure',
]);

type Span = Pick<DisturbanceEntry, 'atUs' | 'untilUs' | 'isFull'>;

interface Faults {
  /** Ordered by their beginnings. */
  readonly spans: readonly Span[];
  readonly recoveryUs: number;
}

function faultsIn(history: SimHistory, scenario: Scenario): Faults {
  const isLossy = (scenario.network.lossShare ?? 0) > 0;
  return {
    spans: [
      // Messages are lost at random for as long as the clients play.
      ...(isLossy ? [{ atUs: 0, untilUs: Infinity }] : []),
      ...history.filter((entry) => entry.kind === 'disturbance'),
    ],
    recoveryUs: RECOVERY_MS[scenario.machines === undefined ? 'single' : 'machines'] * 1000,
  };
}

export function checkLiveness(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const faults = faultsIn(history, scenario);
  const limited = new Set<string | undefined>(
    scenario.clients
      .flat()
      .filter((step) => step.do === 'limited' || step.do === 'exits')
      .flatMap(({ name, runs }) => runs.map((_, index) => turnNameOf(name, index))),
  );
  const committing = new Set<string | undefined>(
    scenario.clients
      .flat()
      .filter((step) => step.do === 'exits')
      .flatMap(({ name, runs }) =>
        runs.flatMap(({ commits }, index) => (commits ? [exitNameOf(name, index)] : [])),
      ),
  );
  const billing = new Set<string | undefined>(
    scenario.clients.flat().flatMap((step) => (step.do === 'bill' ? step.name : [])),
  );
  return history.flatMap((entry): readonly Violation[] => {
    switch (entry.kind) {
      case 'waited':
        // `checkLimits` judges whether the limit was reached.
        if (entry.failure?.type === 'too-many-runs' && limited.has(entry.key))
          return hang(entry, faults);
        // `checkBudgets` judges whether the queue was full.
        if (entry.failure?.type === 'overloaded' && entry.waiting !== undefined)
          return hang(entry, faults);
        // `checkExits` and `checkBills` judge whether the retry had to be refused.
        if (
          entry.failure?.type === 'retry-does-not-fit' &&
          (committing.has(entry.key) || billing.has(entry.key))
        )
          return hang(entry, faults);
        // Only a transaction's request carries a value that another run can change.
        if (
          entry.failure?.type === 'retry-does-not-fit' &&
          isTransaction(entry.invocation) &&
          mayHaveLostLocks(entry, history, scenario)
        )
          return hang(entry, faults);
        if (wasBehindBacklog(entry, history) || wasAfterTimeout(entry, history))
          return hang(entry, faults);
        return [
          ...hangBetweenTurns(withoutTimeInQueue(entry, history, scenario), history, faults),
          ...unexcusedFailure(entry, faults),
        ];
      case 'machine-end': {
        if (isShortlyAfter(entry.atUs, faults)) return [];
        const when = `at ${seconds(entry.atUs)}, when no fault was near`;
        const sentence = `${entry.machine} ended ${when}: ${entry.detail}`;
        return [{ kind: 'needless-end', sentence }];
      }
      case 'probe': {
        const tookUs = entry.atUs - entry.sinceUs;
        if (entry.problem === undefined && tookUs <= PROBE_MS_MAX * 1000) return [];
        const outcome = entry.problem ?? `it took ${seconds(tookUs)}`;
        return [{ kind: 'not-healed', sentence: `${entry.what} after all had healed: ${outcome}` }];
      }
      default:
        return [];
    }
  });
}

/**
 * The request from the moment at which its run left the queue, if other runs wanted all of the scenario's
 * few places (SIM38). A request that is answered before its run begins keeps its whole time.
 */
function withoutTimeInQueue(
  request: WaitedEntry,
  history: SimHistory,
  { budgets }: Scenario,
): WaitedEntry {
  const { atUs, sinceUs, waiting = 0 } = request;
  if (waiting < (budgets?.capacity ?? Infinity)) return request;
  const { run } =
    history
      .filter((entry) => entry.kind === 'requested')
      .find((entry) => entry.sinceUs === sinceUs && entry.atUs === atUs) ?? {};
  const began = history.find((entry) => entry.kind === 'service-call' && entry.run === run);
  const isInTime = began !== undefined && began.atUs > sinceUs && began.atUs <= atUs;
  return isInTime ? { ...request, sinceUs: began.atUs } : request;
}

/**
 * Whether a resume by name got 503 after its whole wait for earlier starts, while the controller never
 * stopped saving for long (SIM39).
 */
function wasBehindBacklog({ failure, atUs, sinceUs }: WaitedEntry, history: SimHistory): boolean {
  if (failure?.type !== 'unavailable' || atUs - sinceUs < BACKLOG_WAIT_US) return false;
  const request = history
    .filter((entry) => entry.kind === 'requested')
    .find((entry) => entry.sinceUs === sinceUs && entry.atUs === atUs);
  if (request?.what !== 'chat message') return false;
  const savesUs = history.flatMap((entry) =>
    entry.kind === 'controller-saved' && entry.atUs > sinceUs && entry.atUs < atUs
      ? entry.atUs
      : [],
  );
  return [...savesUs, atUs].every(
    (saveUs, index) => saveUs - (savesUs[index - 1] ?? sinceUs) <= BACKLOG_GAP_US_MAX,
  );
}

/** Whether the resume of an order was refused because its wait had really timed out (SIM45). */
function wasAfterTimeout({ failure, key, atUs }: WaitedEntry, history: SimHistory): boolean {
  if (failure?.type !== 'already-resumed' || !('endedBy' in failure)) return false;
  const requests = history
    .filter((entry) => entry.kind === 'requested')
    .filter((entry) => entry.name === key && entry.atUs <= atUs);
  // A retry opens a wait of its own.
  const { sinceUs = Infinity } =
    requests.findLast(({ what, run }) => what === 'retry' && run !== undefined) ??
    requests.find(({ what }) => what === 'order') ??
    {};
  const hadFault = history.some(
    (entry) => entry.kind === 'disturbance' && entry.atUs < atUs && entry.untilUs >= sinceUs,
  );
  return failure.endedBy === 'timeout' && hadFault && atUs >= sinceUs + ORDER_WAIT_MS * 1_000;
}

/** The request was open for longer than a recovery takes, while no fault lasted. */
function hang(request: WaitedEntry, { spans, recoveryUs }: Faults): readonly Violation[] {
  let calmSinceUs = request.sinceUs;
  let longestUs = 0;
  for (const { atUs, untilUs } of [...spans, { atUs: Infinity, untilUs: Infinity }]) {
    if (calmSinceUs >= request.atUs) break;
    longestUs = Math.max(longestUs, Math.min(atUs, request.atUs) - calmSinceUs);
    calmSinceUs = Math.max(calmSinceUs, untilUs);
  }
  if (longestUs <= recoveryUs) return [];
  return [
    {
      kind: 'hang',
      sentence: `${nameOf(request)} waited for ${seconds(longestUs)} without any fault`,
    },
  ];
}

/**
 * Like {@link hang}, but the time begins anew whenever the run has got its turn in a lock's queue (SIM44). A
 * run that never gets its turn still hangs.
 */
function hangBetweenTurns(
  request: WaitedEntry,
  history: SimHistory,
  faults: Faults,
): readonly Violation[] {
  const { invocation } = request;
  const found = hang(request, faults);
  if (found.length === 0 || invocation === undefined) return found;
  const turns: Span[] = [];
  // A renewal repeats the number of its request, and is no new place in a queue.
  const numbers = new Set<number>();
  let isQueued = false;
  for (const entry of history) {
    if (entry.kind === 'queued-for-locks' && entry.holder === stepOfTry(invocation)) {
      isQueued ||= !numbers.has(entry.request);
      numbers.add(entry.request);
    }
    if (entry.kind !== 'attempt' || entry.invocation !== invocation) continue;
    if (isQueued) turns.push({ atUs: entry.atUs, untilUs: entry.atUs });
    isQueued = false;
  }
  const spans = [...faults.spans, ...turns].toSorted((a, b) => a.atUs - b.atUs);
  return hang(request, { ...faults, spans });
}

function unexcusedFailure(request: WaitedEntry, faults: Faults): readonly Violation[] {
  const { failure, atUs } = request;
  if (failure === undefined || OWN_DOING.has(failure.type)) return [];
  // `checkFlows` judges whether a call of the flow has failed like this.
  const isOfCall = OF_CALLS.has(failure.type);
  const isExcused = (failure.timedOutAfterMs ?? Infinity) < SHORT_TIMEOUT_MS;
  if ((isOfCall || isExcused) && isFlowRun(request.invocation)) return [];
  if (failure.type === 'function-failed' && isTransaction(request.invocation)) return [];
  if (failure.type === 'function-failed' && isAppending(request.invocation)) return [];
  // Plain writers never wait, so they can overtake every attempt.
  const hasLostAll = (request.run?.attempts ?? 0) >= LOST_VALIDATIONS_MAX;
  if (failure.type === 'serialization-failure' && hasLostAll) return [];
  const alarm = (kind: string, why: string): readonly Violation[] => [
    { kind, sentence: `${nameOf(request)} got ${failure.type} ${why}: ${failure.detail}` },
  ];
  const full = { ...faults, spans: faults.spans.filter(({ isFull }) => isFull === true) };
  const wasFull = full.spans.some(
    (span) => span.atUs <= atUs && request.sinceUs <= span.untilUs + faults.recoveryUs,
  );
  if (failure.type === 'storage-full')
    return wasFull ? [] : alarm('needless-failure', 'although the engine had room');
  // A run of a limited space has only two seconds. No fault lasts as long as any other run may.
  const isShortRun = failure.type === 'timeout' && isSpaceRun(request.invocation);
  if (failure.type === 'timeout' && !isShortRun) return alarm('timeout', `at ${seconds(atUs)}`);
  if (!isShortRun && !NOT_NOW.has(failure.type))
    return alarm('needless-failure', 'which no fault explains');
  if (!isShortlyAfter(atUs, faults))
    return alarm('needless-failure', `at ${seconds(atUs)}, when no fault was near`);
  return wasFull || hasPersisted(request)
    ? []
    : alarm(
        'gave-up',
        `after ${seconds(atUs - request.sinceUs)} and ${request.run?.attempts} attempts`,
      );
}

/** Whether a run had used up its attempts, or had waited as long as it must. */
function hasPersisted({ run, invocation, failure, atUs, sinceUs }: WaitedEntry): boolean {
  // A write is refused immediately if its outcome is unknown, and a run if it lacks a machine or a place in
  // the queue.
  if (run === undefined || failure?.type === 'no-placement' || failure?.type === 'overloaded')
    return true;
  // A later try that joins a run has seen only the end of it.
  if (run.invocation !== invocation) return true;
  // Only the nodes of flows have timeouts that end before the wait for storage does.
  if (isFlowRun(invocation) && failure?.timedOutAfterMs !== undefined) return true;
  const timeoutMs = isSpaceRun(invocation) ? SPACE_LIMITS.timeoutMs : STORE_TIMEOUT_MS;
  return run.attempts >= ATTEMPTS_MAX || atUs - sinceUs >= timeoutMs * 1000;
}

const isShortlyAfter = (nowUs: number, { spans, recoveryUs }: Faults): boolean =>
  spans.some(({ atUs, untilUs }) => atUs <= nowUs && nowUs <= untilUs + recoveryUs);

const nameOf = ({ invocation, client, key = 'all keys' }: WaitedEntry): string =>
  invocation ?? `The request of client ${client} for ${key}`;

const seconds = (durationUs: number): string => `${(durationUs / 1e6).toFixed(1)} s`;
