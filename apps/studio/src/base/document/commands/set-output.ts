/**
 * Adding, changing and removing an output.
 */
import type { NodeId } from '@stormglass/core';
import { type DagDocument, edgeKey } from '../document.ts';
import { leaves, type Output, outputId, outputOf, outputsOf } from '../outputs.ts';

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
  const put = after === undefined ? [] : [outputOf(after)];
  const edges = document.edges.flatMap((edge) => {
    if (before === undefined || !leaves(edge, node, before)) return [edge];
    const { when: _when, value: _value, ...ends } = edge;
    return put.map((output) => ({ ...ends, ...output }));
  });
  const outputs = at === -1 ? [...shown, ...put] : shown.toSpliced(at, 1, ...put);
  return {
    ...document,
    edges: [...new Map(edges.map((edge) => [edgeKey(edge), edge])).values()],
    outputs: new Map(document.outputs).set(node, outputs),
  };
}
