/**
 * Adding, changing and removing an output.
 */
import type { NodeId } from '@stormglass/core';
import { type DagDocument, edgeKey } from '../document.ts';
import {
  declaredOutputsOf,
  edgeFrom,
  edgesOfOutput,
  nodeIn,
  type Output,
  outputId,
  outputOfEdge,
  outputsOf,
} from '../outputs.ts';

export interface SetOutput {
  readonly type: 'set-output';
  readonly node: NodeId;
  /** If absent, the output is new. */
  readonly before?: Output | undefined;
  /** If absent, the output goes with its edges. */
  readonly after?: Output | undefined;
}

/** The edges follow their output, and keep their order: of several taken edges, the first counts. */
export function setOutput(document: DagDocument, { node, before, after }: SetOutput): DagDocument {
  const shown = outputsOf(document, node);
  const indexOf = (output: Output | undefined) =>
    output === undefined ? -1 : shown.findIndex((one) => outputId(one) === outputId(output));
  const at = indexOf(before);
  const isIdle = before === undefined ? indexOf(after) !== -1 : at === -1 || at === indexOf(after);
  if (isIdle || !document.places.has(node)) return document;
  const source = nodeIn(document, node);
  const put = after === undefined ? [] : [after];
  const moved = new Set(before && edgesOfOutput(document, node, before));
  const edges = document.edges.flatMap((edge) => {
    if (!moved.has(edge)) return [edge];
    const { when: _when, value: _value, ...ends } = edge;
    return put.map((output) => edgeFrom(source, ends, output));
  });
  // A wait has its declared answers anyway. As added outputs they would change what its `else` means.
  const added = new Set(
    document.outputs?.get(node)?.map((one) => outputId(outputOfEdge(source, one))),
  );
  const declared = new Set(declaredOutputsOf(source).map(outputId)).difference(added);
  const outputs = (at === -1 ? [...shown, ...put] : shown.toSpliced(at, 1, ...put))
    .map((one) => outputOfEdge(source, one))
    .filter((one) => !declared.has(outputId(one)));
  return {
    ...document,
    edges: [...new Map(edges.map((edge) => [edgeKey(edge), edge])).values()],
    outputs: new Map(document.outputs).set(node, outputs),
  };
}
