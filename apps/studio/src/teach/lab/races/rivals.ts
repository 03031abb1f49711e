/** The rivals of a DAG that the history of its space knows. */
import { getInvocation } from '@stormglass/client';
import type { KeyHistory } from '@stormglass/contract';
import {
  type Experiment,
  type LabEntry,
  type LabRun,
  secondRun,
  targetName,
  unusedRunName,
} from '@stormglass/contract/lab';
import { canonicalJson, type ConsistencyLevel } from '@stormglass/core';
import {
  alone,
  inputsText,
  ITSELF,
  OTHER_INPUTS,
  type Pairing,
  type Rivals,
} from '@stormglass/lab/races';
import type { Backend } from '../../../base/backend/backend.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { levelWords } from '../../../base/text/levels.ts';
import {
  fetchHistories,
  HISTORY_KEYS_MAX,
  statesBefore,
  type Writer,
  writersOf,
} from '../open/key-writers.ts';
import { loadTarget, recentInputs, withTarget } from '../open/load-target.ts';
import { inputsOfRun } from '../open/run-inputs.ts';
import { unwrapResponse, messageOf, type Sources } from '../open/sources.ts';
import { touchedKeys, withServerData } from '../open/with-server-data.ts';

const WRITERS_MAX = 8;
const INPUTS_MAX = 3;

const joined = (...remarks: readonly (string | undefined)[]): string | undefined =>
  remarks.filter((remark) => remark !== undefined).join(', and ') || undefined;

const inputsRemark = (run: Pick<LabRun, 'arguments'>): string =>
  `with ${inputsText(run.arguments)}`;

const shapeOf = (inputs: LabRun['arguments']): string =>
  Object.entries(inputs)
    .flatMap(([node, values]) => Object.keys(values).map((name) => `${node}.${name}`))
    .toSorted()
    .join();

const contentOf = (entry: LabEntry | undefined): string =>
  canonicalJson([entry?.siblings?.[0]?.value ?? entry?.value]);

/** `undefined` if the writer's last run left the data as it was, or if caches refer to today's versions. */
async function rewound(
  sources: Sources,
  { rival, remark, experiment }: Pairing,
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
    remark: joined(
      remark,
      `with ${namesText(keys)} as before the last change by ${targetName(writer.target)}`,
    ),
    experiment: await withServerData(sources, { ...experiment, data: earlier }, { settled }),
  };
}

const levelRemark = (own: ConsistencyLevel, last: ConsistencyLevel): string | undefined =>
  own === last ? undefined : `at ${levelWords(own)}, though it last ran at ${levelWords(last)}`;

/** The first few runs whose inputs differ from each other. */
const withDistinctInputs = <Run extends Pick<LabRun, 'arguments'>>(runs: readonly Run[]): Run[] =>
  [...Map.groupBy(runs, (run) => canonicalJson(run.arguments)).values()]
    .flatMap((same) => same.slice(0, 1))
    .slice(0, INPUTS_MAX);

/** The DAG against its recent runs: two doctors who each sign off meet only with different inputs. */
async function againstOtherInputs(backend: Backend, experiment: Experiment): Promise<Pairing[]> {
  const second = secondRun(experiment);
  const recent = await recentInputs(backend, experiment.dag.name);
  // A run of an earlier version may have other nodes or parameters.
  const fitting = recent.filter((inputs) => shapeOf(inputs) === shapeOf(second.arguments));
  return withDistinctInputs([second, ...fitting.map((one) => ({ ...second, arguments: one }))])
    .slice(1)
    .map((run) => ({
      rival: OTHER_INPUTS,
      remark: inputsRemark(run),
      experiment: { ...alone(experiment), runs: [run] },
    }));
}

/** The DAG against the writer's last write of each key. */
async function againstWriter(
  backend: Backend,
  experiment: Experiment,
  { target, invocations }: Writer,
): Promise<Pairing[]> {
  const [loaded, ...lasts] = await Promise.all([
    loadTarget(backend, target),
    ...invocations.map((invocation) => unwrapResponse(getInvocation(backend, invocation))),
  ]);
  const start = withTarget(alone(experiment), loaded);
  const runs = withDistinctInputs(
    lasts.map((last) => ({ arguments: inputsOfRun(last), level: last.consistency })),
  );
  return runs.map(({ level, ...inputs }) => ({
    rival: targetName(target),
    remark: joined(
      runs.length > 1 ? inputsRemark(inputs) : undefined,
      levelRemark(experiment.level, level),
    ),
    experiment: { ...start, runs: [{ name: unusedRunName({ runs: [] }), ...target, ...inputs }] },
  }));
}

/** Pairs the DAG with each writer of its keys, and with itself on earlier data and with other inputs. */
export async function* rivalsInHistory(
  backend: Backend,
  sources: Sources,
  experiment: Experiment,
): AsyncGenerator<Rivals> {
  const { keys, prefixes } = await touchedKeys(sources, alone(experiment));
  const known = [...keys, ...experiment.data.map(({ key }) => key)];
  const histories = await fetchHistories(backend, keys);
  const writers = writersOf(histories);
  const left = writers.slice(WRITERS_MAX).map(({ target }) => targetName(target));
  yield {
    pairings: [],
    omissions: [
      keys.length > HISTORY_KEYS_MAX &&
        `Writers were looked up for the first ${HISTORY_KEYS_MAX} of ${keys.length} keys.`,
      prefixes.length > 0 &&
        `Under ${namesText(prefixes.map((prefix) => JSON.stringify(prefix)))}, the writers of keys that have been deleted are not known.`,
      left.length > 0 &&
        `Only the latest ${WRITERS_MAX} writers are tried, not ${namesText(left)}.`,
    ].filter((text) => text !== false),
  };
  const doubled = { ...alone(experiment), runs: [secondRun(experiment)] };
  const tried = writers.slice(0, WRITERS_MAX);
  // With other inputs, a DAG that lists may insert keys of which no history is known.
  if (prefixes.length > 0 && tried.every(({ target }) => target.dag !== experiment.dag.name))
    tried.push({ target: { dag: experiment.dag.name }, invocations: [], keys: [] });
  for (const writer of tried) {
    try {
      const isOwn = writer.target.dag === experiment.dag.name;
      if (isOwn) {
        const earlier = await rewound(
          sources,
          { rival: ITSELF, experiment: doubled },
          histories,
          writer,
        );
        if (earlier !== undefined) yield { pairings: [earlier], omissions: [] };
      }
      const pairings = isOwn
        ? await againstOtherInputs(backend, experiment)
        : await againstWriter(backend, experiment, writer);
      for (const pairing of pairings) {
        const fetched = await withServerData(sources, pairing.experiment, { settled: known });
        const today = { ...pairing, experiment: fetched };
        const earlier = await rewound(sources, today, histories, writer);
        yield { pairings: earlier === undefined ? [today] : [earlier, today], omissions: [] };
      }
    } catch (error) {
      const omission = `${targetName(writer.target)} could not be tried: ${messageOf(error)}`;
      yield { pairings: [], omissions: [omission] };
    }
  }
}
