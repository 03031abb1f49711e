/** The differences between the blocks of two versions of a DAG, row by row. Pure. */
import { canonicalJson, type DagNode } from '@stormglass/core';
import { partsText, type Row } from '../blocks/parts.ts';
import { type BlockSentence, type Program, sentenceOf } from '../blocks/sentence.ts';
import { checksRequest } from '../document/request-needs.ts';

export interface RowChange {
  /** The later one, unless it was removed. */
  readonly row: Row;
  readonly before: Row | undefined;
  readonly after: Row | undefined;
}

export interface BlockChange {
  readonly id: string;
  readonly change: 'added' | 'removed' | 'changed';
  readonly sentence: BlockSentence;
  readonly rows: readonly RowChange[];
}

const placeOf = ({ port, path }: Row): string => JSON.stringify([port, path]);

/** Two fields with one name differ if they come from two nodes. */
const contentOf = (row: Row | undefined): string | undefined =>
  row &&
  JSON.stringify([
    partsText(row.parts),
    row.parts.flatMap((part) => ('source' in part ? part.source : [])),
  ]);

function rowChangesOf(earlier: readonly Row[], later: readonly Row[]): readonly RowChange[] {
  const [befores, afters] = [earlier, later].map(
    (rows) => new Map(rows.map((row) => [placeOf(row), row])),
  );
  return [...new Map([...(befores ?? []), ...(afters ?? [])])]
    .map(([place, row]) => ({ row, before: befores?.get(place), after: afters?.get(place) }))
    .filter(({ before, after }) => contentOf(before) !== contentOf(after));
}

/** A wait has no form, and those of the other two follow from the blocks. */
const UNDESCRIBED_KINDS = new Set<string | undefined>(['wait', 'count', 'parts']);

/** A node that is a block in only one version counts as removed or added. */
export function blockChangesOf(before: Program, after: Program): readonly BlockChange[] {
  const sentencesOf = (program: Program) =>
    new Map(program.nodes.map((node) => [node.id, sentenceOf(node, program)]));
  const [earlier, later] = [sentencesOf(before), sentencesOf(after)];
  return [...new Set([...later.keys(), ...earlier.keys()])].flatMap((id): BlockChange[] => {
    const [was, is] = [earlier.get(id), later.get(id)];
    if ([was, is].some((one) => UNDESCRIBED_KINDS.has(one?.kind))) return [];
    if (was !== undefined && is?.kind === was.kind) {
      const rows = rowChangesOf(was.rows, is.rows);
      return rows.length === 0 ? [] : [{ id, change: 'changed', sentence: is, rows }];
    }
    return [
      ...(was ? [{ id, change: 'removed', sentence: was, rows: [] } as const] : []),
      ...(is
        ? [{ id, change: 'added', sentence: is, rows: rowChangesOf([], is.rows) } as const]
        : []),
    ];
  });
}

/** The DAG without the forms of those blocks whose rows tell of each change, or that have none. */
export function withoutForms<Dag extends Program>(
  dag: Dag,
  other: Program,
  changes: readonly BlockChange[],
): Dag {
  const formOf = (node: DagNode | undefined) => canonicalJson(node?.arguments ?? {});
  const omitsForm = (node: DagNode): boolean =>
    changes.some(({ id }) => id === node.id) ||
    // The start's form follows from the blocks.
    checksRequest(node) ||
    (node.wait === undefined && UNDESCRIBED_KINDS.has(sentenceOf(node, dag)?.kind)) ||
    (node.wait === undefined &&
      sentenceOf(node, dag) !== undefined &&
      formOf(node) === formOf(other.nodes.find(({ id }) => id === node.id)));
  const nodes = dag.nodes.map((node) =>
    omitsForm(node) ? { ...node, arguments: undefined } : node,
  );
  return { ...dag, nodes };
}
