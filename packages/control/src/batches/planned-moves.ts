/**
 * Plans the moves of a deploy with `move`.
 */
import type { BundleBody, BundleImported } from '@stormglass/contract';
import { fail, type Result, succeed } from '@stormglass/core';
import type { Catalog } from '../catalog/catalog.ts';
import { nodeAt } from '../runs/renamed-nodes.ts';
import type { DeployMove } from '../protocol/accepted-records.ts';
import { shown } from '../service/json-values.ts';
import type { Batch } from './batch-writer.ts';
import { lookupAfter } from './waiting-runs.ts';

/** Fails for a mistyped name, which would leave every run behind while the new code is live. */
export function planMoves(
  catalog: Catalog,
  batch: Batch & { readonly answer: BundleImported },
  { renamed = {} }: NonNullable<BundleBody['move']>,
): Result<DeployMove> {
  const { created, updated, unchanged, waitingRuns = [] } = batch.answer;
  const { dag: dagOf } = lookupAfter(catalog, batch);
  // Unchanged DAGs count too, so that repeating a deploy moves the runs that the first one left behind.
  const paths = [...updated, ...unchanged, ...created, ...waitingRuns.map(({ name }) => name)];
  const dags = [...new Set(paths)].flatMap((path) =>
    path.startsWith('dags/') ? (dagOf(path.slice('dags/'.length)) ?? []) : [],
  );
  const unknown = Object.values(renamed)
    .filter((path) => path !== null)
    .find((path) => dags.every((dag) => nodeAt({ dag, dagOf }, path) === undefined));
  if (unknown === undefined)
    return succeed({ dags: dags.map(({ name }) => name), renamed: Object.entries(renamed) });
  const detail =
    `No DAG of this deploy has the node ${shown(unknown)}, which is the target of a rename. ` +
    'Nothing was deployed.';
  return fail({ type: 'unknown-node', node: unknown, detail });
}
