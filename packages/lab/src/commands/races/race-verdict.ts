/**
 * Decides what a search of `stormglass races` has shown, and words it for a terminal. Pure.
 */
import {
  type BlindSpot,
  blindSpotsText,
  type Experiment,
  type SearchResult,
  triedText,
} from '@stormglass/contract/lab';
import { levelWords } from '@stormglass/contract/text/level-words';
import { listText, namesText } from '@stormglass/contract/text/phrases';
import { type ConsistencyLevel, must } from '@stormglass/core';
import {
  type InconclusiveReason,
  inconclusiveReasonsOf,
} from '../../races/inconclusive-reasons.ts';
import type { Pairing } from '../../races/pairings.ts';
import { NO_ANOMALY } from '../../races/race-finder.ts';
import type { RaceFindings, ReportedRace } from '../isolated/find-races.ts';
import type { Folder } from './folder-program.ts';
import type { RacePlan } from './race-plan.ts';
import { BUDGET_MAX, unplayable } from './race-request.ts';
import { type LevelOrigin, levelOriginText, placesOfLevel } from './run-levels.ts';
import { dateRemarks, gapsOf, idleReasonsOf, randomRemark, resultsOf } from './unseen.ts';

export interface RaceVerdict {
  readonly verdict: 'holds' | 'race' | 'no-verdict';
  readonly level: ConsistencyLevel;
  readonly levels: readonly LevelOrigin[];
  readonly races: readonly (Omit<ReportedRace, 'pairing' | 'order' | 'startMs'> & {
    readonly rival: string;
  })[];
  readonly causes: readonly (InconclusiveReason & { readonly rival: string })[];
  readonly remarks: readonly string[];
  /** All of it, for a person. */
  readonly lines: readonly string[];
  /** The Lab's file, at the first find. */
  readonly test: Experiment;
}

interface Judged {
  readonly plan: RacePlan;
  readonly pairings: readonly Pairing[];
  readonly findings: Extract<RaceFindings, { kind: 'searched' }>;
  /** The keys of `--key`. Absent if the data is meant for other searches too. */
  readonly givenKeys: readonly string[] | undefined;
  readonly allowed: readonly BlindSpot[];
  readonly isStrict: boolean;
  readonly budget: number;
  readonly folder: Folder;
}

type Judgement = Omit<RaceVerdict, 'level' | 'levels' | 'test'>;

const advice: Readonly<Partial<Record<InconclusiveReason['cause'], string>>> = {
  'nothing-concurrent': 'A race needs two runs that use the store. --with names another rival.',
  'missing-response': '--responses FILE gives it one.',
  'no-data': '--key KEY=JSON gives the store a value.',
  'unread-key': 'Check its spelling, and the arguments.',
  'missing-name': 'Check the spelling.',
  'no-writes': '--no-strict accepts that.',
  random: '--no-strict accepts that.',
};

export function cutOffAdvice(budget: number): string {
  const more =
    budget < BUDGET_MAX
      ? `--budget ${Math.min(5 * budget, BUDGET_MAX)} tries more.`
      : 'No larger budget is possible.';
  return `${more} Fewer items and keys need fewer orders.`;
}

function against({ rival, experiment: { level, runs } }: Pairing): string {
  const other = runs.find((run) => run.level !== undefined)?.level;
  const levels = `${levelWords(level)}${other === undefined ? '' : ` and ${levelWords(other)}`}`;
  return `${rival === '' ? '' : ` against ${rival}`}, at ${levels}`;
}

/**
 * Each key of `--key` must matter. A saved test may have keys that its fixed code only writes, or no longer
 * needs, but not only those of other code, nor while it looks in vain for other keys.
 */
function unreadKeysOf({ pairings, givenKeys }: Judged, results: readonly SearchResult[]): string[] {
  if (givenKeys === undefined) return [];
  const keys = pairings[0]?.experiment.data.map(({ key }) => key) ?? [];
  const unread = keys.filter((key) =>
    results.every(({ coverage }) => coverage?.unreadKeys.includes(key) === true),
  );
  const isWritten = (key: string): boolean =>
    results.some(({ coverage }) => coverage?.writtenKeys.includes(key) === true);
  const isAllUnused = unread.length === keys.length && !keys.some((key) => isWritten(key));
  const seeksOthers = results.some(({ coverage }) => (coverage?.absentKeys.length ?? 0) > 0);
  return unread.filter(
    (key) => isAllUnused || givenKeys.includes(key) || (seeksOthers && !isWritten(key)),
  );
}

