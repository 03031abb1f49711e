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
import { effectKeysOf } from '../schedule/service-steps.ts';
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

export function checkAccepted(history: SimHistory, meet: Meet = UNCOUNTED): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  const requests = history
    .filter((entry) => entry.kind === 'requested')
    .filter(({ what }) => what === 'accept' || what === 'twin');
  const lookUps = history
    .filter((entry) => entry.kind === 'looked-up')
    .filter(({ name }) => requests.some((request) => request.name === name));
  const saves = history.filter((entry) => entry.kind === 'controller-saved');
  const calls = history.filter((entry) => entry.kind === 'service-call');
  const processPauses = history.filter(
    (entry) => entry.kind === 'disturbance' && entry.fault.startsWith('standstill'),
  );
  for (const { name, atUs, run } of requests.filter(({ isAccepted }) => isAccepted === true)) {
    const beganUs = Number(effectOf(effects, name).mark);
    const calledUs = calls.find((call) => call.name === name)?.atUs ?? Infinity;
    const endedUs = saves.find(({ keys }) => keys.includes(HISTORY_PREFIX + run))?.atUs ?? 0;
    meet(
      'a 202 outlasts a process pause beyond its timeout',
      processPauses.some(
        (processPause) => calledUs <= processPause.atUs && processPause.atUs < endedUs,
      ),
    );
    meet('a 202 takes effect once');
    meet(
      'a 202 outlives its controller',
      beganUs > atUs && hasChangedController(history, atUs, beganUs),
    );
  }
  const ofKind = (kind: string) => (sentence: string) => ({ kind, sentence });
  return [
    ...requests.flatMap((request) => earlyAnswer(request, history)).map(ofKind('accepted-early')),
    ...[...Map.groupBy(requests, ({ name }) => name)]
      .flatMap(([name, own]) => wrongEffect(name, own, effects))
      .map(ofKind('accepted-effect')),
    ...lookUps
      .filter((lookUp) => !endsWithFact(lookUp, history))
      .flatMap((lookUp) => wrongStatus(lookUp, effects))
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
