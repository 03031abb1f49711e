/** Tells a find in the program's own terms: who read what, and who wrote what. Pure. */
import {
  accessesAndLists,
  type AnomalyName,
  dagOfRun,
  type Experiment,
  isKeptAttempt,
  type LabAccess,
  type LabList,
  type LabRun,
  playedRuns,
  type PlayResult,
  targetName,
  verbOf,
  type Witness,
} from '@stormglass/contract/lab';
import { countText, type Sentence } from '@stormglass/contract/text/phrases';
import { whereText } from '@stormglass/contract/text/query-text';
import { valueText } from '@stormglass/contract/text/short-value';
import { canonicalJson } from '@stormglass/core';
import { withTellingParts } from './telling-parts.ts';

const EVENTS_MAX = 12;
/** The column of writes from outside. No run can have this name. */
const CLIENT = 'a client';

export interface StoryEvent {
  readonly step: number;
  readonly run: string;
  readonly sentence: Sentence;
  /** Where a read got its value. */
  readonly source?: string | undefined;
  /** Whether the anomaly consists of it. The other events explain those. */
  readonly isWitness: boolean;
}

export interface RaceStory {
  readonly title: Sentence;
  readonly keys: readonly string[];
  /** Those that take part, with their inputs as text. */
  readonly runs: readonly {
    readonly name: string;
    readonly title: string;
    /** Shown in place of the name. */
    readonly label?: string;
    readonly inputs: string;
    /** The results of its last nodes, or its failure. */
    readonly outcome: Sentence;
  }[];
  readonly events: readonly StoryEvent[];
  readonly ending: Sentence;
}

/** A read or write, by a node or by a client. */
export type StoryAccess = Pick<
  LabAccess | LabList,
  'step' | 'run' | 'node' | 'operation' | 'key' | 'value'
> &
  Pick<LabList, 'query'>;

interface StoryOptions {
  /** Begins the sentence about the store. */
  readonly endsWhen?: string;
  /** Such as `functions/buy.js:2`. */
  readonly placeOf?: (access: StoryAccess) => string | undefined;
}

/** Fills a sentence, so that its text reads in one piece. */
const say = (texts: TemplateStringsArray, ...parts: readonly (string | Sentence)[]): Sentence =>
  texts.flatMap((text, at) => [text, parts[at] ?? []].flat()).filter((part) => part !== '');

const code = (text: string): Sentence => [{ key: text }];

const stateOf = ({ key, value }: Pick<StoryAccess, 'key' | 'value'>): Sentence =>
  code(`${key} = ${valueText(value)}`);

const listedNames = ({ value }: StoryAccess): string[] =>
  Array.isArray(value) ? value.map(String) : [];

/** The prefix is left out of the names, because a sentence has room for few characters. */
function foundOf(list: StoryAccess): Sentence {
  const { isCount = false, count = 0 } = list.query ?? {};
  if (isCount && count > 0) return [countText(count, 'key')];
  const names = listedNames(list).map((name) => name.slice(list.key.length));
  return names.length === 0 ? ['no key'] : code(valueText(names));
}

/** The outcome of a read: `k = 1`, or `no key under seat:`. */
function seenOf(read: StoryAccess): Sentence {
  if (read.operation !== 'list') return stateOf(read);
  const where = whereText(read.query?.where ?? {});
  return say`${foundOf(read)} under ${code(read.key || '""')}${where && say` where ${code(where)}`}`;
}

/** `reads k = 1`, or for two subjects `read k = 1`. */
function describeAccess(access: StoryAccess, isPlural = false): Sentence {
  const { operation, key, value } = access;
  const scan =
    access.query === undefined ? 'list' : access.query.isCount === true ? 'count' : 'find';
  if (operation === 'list') return say`${scan}${isPlural ? '' : 's'} ${seenOf(access)}`;
  const verb = verbOf(operation).replace(/s\b/u, isPlural ? '' : 's');
  if (operation === 'merge')
    return say`${verb.replace(' into', '')} ${code(valueText(value))} into ${code(key)}`;
  return say`${verb} ${operation === 'delete' ? code(key) : stateOf(access)}`;
}