/** The triggers that the writes or the failures of a search would start. */
function triggersOf({ coverage, unfinished }: SearchResult, { folder, plan }: Judged): string[] {
  const { functions, dags } = plan.program;
  const ofWrites = folder.keyTriggers.filter(
    ({ prefix }) => coverage?.writtenKeys.some((key) => key.startsWith(prefix)) === true,
  );
  const ofFailures = folder.failureTriggers.filter(
    ({ failure: { function: name, dag } }) =>
      unfinished > 0 &&
      (name === undefined ? dag === undefined || dags.has(dag) : functions.has(name)),
  );
  return [...ofWrites, ...ofFailures].map(({ name }) => `triggers/${name}`);
}

/**
 * The result with every blind spot, also those that its rule has not met. The Lab knows no triggers, so their
 * runs are one, like those of `cloud.start`.
 */
function withBlindSpots(result: SearchResult, judged: Judged) {
  const names = triggersOf(result, judged);
  const spots = new Set([...(result.blindSpots ?? []), ...(result.coverage?.blindSpots ?? [])]);
  if (names.length > 0) spots.add('start');
  return {
    result: spots.size === 0 ? result : { ...result, blindSpots: [...spots] },
    remarks:
      names.length === 0 ? [] : [`The runs start ${namesText(names)}, whose runs are not played.`],
  };
}

/** The remarks on a search in which every order holds. */
function remarksOn(result: SearchResult): string[] {
  const { tried, unfinished, unfinishedReason, blindSpots, coverage } = result;
  const { absentKeys = [] } = coverage ?? {};
  return [
    unfinished > 0 && `A run fails in ${unfinished} of ${tried} orders: ${unfinishedReason}`,
    absentKeys.length > 0 &&
      `No run finds ${namesText(absentKeys)}. If the code needs a value to continue, give one with --key.`,
    blindSpots !== undefined && blindSpotsText(blindSpots),
  ].filter((text) => text !== false);
}

function limitRemarks({ plan: { program, main, others } }: Judged): string[] {
  return [main, ...others].flatMap(({ target: { dag, function: name = '' } }) => {
    const { limits = [] } = (dag ? program.dags.get(dag) : program.functions.get(name)) ?? {};
    return limits.length === 0
      ? []
      : `${dag ?? name} has limits, which the Lab does not play. They may keep these runs apart.`;
  });
}

/** Where the levels come from, and the date if it may matter. */
function settingRemarks({ plan, findings: { trials, randomTrials, races } }: Judged): string[] {
  const all = [...trials, ...randomTrials.flatMap((random) => random.trials)];
  return [
    ...plan.levels.map((origin) => levelOriginText(origin)),
    ...dateRemarks([
      ...all.map(({ result }) => result?.coverage?.startMs),
      ...races.map(({ startMs }) => startMs),
    ]),
  ];
}

/** A level prevents a race only if every run has it, the writer as well as the reader. */
function levelAdvice(
  { folder, plan }: Judged,
  { experiment }: Pairing,
  [level]: readonly ConsistencyLevel[],
): string[] {
  const rivals = experiment.runs.filter(({ dag }) => dag !== experiment.dag.name);
  const places = [plan.main.target, ...rivals].flatMap((target) => placesOfLevel(folder, target));
  return level === undefined
    ? []
    : [`Set "consistency": "${level}" in ${listText([...new Set(places)])}.`];
}

