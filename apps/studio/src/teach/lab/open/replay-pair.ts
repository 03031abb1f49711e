/**
 * Turns two recorded runs into one experiment, in which the first misses the second's write of a key. Each
 * run gets a worker of its own and the values that it read then. The first reads, the second runs to its
 * end, and the first continues.
 */
import { getInvocation, getTrace } from '@stormglass/client';
import { coversVersion, type InvocationTrace, isScan, timelineOf } from '@stormglass/contract';
import {
  accessesAndLists,
  type Experiment,
  type LabChoice,
  type LabEntry,
  MAIN_RUN,
  type PlayResult,
  ruleAgainst,
  unusedRunName,
} from '@stormglass/contract/lab';
import type { InvocationId, Key } from '@stormglass/core';
import { isRead } from '../play/cells.ts';
import { isSameVersion, keyPastsOf, type TracedState } from './key-past.ts';
import { loadResponses } from './recorded-responses.ts';
import { loadProgram, type Replay } from './replay-run.ts';
import { unwrapResponse, checkedExperiment, checkKeyCount, type Sources } from './sources.ts';
import { loadWholeValues } from './whole-values.ts';
import { withServerData } from './with-server-data.ts';

const SECOND_RUN = unusedRunName({ runs: [] });
/** Each step costs a play from the start. */
const STEPS_MAX = 300;

/** A key as a run first read it or, if it only wrote the key, as it was before the run. */
interface FirstState {
  readonly version: TracedState['version'];
  /** Without a version, because the Lab's workers issue their own. */
  readonly entry: LabEntry;
  readonly isRead: boolean;
  readonly isExact: boolean;
}

async function firstStatesOf({ client }: Sources, trace: InvocationTrace, refused?: number) {
  const timeline = timelineOf(trace);
  checkKeyCount(timeline.byKey.size);
  const keys = await loadWholeValues(client, keyPastsOf(timeline));
  const attempt =
    refused ?? trace.events.findLast((event) => event.kind === 'invocation.started')?.attempt;
  return new Map(
    keys.map((values): [Key, FirstState] => {
      const { key, visits, initial } = values.past;
      const read = visits
        .map(({ access }) => access)
        .filter((access) => access.kind === 'cache.read')
        .find((access) => access.attempt === attempt);
      const state = read ?? initial ?? { version: {}, siblings: 0 };
      const { kind, value, siblings } = values.entryOf(state);
      const entry = {
        key,
        kind,
        value,
        siblings: siblings?.map((sibling) => ({ value: sibling.value })),
      };
      const isExact = read === undefined || values.unknown.length === 0;
      return [key, { version: state.version, entry, isRead: read !== undefined, isExact }];
    }),
  );
}

const hasValue = ({ value, siblings }: LabEntry): boolean => (value ?? siblings) !== undefined;

/** The data, and the writes of third runs that the second run had read and the first had not. */
function dataOf(first: ReadonlyMap<Key, FirstState>, second: ReadonlyMap<Key, FirstState>) {
  const data: LabEntry[] = [];
  const writes: LabEntry[] = [];
  for (const key of new Set([...first.keys(), ...second.keys()])) {
    const [inFirst, inSecond] = [first.get(key), second.get(key)];
    const isOlder =
      inFirst?.isRead === true && !(inSecond && coversVersion(inFirst.version, inSecond.version));
    const start = isOlder ? inFirst : (inSecond ?? inFirst);
    if (start !== undefined && hasValue(start.entry)) data.push(start.entry);
    if (!isOlder || inSecond?.isRead !== true || isSameVersion(inFirst.version, inSecond.version))
      continue;
    const { kind = 'register', value, siblings } = inSecond.entry;
    if (kind === 'register') writes.push({ key, value: siblings?.[0]?.value ?? value });
  }
  return { data, writes };
}

const placedOn = ({ dag }: Experiment, worker: string) =>
  Object.fromEntries(dag.nodes.map(({ id }) => [id, worker]));

function bothPrograms(first: Experiment, second: Experiment, isDag: boolean): Experiment {
  const { name } = second.dag;
  const lacking = second.functions.filter((fn) =>
    first.functions.every((known) => known.name !== fn.name),
  );
  const run = {
    name: SECOND_RUN,
    ...(isDag ? { dag: name } : { function: name }),
    arguments: second.arguments,
    level: second.level === first.level ? undefined : second.level,
    placement: placedOn(isDag && name === first.dag.name ? first : second, 'w2'),
  };
  return {
    ...first,
    functions: [...first.functions, ...lacking],
    dags: isDag && name !== first.dag.name ? [second.dag] : [],
    runs: [run],
    placement: placedOn(first, 'w1'),
  };
}

const isOfRun = ({ move }: LabChoice, run: string): boolean =>
  move.kind === 'mail' ? move.to.startsWith(`${run}.`) : 'run' in move && move.run === run;

const readOf = (play: PlayResult, key: Key) =>
  accessesAndLists(play).find(
    (access) =>
      access.run === MAIN_RUN &&
      (access.operation === 'list'
        ? key.startsWith(access.key)
        : access.key === key && isRead(access)),
  );

