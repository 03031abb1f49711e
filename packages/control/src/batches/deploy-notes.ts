/**
 * The fields of a deploy's response that report where the server's behavior differs from what the folder asks
 * for.
 */
import type { BundleImported, FunctionBody } from '@stormglass/contract';
import { formOf, MAIN_SPACE, SPACE_LIMITS, type SpaceId } from '@stormglass/core';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import type { Batch } from './batch-writer.ts';
import { unlessEmpty } from './import-plan.ts';

type Lowered = NonNullable<BundleImported['lowered']>;

interface Settings {
  readonly functions: readonly (FunctionBody & { readonly name: string })[];
  readonly dags: readonly DagDraft[];
}

/** The settings that exceed the space's limits, and are lowered to them. */
export function loweredIn(space: SpaceId, { functions, dags }: Settings): Lowered {
  if (space === MAIN_SPACE) return [];
  const { timeoutMs, memoryMb } = SPACE_LIMITS;
  const asked = (name: string, setting: string, from = 0, to: number = timeoutMs): Lowered =>
    from > to ? [{ name, setting, from, to }] : [];
  return [
    ...functions.flatMap((fn) => [
      ...asked(`functions/${fn.name}`, 'timeoutMs', fn.timeoutMs),
      ...asked(`functions/${fn.name}`, 'memoryMb', fn.memoryMb, memoryMb),
    ]),
    ...dags.flatMap((dag) => [
      ...asked(`dags/${dag.name}`, 'timeoutMs', dag.timeoutMs),
      ...dag.nodes.flatMap((node) =>
        asked(`dags/${dag.name}`, `timeoutMs of ${node.id}`, node.timeoutMs),
      ),
    ]),
  ];
}

/** The DAG as the space would save it, so that deploying it again changes nothing. */
export function withinLimits(space: SpaceId, dag: DagDraft): DagDraft {
  const { timeoutMs } = SPACE_LIMITS;
  const nodes = dag.nodes.map((node) =>
    (node.timeoutMs ?? 0) > timeoutMs ? { ...node, timeoutMs } : node,
  );
  return space === MAIN_SPACE ? dag : { ...dag, nodes };
}

export const formChangesOf = (changes: Batch['functions']): BundleImported['formChanges'] =>
  unlessEmpty(
    changes.flatMap(({ draft, before = draft }) => {
      const [from, to] = [formOf(before), formOf(draft)];
      return from === to ? [] : { name: draft.name, from, to };
    }),
  );

export function packagesOf(functions: readonly FunctionDraft[]): BundleImported['packages'] {
  const entries = functions.flatMap(({ name, packages }) => (packages ? [[name, packages]] : []));
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}