const areAlike = (a: StoryAccess, b: StoryAccess): boolean =>
  canonicalJson(describeAccess(a)) === canonicalJson(describeAccess(b)) &&
  canonicalJson([a.value]) === canonicalJson([b.value]);

interface Names {
  /** The DAG or function of a run. */
  readonly program: (run: string) => string;
  /** Subjects for two accesses, apart and together. */
  readonly pair: (
    a: StoryAccess,
    b: StoryAccess,
  ) => readonly [one: string, other: string, both: string];
  /** The places of the accesses in the source, in brackets after a blank; empty if none is known. */
  readonly at: (...accesses: readonly StoryAccess[]) => string;
}

function namesOf(experiment: Experiment, placeOf: StoryOptions['placeOf']): Names {
  const programs = new Map(playedRuns(experiment).map((run) => [run.name, targetName(run)]));
  const program = (run: string) => programs.get(run) ?? CLIENT;
  return {
    program,
    at: (...accesses) => {
      const places = new Set(accesses.flatMap((access) => placeOf?.(access) ?? []));
      return places.size === 0 ? '' : ` (${[...places].join(', ')})`;
    },
    pair: (a, b) => {
      const [first, second] = a.run === b.run ? [a.node, b.node] : [program(a.run), program(b.run)];
      return first === second
        ? [`One run of ${first}`, 'another', `Two runs of ${first}`]
        : [first, second, `${first} and ${second}`];
    },
  };
}

type Teller = (accesses: readonly StoryAccess[], names: Names) => Sentence | undefined;

const twoReads = (
  first: StoryAccess,
  second: StoryAccess,
  { program, at }: Names,
  adjective: string,
): Sentence =>
  say`In one run of ${program(second.run)}, ${first.node} ${describeAccess(first)}${at(first)}, and then ${
    first.node === second.node ? 'it' : second.node
  } ${second.operation === 'list' ? describeAccess(second) : say`reads ${adjective}${stateOf(second)}`}${at(second)}.`;

/** Each takes the witnesses in the order in which the simulator's rules list them. */
const tellers: Readonly<Record<AnomalyName, Teller>> = {
  writeSkew: ([read, write, otherRead, otherWrite], { pair, at }) => {
    if (!read || !write || !otherRead || !otherWrite) return undefined;
    const [first, second, both] = pair(write, otherWrite);
    const does = (access: StoryAccess) => say`${describeAccess(access)}${at(access)}`;
    if (!areAlike(read, otherRead))
      return say`${first} ${does(read)} and ${does(write)}, while ${second} ${does(otherRead)} and ${does(otherWrite)}. Neither sees the other’s write.`;
    const reading = say`${both} both ${describeAccess(read, true)}${at(read, otherRead)}`;
    return areAlike(write, otherWrite)
      ? say`${reading}, and both ${describeAccess(write, true)}${at(write, otherWrite)}.`
      : say`${reading}. One ${does(write)}, the other ${does(otherWrite)}.`;
  },
  lostWrite: ([lost, winner], { pair, program, at }) => {
    if (lost === undefined) return undefined;
    if (winner === undefined)
      return say`${program(lost.run)} ${describeAccess(lost)}${at(lost)}, and that write is lost.`;
    const [first, second, both] = pair(lost, winner);
    return areAlike(lost, winner)
      ? say`${both} both ${describeAccess(lost, true)}${at(lost, winner)} concurrently, and only one write is kept.`
      : say`${first} ${describeAccess(lost)}${at(lost)} while ${second} ${describeAccess(winner)}${at(winner)}, and ${code(valueText(lost.value))} is lost.`;
  },
  olderRead: ([first, second], names) =>
    first && second && twoReads(first, second, names, 'the older '),
  unequalRead: ([first, second], names) => first && second && twoReads(first, second, names, ''),
  unequalReread: ([first, second], names) => first && second && twoReads(first, second, names, ''),
  missedCause: (accesses, { program, at }) => {
    const [read, effect, cause] = accesses.toReversed();
    if (!read || !effect) return undefined;
    const reason =
      cause === undefined
        ? say`${code(effect.key)} depends on a newer one`
        : say`${stateOf(cause)}${at(cause)} came before ${code(effect.key)} was written`;
    return say`${program(read.run)} ${describeAccess(effect)}${at(effect)} and then the stale ${stateOf(read)}${at(read)}, although ${reason}.`;
  },
  readSkew: ([seen, , seeing, missing], { pair, at }) => {
    if (!seen || !seeing || !missing) return undefined;
    const [reader, writer] = pair(seeing, seen);
    return say`${reader} sees only part of what ${writer} commits: ${seenOf(seeing)}${at(seeing)} from after it, but ${seenOf(missing)}${at(missing)} from before.`;
  },
};