/** @param seenKeys those of which the first run did read the second's write */
async function scheduleOf(sources: Sources, start: Experiment, key: Key, seenKeys: Set<Key>) {
  const lines: string[] = [];
  let play = await sources.play(start);
  const take = async (...more: readonly string[]): Promise<void> => {
    lines.push(...more);
    play = await sources.play({ ...start, schedule: lines.join('\n') });
  };
  const advance = async (run: string, isFar?: (next: LabChoice) => boolean): Promise<void> => {
    while (
      lines.length < STEPS_MAX &&
      play.runs.some((candidate) => candidate.name === run && candidate.status === 'running')
    ) {
      const next =
        play.choices.find((choice) => isOfRun(choice, run)) ??
        play.choices.find(({ move }) => move.kind === 'wait');
      if (next === undefined || isFar?.(next) === true) return;
      await take(next.line);
    }
  };
  await advance(MAIN_RUN, ({ move }) =>
    seenKeys.size === 0
      ? readOf(play, key) !== undefined
      : move.kind === 'node' && move.keys.some((candidate) => seenKeys.has(candidate)),
  );
  const outside = play.choices.filter(({ move }) => move.kind === 'write').map(({ line }) => line);
  await take(...outside, `start ${SECOND_RUN}`);
  await advance(SECOND_RUN);
  await advance(MAIN_RUN);
  return { schedule: lines.join('\n'), play };
}

function keysSeenBy(reader: ReadonlyMap<Key, FirstState>, { events }: InvocationTrace): Set<Key> {
  const merges = events
    .filter(({ of }) => of === undefined)
    .filter((event) => event.kind === 'storage.merged');
  const seen = merges.filter(({ key, incoming }) => {
    const state = reader.get(key);
    return state?.isRead === true && coversVersion(state.version, incoming);
  });
  return new Set(seen.map(({ key }) => key));
}

async function loadRun(sources: Sources, id: InvocationId, refused?: number) {
  const [status, trace] = await Promise.all([
    unwrapResponse(getInvocation(sources.client, id)),
    unwrapResponse(getTrace(sources.client, id, { with: 'keys' })),
  ]);
  const [program, states, responses = []] = await Promise.all([
    loadProgram(sources, status),
    firstStatesOf(sources, trace, refused),
    loadResponses(sources.client, trace),
  ]);
  return { trace, program, states, responses };
}

const writesOf = ({ accesses }: PlayResult, run: string) =>
  accesses.filter((access) => access.run === run && !isRead(access));

/** @param refused the reader's attempt that validation refused. It commits, as it is played at Causal */
export async function replayPair(
  sources: Sources,
  reader: InvocationId,
  writer: InvocationId,
  key: Key,
  refused?: number,
): Promise<Replay> {
  const [first, second] = await Promise.all([
    loadRun(sources, reader, refused),
    loadRun(sources, writer),
  ]);
  const { data, writes } = dataOf(first.states, second.states);
  const isUpdated = first.trace.events.some(
    (event) => event.kind === 'cache.write' && event.of === undefined && event.key === key,
  );
  const seenKeys = isUpdated ? new Set<Key>() : keysSeenBy(first.states, second.trace);
  // The tie of two timestamps can make the missed write look seen.
  seenKeys.delete(key);
  const responses = [...first.responses, ...second.responses];
  const atLevel = (program: Experiment): Experiment =>
    refused === undefined ? program : { ...program, level: 'causal' };
  const setup = checkedExperiment({
    ...bothPrograms(
      atLevel(first.program),
      atLevel(second.program),
      second.trace.dag !== undefined,
    ),
    data,
    writes,
    // A cache that has the key can miss a write that comes before its read.
    caches: { w1: seenKeys.size > 0 && data.some((one) => one.key === key) ? [key] : [] },
    responses: responses.length > 0 ? responses : undefined,
    startMs: undefined,
  });
  const listed = [first, second].flatMap(({ trace }) =>
    trace.events.flatMap((event) => (isScan(event) ? event.keys : [])),
  );
  const settled = [...first.states.keys(), ...second.states.keys()];
  // A count names no keys, so today's stand in for those that it met.
  const hasLists = [first, second].some(({ trace }) =>
    trace.events.some((event) => isScan(event) && (event.count === 0 || event.keys.length > 0)),
  );
  const accepts = (state: { readonly key: Key }) => !hasLists || listed.includes(state.key);
  const start = await withServerData(sources, setup, { settled, accepts }).catch(() => setup);
  const { schedule, play } = await scheduleOf(sources, start, key, seenKeys);
  const read = readOf(play, key);
  const write = writesOf(play, SECOND_RUN).findLast((candidate) => candidate.key === key);
  const isReproduced =
    play.runs.every(({ status, handles }) => status === 'succeeded' || handles !== undefined) &&
    read !== undefined &&
    write !== undefined &&
    !coversVersion(read.version, write.version) &&
    (!isUpdated || writesOf(play, MAIN_RUN).some((candidate) => candidate.key === key));
  const isBlind = isUpdated && second.states.get(key)?.isRead !== true;
  const anomaly = seenKeys.size > 0 ? 'readSkew' : isBlind ? 'lostWrite' : 'writeSkew';
  const hasStandIns = [first, second].some(({ states }) =>
    states.values().some(({ isExact }) => !isExact),
  );
  return {
    experiment: { ...start, schedule, rule: ruleAgainst(anomaly), view: { key } },
    report: {
      kind: 'pair',
      key,
      other: SECOND_RUN,
      isReproduced,
      hasStandIns,
      wasRefused: refused !== undefined,
    },
  };
}