function idleAdvice({ program }: RacePlan): string {
  const signs = program.functions
    .values()
    .flatMap(({ source, files = {} }) => [source, ...Object.values(files)])
    .some((text) => /\.hmac\(/u.test(text));
  return `Give it arguments with which it goes on.${signs ? ' In a search, cloud.hmac returns only zeros: 64 of them for SHA-256 in hex.' : ''}`;
}

function withRaces(judged: Judged): Judgement {
  const { plan, pairings, findings } = judged;
  const pairingAt = (index: number) => must(pairings[index], 'the pairing of a find');
  const remarks = [
    ...new Set([
      ...settingRemarks(judged),
      ...limitRemarks(judged),
      ...findings.trials.flatMap(({ problem }) => problem ?? []),
      ...plan.remarks,
    ]),
  ];
  return {
    verdict: 'race',
    races: findings.races.map(({ pairing, order: _order, startMs: _startMs, ...race }) => ({
      ...race,
      rival: pairingAt(pairing).rival,
    })),
    causes: [],
    remarks,
    lines: [
      ...findings.races.flatMap(({ title, pairing, sentences, preventedBy }, index) => [
        ...(index === 0 ? [] : ['']),
        `${title}${against(pairingAt(pairing))}:`,
        ...sentences,
        ...levelAdvice(judged, pairingAt(pairing), preventedBy),
      ]),
      ...remarks,
    ],
  };
}

function withoutRaces(judged: Judged): Judgement {
  const { plan, pairings, findings, allowed, isStrict, budget } = judged;
  const { problem, lacksArgument } =
    findings.trials.find((trial) => trial.problem !== undefined) ?? {};
  if (problem !== undefined) throw unplayable(problem, lacksArgument);
  const trials = pairings.map((pairing, index) => {
    const found = findings.trials.find((trial) => trial.pairing === index)?.result;
    const { result, remarks } = withBlindSpots(must(found, 'the result of each pairing'), judged);
    const random = findings.randomTrials.find((trial) => trial.pairing === index);
    const reasons = inconclusiveReasonsOf(result, allowed);
    // An idle run is the reason why nothing ran side by side.
    if (reasons.every(({ cause }) => cause === 'nothing-concurrent'))
      reasons.unshift(...idleReasonsOf([result, ...resultsOf(random)]));
    const gaps = reasons.length === 0 ? gapsOf(result, random, allowed) : [];
    return {
      pairing,
      result,
      random,
      reasons: isStrict ? [...reasons, ...gaps] : reasons,
      remarks: [
        ...remarks,
        ...(random === undefined ? [] : [randomRemark(random)]),
        ...(isStrict ? [] : gaps.map(({ text }) => text)),
      ],
    };
  });
  const unread = unreadKeysOf(
    judged,
    trials.flatMap(({ result, random }) => [result, ...resultsOf(random)]),
  );
  if (unread.length > 0)
    for (const { reasons } of trials)
      reasons.push({ cause: 'unread-key', text: `No run ever reads ${namesText(unread)}.` });
  const causes = trials.flatMap(({ pairing: { rival }, reasons }) =>
    reasons.map((reason) => ({ ...reason, rival })),
  );
  const holding = trials.filter(({ reasons }) => reasons.length === 0);
  const remarks = [
    ...settingRemarks(judged),
    ...new Set(trials.flatMap((trial) => trial.remarks)),
    ...new Set(holding.flatMap(({ result }) => remarksOn(result))),
    ...plan.remarks,
  ];
  const holds = plan.rule === undefined ? 'No race' : `The rule “${plan.rule.title}” holds`;
  const lines = trials.flatMap(({ pairing, result, reasons }) => {
    if (reasons.length === 0) return `${holds}${against(pairing)}. ${triedText(result)}.`;
    const spots = result.blindSpots?.filter((spot) => !allowed.includes(spot)).join(',');
    const adviceOn = ({ cause }: InconclusiveReason) =>
      ({
        ...advice,
        'blind-spot': `--allow ${spots} accepts that.`,
        'cut-off': cutOffAdvice(budget),
        'idle-run': idleAdvice(plan),
      })[cause];
    return [
      `No verdict${against(pairing)}:`,
      ...reasons.map((reason) => [reason.text, adviceOn(reason) ?? []].flat().join(' ')),
    ];
  });
  const verdict = causes.length === 0 ? 'holds' : 'no-verdict';
  return { verdict, races: [], causes, remarks, lines: [...lines, ...remarks] };
}

/** Throws a refusal if nothing was found, and a pairing could not be played. */
export function verdictOf(judged: Judged): RaceVerdict {
  const { plan, pairings, findings } = judged;
  const [first] = findings.races;
  const { experiment } = must(pairings[first?.pairing ?? 0], 'a pairing');
  return {
    ...(first === undefined ? withoutRaces(judged) : withRaces(judged)),
    level: experiment.level,
    levels: plan.levels,
    // A repair that only turns the race into another anomaly must not pass.
    test: { ...experiment, ...first?.order, rule: plan.rule ?? NO_ANOMALY },
  };
}
