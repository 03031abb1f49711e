/**
 * The warnings of saving DAGs: about themselves, and about the nodes of other DAGs that run them.
 */
import type { DagWarning } from '@stormglass/contract';
import {
  dagsCalledBy,
  edgeWarningsOf,
  type FunctionOf,
  signaturesOf,
  subDagWarnings,
  withSubDags,
} from '@stormglass/core';
import type { ControlPorts } from '../ports/ports.ts';
import { mapInSlices } from '../service/map-in-slices.ts';
import type { DagDraft } from './drafts.ts';

const WARNINGS_PER_DAG_MAX = 50;

interface Saving {
  /** Valid DAGs. */
  readonly saved: readonly DagDraft[];
  /** All that stay in the space. One with the name of a saved one does not count. */
  readonly present: readonly DagDraft[];
  readonly functionOf: FunctionOf;
}

export async function dagWarningsOf(
  turns: ControlPorts['turns'],
  { saved, present, functionOf }: Saving,
): Promise<DagWarning[]> {
  const all = new Map([...present, ...saved].map((dag) => [dag.name, dag]));
  const dagOf = (name: string): DagDraft | undefined => all.get(name);
  const signatureOf = signaturesOf(functionOf, dagOf);
  const ofSubDags = subDagWarnings(signatureOf, dagOf);
  const names = new Set(saved.map(({ name }) => name));
  const reached = new Set(names);
  for (const [name, dag] of withSubDags(all.keys(), dagOf))
    if (dagsCalledBy(dag).some((inner) => reached.has(inner))) reached.add(name);
  const lists = await mapInSlices(
    turns,
    [...reached].flatMap((name) => dagOf(name) ?? []),
    (dag) => {
      const found = names.has(dag.name)
        ? [...edgeWarningsOf(dag, signatureOf), ...ofSubDags(dag)]
        : ofSubDags(dag, (inner) => reached.has(inner));
      const more = found.length - WARNINGS_PER_DAG_MAX;
      return [
        ...found.slice(0, WARNINGS_PER_DAG_MAX),
        ...(more > 0 ? [{ detail: `There are ${more} more warnings.` }] : []),
      ].map((one) => ({ dag: dag.name, ...one }));
    },
  );
  return lists.flat();
}