const witnessedAccesses = (witnesses: readonly Witness[]): StoryAccess[] =>
  witnesses.flatMap(({ access, key, value }) =>
    access === undefined || key === undefined ? [] : { ...access, key, value },
  );

/** The keys that were read or written. Two lists alone are about the keys that only one of them has. */
function keysOf(accesses: readonly StoryAccess[]): string[] {
  const keys = accesses.flatMap(({ operation, key }) => (operation === 'list' ? [] : key));
  if (keys.length > 0) return [...new Set(keys)];
  const [first, second] = accesses.map((list) => new Set(listedNames(list)));
  return first && second ? [...first.symmetricDifference(second)] : [];
}

function sourceOf({ records }: PlayResult, access: LabAccess | LabList): string | undefined {
  if (access.operation === 'list') return 'from the store';
  const { seq = 0, worker } = access;
  const record = records[seq - 1];
  if (record?.kind !== 'cache.read') return undefined;
  if (record.rule === 'session/own-write') return 'from its own writes';
  return record.outcome === 'miss' ? 'from the store' : `from ${record.from ?? worker}’s cache`;
}

/** `cloud.get` returns one of several siblings, and `cloud.siblings` all. */
function accessText(access: LabAccess | LabList): Sentence {
  const { siblings, operation } = access;
  if (siblings.length <= 1) return describeAccess(access);
  return operation === 'get'
    ? say`${describeAccess(access)}, one of ${siblings.length.toString()} siblings,`
    : describeAccess({ ...access, value: siblings });
}

/** The accesses of the keys by attempts that counted, each writer's commit, and the clients' writes. */
function eventsOf(
  play: PlayResult,
  witnessed: readonly StoryAccess[],
  keys: readonly string[],
  names: Names,
): StoryEvent[] {
  const accesses = accessesAndLists(play).filter(
    ({ run, segment, attempt, key, operation }) =>
      keys.some((candidate) =>
        operation === 'list' ? candidate.startsWith(key) : candidate === key,
      ) &&
      play.runs.some(
        (candidate) => candidate.name === run && isKeptAttempt(candidate, { segment, attempt }),
      ),
  );
  const isWitness = (access: StoryAccess) =>
    witnessed.some((witness) =>
      (['step', 'run', 'node', 'operation', 'key'] as const).every(
        (field) => witness[field] === access[field],
      ),
    );
  return play.steps.flatMap(({ move, recordsFrom, recordsTo }, at): StoryEvent[] => {
    const step = at + 1;
    if ((move.kind === 'write' || move.kind === 'erase') && keys.includes(move.key)) {
      const known = witnessed.find((access) => access.step === step);
      const verb = move.kind === 'write' ? 'writes' : 'deletes';
      const sentence = known ? describeAccess(known) : say`${verb} ${code(move.key)}`;
      return [{ step, run: CLIENT, sentence, isWitness: known !== undefined }];
    }
    const committers = play.records
      .slice(recordsFrom, recordsTo)
      .flatMap((record) =>
        record.kind === 'storage.merged' && keys.includes(record.key)
          ? (record.invocation ?? [])
          : [],
      );
    return [
      ...accesses
        .filter((access) => access.step === step)
        .map((access) => ({
          step,
          run: access.run,
          sentence: say`${access.node} ${accessText(access)}${names.at(access)}`,
          source: sourceOf(play, access),
          isWitness: isWitness(access),
        })),
      ...[...new Set(committers)].map((run) => ({
        step,
        run,
        sentence: ['commits'],
        isWitness: false,
      })),
    ];
  });
}

