/**
 * Plans and builds the indexes of a bundle. They are ready before its functions change, so that no function
 * queries an index that is still being built. `prune` never deletes an index, and a rollback deletes an index
 * only if it needs the name.
 */
import type { BundleImported, ConflictChoice } from '@stormglass/contract';
import { fail, isSameIndex, type NamedIndex, type Result, succeed } from '@stormglass/core';
import { indexesToAdd } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Deploy } from '../tables/change-records.ts';
import { unlessEmpty } from './import-plan.ts';

/** Shorter than the command line's timeout for a response. */
const WAIT_MS_MAX = 9 * 60_000;
const PAUSE_MS_MAX = 250;

export interface IndexPlan {
  /** The bundle's indexes, except those whose name is taken by a different definition. */
  readonly wanted: readonly NamedIndex[];
  readonly added: readonly NamedIndex[];
  readonly kept: readonly NamedIndex[];
  /** The indexes that the space has now. */
  readonly present: readonly NamedIndex[];
  /** The names in `added` whose current, different index must be deleted first. */
  readonly replaced?: readonly string[];
}

export async function planIndexes(
  cluster: ControlCluster,
  bundled: readonly NamedIndex[],
  onConflict: ConflictChoice | undefined,
): Promise<Result<IndexPlan>> {
  const present = await cluster.gateway.indexes.list();
  const mayKeep = onConflict === 'keep' || onConflict === 'copy';
  const kept = bundled.filter(
    (index) =>
      mayKeep && present.some((one) => one.name === index.name && !isSameIndex(one, index)),
  );
  const wanted = bundled.filter((index) => !kept.includes(index));
  const added = indexesToAdd(cluster.space, present, wanted);
  if (!added.ok) return added;
  return succeed({ wanted, added: added.value, kept, present });
}

/**
 * Plans to restore the indexes of the deploy before the last. An index that the last deploy redefined is
 * replaced. An index that anybody else changed is kept.
 */
export async function planIndexesBack(
  cluster: ControlCluster,
  { indexes: last = [], indexesBefore = [] }: Deploy,
): Promise<Result<IndexPlan>> {
  const { gateway, space } = cluster;
  const present = indexesBefore.length === 0 ? [] : await gateway.indexes.list();
  const differing = present.filter((index) =>
    indexesBefore.some((before) => before.name === index.name && !isSameIndex(before, index)),
  );
  const isOfLast = (index: NamedIndex): boolean =>
    last.some((own) => own.name === index.name && isSameIndex(own, index));
  const replaced = differing.filter(isOfLast);
  const kept = differing.filter((one) => !isOfLast(one));
  const wanted = indexesBefore.filter(({ name }) => !kept.some((one) => one.name === name));
  const added = indexesToAdd(
    space,
    present.filter((one) => !replaced.includes(one)),
    wanted,
  );
  if (!added.ok) return added;
  const names = replaced.map(({ name }) => name);
  return succeed({ wanted, added: added.value, kept, present, replaced: names });
}

/** Resolves when all wanted indexes are ready. */
export async function buildIndexes(
  { gateway, ports }: ControlCluster,
  { wanted, replaced = [] }: IndexPlan,
): Promise<Result<undefined>> {
  for (const name of replaced) {
    const deleted = await gateway.indexes.delete(name);
    if (!deleted.ok) return deleted;
  }
  const created = await gateway.indexes.create(wanted);
  if (!created.ok) return created;
  for (let waitedMs = 0; ;) {
    const building = (await gateway.indexes.list()).find(
      ({ name, status }) => status === 'building' && wanted.some((one) => one.name === name),
    );
    if (building === undefined) return succeed(undefined);
    if (waitedMs > WAIT_MS_MAX) {
      const detail = `The index ${building.name} is still being built, and nothing else has changed. Send the bundle again when it is ready.`;
      return fail({ type: 'index-building', detail });
    }
    const pauseMs = Math.min(1 + waitedMs, PAUSE_MS_MAX);
    await new Promise<void>((resolve) => void ports.timers.after(pauseMs, resolve));
    waitedMs += pauseMs;
  }
}

const pathsOf = (indexes: readonly NamedIndex[]): string[] =>
  indexes.map(({ name }) => `indexes/${name}`);

export function withIndexes(answer: BundleImported, plan: IndexPlan): BundleImported {
  const same = plan.wanted.filter((index) => !plan.added.includes(index));
  const isReplaced = ({ name }: NamedIndex): boolean => plan.replaced?.includes(name) === true;
  return {
    ...answer,
    created: [...pathsOf(plan.added.filter((one) => !isReplaced(one))), ...answer.created],
    updated: [...pathsOf(plan.added.filter(isReplaced)), ...answer.updated],
    unchanged: [...pathsOf([...same, ...plan.kept]), ...answer.unchanged],
    kept: unlessEmpty([...pathsOf(plan.kept), ...(answer.kept ?? [])]),
  };
}
