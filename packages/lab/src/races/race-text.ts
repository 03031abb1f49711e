/** The sentences of Find races: its headline, and what prevents a race. Pure. */
import {
  type AnomalyName,
  type BlindSpot,
  type Conclusion,
  conclusionOf,
  type Verdict,
  type Witness,
} from '@stormglass/contract/lab';
import { levelWords, lostUpdateRemedy } from '@stormglass/contract/text/level-words';
import { countText, listText } from '@stormglass/contract/text/phrases';
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import { inconclusiveReasonsOf } from './inconclusive-reasons.ts';
import type { Race, RaceReport } from './race-finder.ts';

interface Find {
  readonly anomaly: AnomalyName;
  readonly witnesses: Witness[];
}

/**
 * Whether a write skew is a lost update: both runs replace the one key that both have read. Two merges
 * lose nothing, though each run has decided without the other's.
 */
export function isLostUpdate({ witnesses }: Pick<Verdict, 'witnesses'>): boolean {
  const own = witnesses.filter(({ anomaly }) => anomaly === 'writeSkew');
  return (
    new Set(own.map(({ key }) => key)).size === 1 &&
    own.every(({ access }) => access?.operation !== 'merge' && access?.operation !== 'list')
  );
}

export function anomalyTitle({ anomaly, witnesses }: Find): string {
  return {
    writeSkew: isLostUpdate({ witnesses }) ? 'Lost update' : 'Write skew',
    lostWrite: 'Lost write',
    olderRead: 'Non-monotonic read',
    missedCause: 'Effect without its cause',
    unequalRead: 'Non-repeatable read',
    unequalReread: 'Non-repeatable read in one node',
    readSkew: 'Read skew',
  }[anomaly];
}

/** The advice that helps at every level. */
const remedies: Readonly<Record<AnomalyName, string>> = {
  writeSkew:
    'Where only one run may win, run them all at Serializable. Or keep what is decided together in one key, and change that with cloud.update.',
  lostWrite:
    'Where concurrent writes are kept, read them with cloud.siblings and put one value back. Or use cloud.merge, or a key for each writer.',
  olderRead: 'At any level you can read the key once, and pass its value along an edge.',
  unequalRead: 'At any level you can read the key once, and pass its value along an edge.',
  unequalReread: 'At any level you can read the key once, and keep its value in a variable.',
  missedCause: 'Values that must be seen together can also share one key.',
  readSkew: 'Values that must be seen together can also share one key.',
};

/** Only `serializable` validates the keys that a list or a query has not found. */
const LIST_REMEDY =
  'The missed key is a phantom. Run both at Serializable, which also checks the ranges of lists and queries. At any level you can claim one key with cloud.putIfAbsent.';

export function remedyText({ anomaly, witnesses }: Find): string {
  if (anomaly !== 'writeSkew') return remedies[anomaly];
  if (witnesses.some(({ access }) => access?.operation === 'list')) return LIST_REMEDY;
  return isLostUpdate({ witnesses }) ? lostUpdateRemedy : remedies.writeSkew;
}

export const levelsThat = (wanted: Conclusion, levels: Race['levels']): ConsistencyLevel[] =>
  allLevels.filter((level) => levels[level] && conclusionOf(levels[level]) === wanted);

/** Only a complete search says that a level prevents a race. */
export function preventionText({ levels }: Pick<Race, 'levels'>, isSearching: boolean): string {
  const at = (wanted: Conclusion) => levelsThat(wanted, levels);
  const [holding, sampled, broken] = [at('holds'), at('not-found'), at('broken')];
  if (broken.length === allLevels.length) return 'No level prevents it.';
  // A run that flushes fails at `serializable`, in every interleaving.
  const { serializable } = levels;
  const isRefused = serializable !== undefined && serializable.unfinished >= serializable.tried;
  if (isRefused && broken.length === allLevels.length - 1)
    return 'No level prevents it. At Serializable, its runs fail.';
  const open = allLevels.filter((level) => ![...holding, ...sampled, ...broken].includes(level));
  const byReason = Map.groupBy(open, (level) => {
    const result = levels[level];
    return (result && inconclusiveReasonsOf(result)[0]?.text) ?? 'The search did not get to it.';
  });
  const names = (some: readonly ConsistencyLevel[]) => listText(some.map((one) => levelWords(one)));
  return [
    holding.length > 0 && `${names(holding)} ${holding.length === 1 ? 'prevents' : 'prevent'} it.`,
    sampled.length > 0 && `A sample of orders did not show it at ${names(sampled)}.`,
    ...(isSearching
      ? [open.length > 0 && 'Trying the other levels…']
      : Array.from(byReason, ([reason, some]) => `No verdict at ${names(some)}: ${reason}`)),
  ]
    .filter((text) => text !== false)
    .join(' ');
}

export const blindSpotsOf = ({ trials }: RaceReport): BlindSpot[] => [
  ...new Set(trials.flatMap(({ result }) => result?.blindSpots ?? [])),
];

export function racesHeadline(report: RaceReport): string {
  const { status, races, trials, omissions } = report;
  const count = countText(races.length, 'race');
  if (status === 'searching') return races.length > 0 ? `${count} so far…` : 'Looking for races…';
  if (status === 'stopped') return `Stopped after ${count}.`;
  if (races.length > 0) return `${count} found.`;
  const conclusions = trials.map(({ result }) => result && conclusionOf(result));
  if (conclusions.every((conclusion) => conclusion === 'nothing-concurrent'))
    return 'No verdict: nothing ran side by side.';
  const isSure = (one: Conclusion | undefined) => one === 'holds' || one === 'nothing-concurrent';
  if (!conclusions.every((conclusion) => isSure(conclusion) || conclusion === 'not-found'))
    return 'No verdict: some orders could not be judged.';
  if (trials.some(({ result }) => result !== undefined && result.unfinished > 0))
    return 'No race found, but runs failed.';
  const causes = new Set(
    trials
      .flatMap(({ result }) => (result ? inconclusiveReasonsOf(result) : []))
      .map(({ cause }) => cause),
  );
  if (causes.has('blind-spot') || causes.has('missing-callee') || causes.has('missing-response'))
    return 'No race found, but not everything was judged.';
  if (causes.has('no-data')) return 'No verdict: the runs find no data, and write nothing.';
  return conclusions.every((conclusion) => isSure(conclusion)) && omissions.length === 0
    ? 'No race with these rivals, inputs and data.'
    : 'No race in the orders that were tried.';
}