function endingOf({ keys: stored }: PlayResult, keys: readonly string[], when: string): Sentence {
  const states = keys.map((key) => {
    const { value, siblings = [] } = stored.find((one) => one.key === key) ?? {};
    return siblings.length > 1
      ? say`${siblings.length.toString()} siblings of ${code(key)}: ${code(siblings.map((sibling) => valueText(sibling)).join(', '))}`
      : stateOf({ key, value });
  });
  return say`${when} the store has ${states.flatMap((state, at) => (at === 0 ? state : [' and ', ...state]))}.`;
}

export const inputsText = (inputs: Experiment['arguments']): string =>
  [
    ...new Set(
      Object.values(inputs).flatMap((values) =>
        Object.entries(values).map(([name, value]) => `${name}: ${valueText(value)}`),
      ),
    ),
  ].join(', ');

function outcomeOf(experiment: Experiment, run: LabRun, { runs }: PlayResult): Sentence {
  const { results = {}, error } = runs.find(({ name }) => name === run.name) ?? {};
  if (error !== undefined) return [`fails: ${error.detail}`];
  const { nodes, edges } = dagOfRun(experiment, run);
  const values = nodes
    .filter(({ id }) => edges.every(({ from }) => from !== id))
    .flatMap(({ id }) =>
      results[id] === undefined || results[id] === null ? [] : valueText(results[id]),
    );
  return values.length === 0 ? [] : say`returns ${code(values.join(', '))}`;
}

/** The keys that a rule of one's own has looked at, or else all that the runs have touched. */
function keysOfRule(witnesses: readonly Witness[], { accesses }: PlayResult): string[] {
  const seen = witnesses.flatMap(({ key }) => key ?? []);
  return [...new Set(seen.length > 0 ? seen : accesses.map(({ key }) => key))];
}

/**
 * @param anomaly absent if the interleaving breaks a rule that asks for none
 * @param whole the whole interleaving of the find, whose verdict has the witnesses
 */
export function raceStory(
  experiment: Experiment,
  anomaly: AnomalyName | undefined,
  witnesses: readonly Witness[],
  whole: PlayResult,
  { endsWhen = 'In the end', placeOf }: StoryOptions = {},
): RaceStory {
  const [play, shown] = withTellingParts(whole, witnesses);
  const accesses = witnessedAccesses(shown.filter((witness) => witness.anomaly === anomaly));
  const keys = anomaly === undefined ? keysOfRule(shown, play) : keysOf(accesses);
  const names = namesOf(experiment, placeOf);
  const all = eventsOf(play, accesses, keys, names);
  // Writes and commits explain more than reads do, and early events more than late ones.
  const others = all
    .filter(({ isWitness }) => !isWitness)
    .toSorted((a, b) => Number(a.source !== undefined) - Number(b.source !== undefined));
  const context = new Set(others.slice(0, EVENTS_MAX - accesses.length));
  const events = all.filter((event) => event.isWitness || context.has(event));
  const runs = [
    ...playedRuns(experiment).map((run) => ({
      name: run.name,
      title: targetName(run),
      inputs: inputsText(run.arguments),
      outcome: outcomeOf(experiment, run, play),
    })),
    { name: CLIENT, title: CLIENT, inputs: '', outcome: [] },
  ];
  return {
    title: (anomaly && tellers[anomaly](accesses, names)) ?? ['This order breaks the rule.'],
    keys,
    runs: runs.filter(({ name }) => events.some(({ run }) => run === name)),
    events,
    ending: endingOf(play, keys, endsWhen),
  };
}
