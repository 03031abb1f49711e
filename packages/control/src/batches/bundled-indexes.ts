/**
 * The indexes of a bundle. They are ready before its functions change, so that none meets an index that is
 * still being built. Neither `prune` nor a rollback deletes one.
 */
import type { BundleImported, ConflictChoice } from '@stormglass/contract';
import { fail, isSameIndex, type NamedIndex, type Result, succeed } from '@stormglass/core';
import { indexesToAdd } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { unlessEmpty } from './import-plan.ts';

/** Less than a command waits for an answer. */
const WAIT_MS_MAX = 9 * 60_000;
const PAUSE_MS_MAX = 250;

export interface IndexPlan {
  /** The bundle's indexes, less those whose name has another definition. */
  readonly wanted: readonly NamedIndex[];
  readonly added: readonly NamedIndex[];
  readonly kept: readonly NamedIndex[];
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
  return added.ok ? succeed({ wanted, added: added.value, kept }) : added;
}

/** Resolves when all are ready. */
export async function buildIndexes(
  { gateway, ports }: ControlCluster,
  { wanted }: IndexPlan,
): Promise<Result<undefined>> {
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
  return {
    ...answer,
    created: [...pathsOf(plan.added), ...answer.created],
    unchanged: [...pathsOf([...same, ...plan.kept]), ...answer.unchanged],
    kept: unlessEmpty([...pathsOf(plan.kept), ...(answer.kept ?? [])]),
  };
}
