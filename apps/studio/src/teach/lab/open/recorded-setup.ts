/** The cluster of a recorded run as parts of an experiment: machines, placement, storage and caches. */
import { joinVersions, type Timeline, type VersionVector } from '@stormglass/contract';
import type { Experiment, LabEntry } from '@stormglass/contract/lab';
import type { TracedState } from './key-past.ts';
import type { WholeValues } from './whole-values.ts';

type Setup = Pick<
  Experiment,
  'workers' | 'placement' | 'retryPlacements' | 'data' | 'writes' | 'caches'
>;

const copiesAt = (worker: string, keys: readonly WholeValues[]): (string | LabEntry)[] =>
  keys
    .filter(({ past }) => past.copies.has(worker))
    .map((values) => {
      const copy = values.past.copies.get(worker);
      return copy === undefined ? values.past.key : values.entryOf(copy);
    });

/**
 * At the commit, each causal write comes to depend on the whole context of its run, including the run's other
 * writes. The events of those writes show the context as far as it had grown.
 */
function dependenciesOf(
  { merge }: TracedState,
  moments: Timeline['moments'],
): LabEntry['dependencies'] {
  if (merge?.record.kind !== 'storage.merged') return undefined;
  const { key: written, invocation: run } = merge.record;
  const writes = moments
    .map(({ record }) => record)
    .filter((record) => record.kind === 'cache.write')
    .filter(({ invocation }) => invocation === run);
  const committed = writes.filter(({ attempt }) => attempt === writes.at(-1)?.attempt);
  const context = committed.flatMap(({ dependencies }) => Object.entries(dependencies));
  if (context.length === 0) return undefined;
  const joined = new Map<string, VersionVector>();
  for (const [key, version] of [
    ...context,
    ...committed.map((write) => [write.key, write.version] as const),
  ])
    if (key !== written) joined.set(key, joinVersions(joined.get(key) ?? {}, version));
  return Object.fromEntries(joined);
}

/** A list is dealt to its workers in turn, so its first items name them. */
function sharesOf(records: Timeline['ownRecords'], attempt: number, node: string) {
  const workerOf = (item: number) =>
    records
      .values()
      .filter((record) => record.kind === 'function.started')
      .find((record) => record.attempt === attempt && record.node === `${node}[${item}]`)?.worker;
  const workers: string[] = [];
  for (
    let next = workerOf(0);
    next !== undefined && !workers.includes(next);
    next = workerOf(workers.length)
  )
    workers.push(next);
  return workers.map((worker, share) => [`${node}#${share}`, worker] as const).slice(1);
}

/** @param spareWorkers fill up a run on one worker, so that there is another after a crash */
export function recordedSetup(
  { ownRecords, moments }: Timeline,
  keys: readonly WholeValues[],
  spareWorkers: readonly string[],
): Setup {
  const [placement = {}, ...retryPlacements] = ownRecords
    .filter((record) => record.kind === 'invocation.started')
    .map(({ schedule, attempt }) =>
      Object.fromEntries(
        Object.entries(schedule).flatMap(([node, { worker }]) => [
          [node, worker] as const,
          ...sharesOf(ownRecords, attempt, node),
        ]),
      ),
    );
  const used = new Set([placement, ...retryPlacements].flatMap((one) => Object.values(one)));
  for (const spare of spareWorkers) if (used.size < spareWorkers.length) used.add(spare);
  const workers = [...used].toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return {
    workers,
    placement,
    retryPlacements,
    data: keys.flatMap((values) =>
      values.past.initial === undefined ? [] : values.entryOf(values.past.initial),
    ),
    writes: keys.flatMap((values) =>
      values.past.later.map((state) => ({
        ...values.entryOf(state),
        dependencies: dependenciesOf(state, moments),
      })),
    ),
    caches: Object.fromEntries(workers.map((worker) => [worker, copiesAt(worker, keys)])),
  };
}
