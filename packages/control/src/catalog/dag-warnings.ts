/**
 * Finds the warnings for saving DAGs, both about those DAGs and about the nodes of other DAGs that run them.
 */
import type { DagWarning } from '@stormglass/contract';
import {
  dagsCalledBy,
  edgeWarningsOf,
  type FunctionDefinition,
  signaturesOf,
  hasWaits,
  subDagWarningsOf,
  withSubDags,
} from '@stormglass/core';
import type { ControlPorts } from '../ports/ports.ts';
import { mapInSlices } from '../service/map-in-slices.ts';
import type { DagDraft } from './drafts.ts';

const WARNINGS_PER_DAG_MAX = 50;

interface Saving {
  /** Valid DAGs. */
  readonly saved: readonly DagDraft[];
  /** All DAGs that remain in the space. A DAG in `saved` overrides the entry of the same name. */
  readonly present: readonly DagDraft[];
  readonly functionOf: (name: string) => FunctionDefinition | undefined;
}

export async function findDagWarnings(
  turns: ControlPorts['turns'],
  { saved, present, functionOf }: Saving,
): Promise<DagWarning[]> {
  const all = new Map([...present, ...saved].map((dag) => [dag.name, dag]));
  const dagOf = (name: string): DagDraft | undefined => all.get(name);
  const signatureOf = signaturesOf(functionOf, dagOf);
  const names = new Set(saved.map(({ name }) => name));
  const reached = new Set(names);
  for (const [name, dag] of withSubDags(all.keys(), dagOf))
    if (dagsCalledBy(dag).some((inner) => reached.has(inner))) reached.add(name);
  const concerned = [...reached].flatMap((name) => dagOf(name) ?? []);
  const isAsked = (outer: DagDraft, inner: string): boolean =>
    names.has(outer.name) || reached.has(inner);
  const asked = new Set(
    concerned.flatMap((dag) => dagsCalledBy(dag).filter((inner) => isAsked(dag, inner))),
  );
  const waits = new Map(
    await mapInSlices(
      turns,
      [...asked].flatMap((name) => dagOf(name) ?? []),
      (dag) => [dag.name, hasWaits(dag, dagOf)] as const,
    ),
  );
  const lists = await mapInSlices(turns, concerned, (dag) => {
    const ofEdges = names.has(dag.name) ? edgeWarningsOf(dag, signatureOf) : [];
    const found = [
      ...ofEdges.filter(({ id }) => id === undefined),
      ...subDagWarningsOf(dag, (inner) => isAsked(dag, inner) && waits.get(inner) === true),
    ];
    const more = found.length - WARNINGS_PER_DAG_MAX;
    return [
      ...found.slice(0, WARNINGS_PER_DAG_MAX),
      ...(more > 0 ? [{ detail: `There are ${more} more warnings.` }] : []),
    ].map((one) => ({ dag: dag.name, ...one }));
  });
  return lists.flat();
}
