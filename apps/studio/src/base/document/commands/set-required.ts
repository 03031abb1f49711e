/**
 * Saying whether a node needs an edge.
 */
import { type DagDocument, edgeKey, type EdgeKey } from '../document.ts';

export interface SetRequired {
  readonly type: 'set-required';
  readonly edge: EdgeKey;
  /** If absent, the edge says nothing. */
  readonly required?: boolean | undefined;
}

export function setRequired(document: DagDocument, { edge, required }: SetRequired): DagDocument {
  const at = document.edges.findIndex((candidate) => edgeKey(candidate) === edge);
  const before = document.edges[at];
  if (before === undefined || before.required === required) return document;
  const { required: _required, ...rest } = before;
  const after = required === undefined ? rest : { ...rest, required };
  return { ...document, edges: document.edges.with(at, after) };
}
