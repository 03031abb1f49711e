/** The experiments that Find races searches: the DAG against one rival each. */
import { getInvocation } from '@stormglass/client';
import type { KeyHistory } from '@stormglass/contract';
import type { Experiment, LabEntry } from '@stormglass/contract/lab';
import { canonicalJson, type ConsistencyLevel } from '@stormglass/core';
import type { Backend } from '../../backend/backend.ts';
import { namesText } from '../../text/event-sentence.ts';
import { levelWords } from '../../text/levels.ts';
import {
  fetchHistories,
  HISTORY_KEYS_MAX,
  statesBefore,
  type Writer,
  writersOf,
} from '../open/key-writers.ts';
import { inputsOfRun, loadTarget, withTarget } from '../open/load-target.ts';
import { answerOf, messageOf, type Sources } from '../open/sources.ts';
import { touchedKeys, withServerData } from '../open/with-server-data.ts';
import { secondRun, targetName, unusedRunName } from '../run-dag.ts';

const WRITERS_MAX = 8;
const ITSELF = 'a second run of itself';

export interface Pairing {
  /** Follows "against". Pairings of one rival differ in their data. */
  readonly rival: string;
  /** How its data or level differs from what a reader would assume. */
  readonly remark?: string | undefined;
  readonly experiment: Experiment;
}

export interface Rivals {
  readonly pairings: readonly Pairing[];
  /** Sentences about the rivals that were left out. */
  readonly omissions: readonly string[];
}

const isOfOwnDag = ({ dag }: Experiment, run: Experiment['runs'][number]) => run.dag === dag.name;

function rivalOf(experiment: Experiment): string {
  const names = experiment.runs.map((run) =>
    isOfOwnDag(experiment, run) ? ITSELF : targetName(run),
  );
  const writes = experiment.writes.length > 0 ? ['writes from outside'] : [];
  return namesText([...new Set(names), ...writes]);
}

const alone = (experiment: Experiment): Experiment => ({ ...experiment, runs: [], writes: [] });

/** The experiment's own runs and writes, and a second run of its DAG unless that is among them. */
export function ownPairings(experiment: Experiment): Pairing[] {
  const { runs, writes } = experiment;
  const doubled = { ...alone(experiment), runs: [secondRun(experiment)] };
  return [
    ...(runs.length + writes.length > 0 ? [experiment] : []),
    ...(runs.some((run) => isOfOwnDag(experiment, run)) ? [] : [doubled]),
  ].map((one) => ({ rival: rivalOf(one), experiment: one }));
}

const contentOf = (entry: LabEntry | undefined): string =>
  canonicalJson([entry?.siblings?.[0]?.value ?? entry?.value]);

/** `undefined` if the writer's last run left the data as it was, or if caches refer to today's versions. */
async function rewound(
  sources: Sources,
  { rival, experiment }: Pairing,
  histories: readonly KeyHistory[],
  writer: Writer,
): Promise<Pairing | undefined> {
  const { data, caches } = experiment;
  const changed = (await statesBefore(sources.client, histories, writer, data)).filter(
    (state) => contentOf(state) !== contentOf(data.find(({ key }) => key === state.key)),
  );
  if (changed.length === 0 || Object.keys(caches).length > 0) return undefined;
  const keys = changed.map(({ key }) => key);
  const earlier = [...data.filter(({ key }) => !keys.includes(key)), ...changed];
  const settled = [...histories, ...earlier].map(({ key }) => key);
  return {
    rival,
    remark: `with ${namesText(keys)} as before the last change by ${targetName(writer.target)}`,
    experiment: await withServerData(sources, { ...experiment, data: earlier }, { settled }),
  };
}

const levelRemark = (own: ConsistencyLevel, last: ConsistencyLevel): string | undefined =>
  own === last ? undefined : `at ${levelWords(own)}, though it last ran at ${levelWords(last)}`;

async function writerPairings(
  backend: Backend,
  sources: Sources,
  experiment: Experiment,
  known: readonly string[],
  writer: Writer,
): Promise<Pairing[]> {
  const [loaded, last] = await Promise.all([
    loadTarget(backend, writer.target),
    answerOf(getInvocation(backend, writer.invocation)),
  ]);
  const run = { name: unusedRunName({ runs: [] }), ...writer.target, arguments: inputsOfRun(last) };
  const start = { ...withTarget(alone(experiment), loaded), runs: [run] };
  const paired = await withServerData(sources, start, { settled: known });
  const remark = levelRemark(experiment.level, last.consistency);
  const today = { rival: targetName(writer.target), remark, experiment: paired };
  const histories = await fetchHistories(backend, writer.keys);
  const earlier = await rewound(sources, today, histories, writer);
  return earlier === undefined ? [today] : [earlier, today];
}

/** Pairs the DAG with each writer of its keys, and with itself on the data that it last changed. */
export async function* rivalsInHistory(
  backend: Backend,
  sources: Sources,
  experiment: Experiment,
): AsyncGenerator<Rivals> {
  const keys = await touchedKeys(sources, alone(experiment));
  const known = [...keys, ...experiment.data.map(({ key }) => key)];
  const histories = await fetchHistories(backend, keys);
  const writers = writersOf(histories);
  const left = writers.slice(WRITERS_MAX).map(({ target }) => targetName(target));
  yield {
    pairings: [],
    omissions: [
      keys.length > HISTORY_KEYS_MAX &&
        `Writers were looked up for the first ${HISTORY_KEYS_MAX} of ${keys.length} keys.`,
      left.length > 0 &&
        `Only the latest ${WRITERS_MAX} writers are tried, not ${namesText(left)}.`,
    ].filter((text) => text !== false),
  };
  const doubled = { ...alone(experiment), runs: [secondRun(experiment)] };
  for (const writer of writers.slice(0, WRITERS_MAX)) {
    try {
      const pairings =
        writer.target.dag === experiment.dag.name
          ? [await rewound(sources, { rival: ITSELF, experiment: doubled }, histories, writer)]
          : await writerPairings(backend, sources, experiment, known, writer);
      yield { pairings: pairings.filter((one) => one !== undefined), omissions: [] };
    } catch (error) {
      const omission = `${targetName(writer.target)} could not be tried: ${messageOf(error)}`;
      yield { pairings: [], omissions: [omission] };
    }
  }
}
