/**
 * The promise of a 202: the invocation is durable, can be looked up from then on, succeeds, and takes effect
 * once and whole (ADR 31).
 */
import { HISTORY_PREFIX } from '@stormglass/control/memory';
import {
  type EffectsEntry,
  type LookedUpEntry,
  type RequestedEntry,
} from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import { FUNCTION_TIMEOUT_MS } from '../schedule/definitions.ts';
import type { EngineFault, EngineManner } from '../schedule/machines-plan.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { effectKeysOf } from '../schedule/service-steps.ts';
import { faultsIn } from './check-liveness.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

export const queueKeyOf = (run: string): string => `accepted/${run}`;

/** How often the runs of this name have taken effect, and what is wrong with their writes. */
export function effectOf({ values }: EffectsEntry, name: string) {
  const [count, left, right] = effectKeysOf(name).map((key) => values.get(key));
  const isWhole = left === right && (left === undefined) === (count === undefined);
  const torn = `${name} has left the count ${count} and the marks ${left} and ${right}`;
  return { count: Number(count ?? 0), mark: left, torn: isWhole ? [] : [torn] };
}

/** Whether another controller has saved something after the one that had the store at `sinceUs`, by `untilUs`. */
export function hasChangedController(
  history: SimHistory,
  sinceUs: number,
  untilUs: number,
): boolean {
  const saves = history.filter((entry) => entry.kind === 'controller-saved');
  const termAt = (atUs: number) => saves.findLast((save) => save.atUs <= atUs)?.term;
  return termAt(sinceUs) !== termAt(untilUs);
}

export function checkAccepted(
  history: SimHistory,
  scenario: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  const requests = history
    .filter((entry) => entry.kind === 'requested')
    .filter(({ what }) => what === 'accept' || what === 'twin');
  const lookUps = history
    .filter((entry) => entry.kind === 'looked-up')
    .filter(({ name }) => requests.some((one) => one.name === name));
  const saves = history.filter((entry) => entry.kind === 'controller-saved');
  const calls = history.filter((entry) => entry.kind === 'service-call');
  const standstills = history.filter(
    (entry) => entry.kind === 'disturbance' && entry.fault.startsWith('standstill'),
  );
  for (const { name, atUs, run } of requests.filter(({ isAccepted }) => isAccepted === true)) {
    const beganUs = Number(effectOf(effects, name).mark);
    const calledUs = calls.find((call) => call.name === name)?.atUs ?? Infinity;
    const endedUs = saves.find(({ keys }) => keys.includes(HISTORY_PREFIX + run))?.atUs ?? 0;
    meet(
      'a 202 outlasts a standstill beyond its time-out',
      standstills.some((one) => calledUs <= one.atUs && one.atUs < endedUs),
    );
    meet('a 202 takes effect once');
    meet(
      'a 202 outlives its controller',
      beganUs > atUs && hasChangedController(history, atUs, beganUs),
    );
  }
  const timedOut = new Map(
    requests.filter((one) => isRightTimeOut(one, history, scenario)).map((one) => [one.name, one]),
  );
  const ofKind = (kind: string) => (sentence: string) => ({ kind, sentence });
  return [
    ...requests.flatMap((one) => earlyAnswer(one, history)).map(ofKind('accepted-early')),
    ...[...Map.groupBy(requests, ({ name }) => name)]
      .flatMap(([name, own]) =>
        timedOut.has(name) ? effectOfTimeOut(name, effects) : wrongEffect(name, own, effects),
      )
      .map(ofKind('accepted-effect')),
    ...lookUps
      .filter((one) => !endsWithFact(one, history) && !sharesTimeOut(one, timedOut.get(one.name)))
      .flatMap((one) => wrongStatus(one, effects))
      .map(ofKind('accepted-status')),
    ...(history.find((entry) => entry.kind === 'outdated-records')?.keys ?? [])
      .map((key) => `${key} is still stored, although its work is done`)
      .map(ofKind('outdated-record')),
  ];
}

export function earlyAnswer(request: RequestedEntry, history: SimHistory): readonly string[] {
  const { name, run = '', isAccepted = false } = request;
  if (!isAccepted) return [];
  const isSaved = history
    .slice(0, history.indexOf(request))
    .some((entry) => entry.kind === 'controller-saved' && entry.keys.includes(queueKeyOf(run)));
  return isSaved ? [] : [`${name} was accepted as ${run} before the engine had its record`];
}

