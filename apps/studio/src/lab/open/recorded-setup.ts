/** The cluster of a recorded run as parts of an experiment: machines, placement, storage and caches. */
import type { Timeline } from '@stormglass/contract';
import type { Experiment, LabEntry } from '@stormglass/contract/lab';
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

/** @param spareWorkers fill up a run on one worker, so that there is another after a crash */
export function recordedSetup(
  { ownRecords }: Timeline,
  keys: readonly WholeValues[],
  spareWorkers: readonly string[],
): Setup {
  const [placement = {}, ...retryPlacements] = ownRecords
    .filter((record) => record.kind === 'invocation.started')
    .map(({ schedule }) =>
      Object.fromEntries(Object.entries(schedule).map(([node, { worker }]) => [node, worker])),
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
        dependencies: values.dependenciesOf(state),
      })),
    ),
    caches: Object.fromEntries(workers.map((worker) => [worker, copiesAt(worker, keys)])),
  };
}
