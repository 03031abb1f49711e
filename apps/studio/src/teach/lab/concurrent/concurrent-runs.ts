/** Many runs of one DAG that begin together: their experiment, and a summary of its play. Pure. */
import {
  type Experiment,
  formatMove,
  isKeptAttempt,
  type LabAccess,
  type LabKey,
  type LabRun,
  type LabRunState,
  type PlayResult,
} from '@stormglass/contract/lab';
import { canonicalJson, type ConsistencyLevel } from '@stormglass/core';
import { keyStateOf } from '../../../base/caches-and-store/key-state.ts';
import { accessesOfPlay } from '../play/key-accesses.ts';

export interface Crowd {
  readonly count: number;
  /** The input that gets each run's number, from 1, in place of its value. */
  readonly numbered?: Input | undefined;
}

interface Input {
  readonly node: string;
  readonly parameter: string;
}

export const inputsOf = ({ arguments: given }: Experiment): Input[] =>
  Object.entries(given).flatMap(([node, values]) =>
    Object.keys(values).map((parameter) => ({ node, parameter })),
  );

/** All runs start before the first access. The seed orders everything after that. */
export function crowdExperiment(
  experiment: Experiment,
  { count, numbered }: Crowd,
  level: ConsistencyLevel,
): Experiment {
  const given = experiment.arguments;
  const argumentsOf = (number: number): LabRun['arguments'] =>
    numbered === undefined
      ? given
      : { ...given, [numbered.node]: { ...given[numbered.node], [numbered.parameter]: number } };
  const runs = Array.from({ length: count - 1 }, (_, index) => ({
    name: `run${index + 2}`,
    dag: experiment.dag.name,
    arguments: argumentsOf(index + 2),
  }));
  const schedule = runs.map(({ name }) => formatMove({ kind: 'start', run: name })).join('\n');
  const recorded = { stamps: undefined, retryPlacements: undefined, setup: undefined, writes: [] };
  return { ...experiment, ...recorded, level, arguments: argumentsOf(1), runs, schedule, view: {} };
}

/** The runs that ended alike. */
export interface Ending {
  readonly status: LabRunState['status'];
  /** The results as JSON, or the error's detail. */
  readonly text: string;
  readonly runs: readonly { readonly name: string; readonly isLost: boolean }[];
}

export interface CrowdSummary {
  /** The most frequent comes first. */
  readonly endings: readonly Ending[];
  /** The keys that several runs have written, the most written first. */
  readonly keys: readonly LabKey[];
  /** The largest group of runs that have read one version of a key, and have each put the key. */
  readonly clash:
    | { readonly key: string; readonly value: unknown; readonly runs: number }
    | undefined;
  /** The updates of that key, or else of the most updated one. */
  readonly updates: readonly CrowdUpdate[];
  /** The function that makes the first of them, and the line of its put. */
  readonly writer:
    | { readonly function: string | undefined; readonly line: number | undefined }
    | undefined;
  readonly lostUpdates: number;
  readonly restarted: number;
  readonly attemptsMax: number;
}

const byLength = <Item>(groups: Iterable<Item[]>): Item[][] =>
  [...groups].toSorted((a, b) => b.length - a.length);

/** A run's first read of a key, and its last put of it afterwards. */
interface Update {
  readonly read: LabAccess;
  readonly put: LabAccess;
}

export interface CrowdUpdate extends Update {
  /** The number of its run, from 1. */
  readonly number: number;
  readonly isLost: boolean;
}

function updatesIn(accesses: readonly LabAccess[]): Update[] {
  const byRunAndKey = Map.groupBy(accesses, ({ run, key }) => `${run} ${key}`);
  return [...byRunAndKey.values()].flatMap(([read, ...later]) => {
    const put = later.findLast(({ operation }) => operation === 'put');
    const isRead = read?.operation === 'get' || read?.operation === 'argument';
    return isRead && put !== undefined ? [{ read, put }] : [];
  });
}

function endingText({ status, results, error }: LabRunState, sinks: readonly string[]): string {
  if (status !== 'succeeded') return error?.detail ?? 'has not ended';
  return sinks
    .filter((sink) => sink in results)
    .map((sink) => JSON.stringify(results[sink]) ?? 'nothing')
    .join(', ');
}

export function summaryOf({ dag: { nodes, edges } }: Experiment, play: PlayResult): CrowdSummary {
  const { runs, accesses, keys, records } = play;
  const committed = new Map(
    runs.filter(({ status }) => status === 'succeeded').map((run) => [run.name, run]),
  );
  const kept = accesses.filter((access) => {
    const run = committed.get(access.run);
    return run !== undefined && isKeptAttempt(run, access);
  });
  const updates = updatesIn(kept);
  // Two workers can issue one timestamp, so the value tells such versions apart.
  const clashes = byLength(
    Map.groupBy(
      updates.map(({ read }) => read),
      ({ key, version, value }) => canonicalJson([key, version, value ?? null]),
    ).values(),
  ).filter(({ length }) => length > 1);
  const lost = new Set(
    [...new Set(clashes.flatMap(([read]) => read?.key ?? []))].flatMap((key) => {
      const { version = {}, value } = keys.find((candidate) => candidate.key === key) ?? {};
      const stored = { name: '', holder: 'store', version, preview: JSON.stringify(value) };
      return Array.from(keyStateOf(accessesOfPlay(play, key), [stored]).lost, ({ run }) => run);
    }),
  );
  const sinks = nodes.map(({ id }) => id).filter((id) => edges.every(({ from }) => from !== id));
  const ended = runs
    .filter(({ handles }) => handles === undefined)
    .map((run) => ({ ...run, text: endingText(run, sinks) }));
  const endings = byLength(Map.groupBy(ended, ({ status, text }) => `${status} ${text}`).values());
  const writes = kept.filter(({ operation }) => ['put', 'merge', 'delete'].includes(operation));
  const shared = byLength(Map.groupBy(writes, ({ key }) => key).values()).filter(
    (same) => new Set(same.map(({ run }) => run)).size > 1,
  );
  const [clashing = []] = clashes;
  const [read] = clashing;
  const [busiest = []] = byLength(Map.groupBy(updates, ({ put }) => put.key).values());
  const shown = read === undefined ? busiest : updates.filter(({ put }) => put.key === read.key);
  const first = shown[0]?.put ?? writes[0];
  const written = records[(first?.seq ?? 0) - 1];
  return {
    endings: endings.flatMap((same) =>
      same.slice(0, 1).map(({ status, text }) => ({
        status,
        text,
        runs: same
          .map(({ name }) => ({ name, isLost: lost.has(name) }))
          .toSorted((a, b) => Number(a.isLost) - Number(b.isLost)),
      })),
    ),
    keys: shared.flatMap(([one]) => keys.filter(({ key }) => key === one?.key)),
    clash: read && { key: read.key, value: read.value, runs: clashing.length },
    updates: shown.map((update) => ({
      ...update,
      number: runs.findIndex(({ name }) => name === update.put.run) + 1,
      isLost: lost.has(update.put.run),
    })),
    writer: first && {
      function: records
        .filter((record) => record.kind === 'function.started')
        .find(({ node }) => node === first.node)?.function,
      line: written?.kind === 'cache.write' ? written.line : undefined,
    },
    lostUpdates: lost.size,
    restarted: runs.filter(({ attempts }) => attempts > 1).length,
    attemptsMax: Math.max(...runs.map(({ attempts }) => attempts)),
  };
}