function wrongEffect(
  name: string,
  requests: readonly RequestedEntry[],
  effects: EffectsEntry,
): readonly string[] {
  const { count, torn } = effectOf(effects, name);
  const isPromised = requests.some(({ outcome }) => outcome === 'ok');
  const isRight = count === 1 || (count === 0 && !isPromised);
  return isRight ? torn : [`${name} has taken effect ${count} times`];
}

/** Only a synchronous twin's answer is not held for the accepted run that ends with it. */
const endsWithFact = ({ name, output }: LookedUpEntry, history: SimHistory): boolean =>
  output?.includes('"answer-not-kept"') === true &&
  history.some((one) => one.kind === 'requested' && one.what === 'twin' && one.name === name);

/**
 * Whether a synchronous twin has timed out as it may: a fault took the rest of its time, but not most of it,
 * which gives 503, as an outage does. The standstill of a single server takes no time of a call.
 */
function isRightTimeOut(
  { what, name, outcome, sinceUs, atUs }: RequestedEntry,
  history: SimHistory,
  scenario: Scenario,
): boolean {
  if (what !== 'twin' || outcome !== 'timeout') return false;
  const step = scenario.clients
    .flat()
    .filter((one) => one.do === 'accept')
    .find((one) => one.name === name);
  const pauses = new Set(
    scenario.faults.filter(({ kind }) => kind === 'pause').map(({ id }) => id),
  );
  const { spans, recoveryUs } = faultsIn(
    history.filter((entry) => entry.kind !== 'disturbance' || !pauses.has(entry.fault)),
    scenario,
  );
  const dueUs = sinceUs + FUNCTION_TIMEOUT_MS * 1000;
  // The run may have begun long after its request, and its answer may have waited for an outage to end.
  const calledUs =
    history.findLast((one) => one.kind === 'service-call' && one.name === name && one.atUs <= atUs)
      ?.atUs ?? Infinity;
  return (
    atUs >= dueUs &&
    !spansWithoutLeases(history, scenario).some(
      (span) => span.atUs < dueUs && calledUs < span.untilUs,
    ) &&
    (step?.workMs ?? 0) >= FUNCTION_TIMEOUT_MS / 2 &&
    spans.some((span) => span.atUs <= atUs && sinceUs <= span.untilUs + recoveryUs)
  );
}

const UNACKNOWLEDGED: ReadonlySet<EngineManner> = new Set(['outage', 'lost answer', 'late']);

/** The times at which certainly no machine has a lease: the engine has acknowledged no beat for that long. */
function spansWithoutLeases(history: SimHistory, { machines }: Scenario) {
  if (machines === undefined) return [];
  const spansOf = (fits: (fault: EngineFault) => boolean) =>
    history
      .filter((entry) => entry.kind === 'disturbance')
      .filter(({ fault }) =>
        machines.faults.some((one) => one.id === fault && one.kind === 'engine' && fits(one)),
      );
  // A statement meets only one fault, so a slow one may get through an outage.
  const slow = spansOf(({ manner }) => manner === 'slow');
  return spansOf(
    ({ manner, hitsAll, share }) => UNACKNOWLEDGED.has(manner) && hitsAll && share === 1,
  )
    .filter(({ atUs, untilUs }) => !slow.some((one) => one.atUs <= untilUs && atUs <= one.untilUs))
    .map(({ atUs, untilUs }) => ({ atUs: atUs + machines.leaseMs * 1000, untilUs }))
    .filter(({ atUs, untilUs }) => atUs <= untilUs);
}

/** One key has one outcome (docs/internals/scheduling.md#standstills). */
function sharesTimeOut(
  { status, output }: LookedUpEntry,
  twin: RequestedEntry | undefined,
): boolean {
  if (twin === undefined || status !== 'failed' || !output) return false;
  const problem: { readonly type?: string; readonly detail?: string } = JSON.parse(output);
  return problem.type === 'timeout' && problem.detail === twin.detail;
}

function effectOfTimeOut(name: string, effects: EffectsEntry): readonly string[] {
  const { count, torn } = effectOf(effects, name);
  return count === 0 ? torn : [`${name} has timed out, and has taken effect ${count} times`];
}

function wrongStatus(
  { name, run, status, output, isLast }: LookedUpEntry,
  effects: EffectsEntry,
): readonly string[] {
  if (status === undefined) return [`${name} was accepted as ${run}, which is not found`];
  if (status === 'running' && !isLast) return [];
  if (status !== 'succeeded')
    return [`${name} was accepted as ${run}, and is ${status}: ${output}`];
  const { mark } = effectOf(effects, name);
  return output === mark ? [] : [`${name} has the result ${output}, but the writes of ${mark}`];
}
