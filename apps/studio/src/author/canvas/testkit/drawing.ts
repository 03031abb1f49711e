/** Drawing without a browser, and running the drawing by the rules that executors use. */
import {
  assert,
  type DagNode,
  decideNode,
  type NodeOutcome,
  takenEdges,
  topologicalOrder,
} from '@stormglass/core';
import { calleeKey, calleesOf } from '../../../base/document/callees.ts';
import { applyGesture, type Command } from '../../../base/document/command.ts';
import { type DagDocument, fromDagBody } from '../../../base/document/document.ts';
import { edgesToSave, outputLabel, outputsOf } from '../../../base/document/outputs.ts';
import { connectCommands } from '../../drawing/line-edits.ts';
import { Sketch } from '../../drawing/sketch.ts';
import { linkOf, wayOf } from '../links.ts';
import { APPROVAL } from '../../library/blocks.ts';

const takes = (parameters: string[], optional: string[] = []) => ({ parameters, optional });

export const CALLEES = calleesOf(
  new Map([
    ['none', takes([])],
    ['one', takes(['x'])],
    ['two', takes(['x', 'y'], ['y'])],
    ['basket', takes(['order'])],
    ['holdSeat', takes(['seat'])],
    ['pay', takes(['order', 'held'])],
    ['mail', takes(['payment'])],
  ]),
  undefined,
);

export const edited = (document: DagDocument, commands: readonly Command[]): DagDocument =>
  applyGesture(document, { label: '', commands });

/**
 * @param nodes by id, the node's function, or `approval`
 * @param outcomes such as `basket else`
 */
export function canvasWith(
  nodes: Readonly<Record<string, string>>,
  ...outcomes: string[]
): DagDocument {
  const body = Object.entries(nodes).map(([id, name]): DagNode =>
    name === 'approval' ? { id, ...APPROVAL } : { id, function: name },
  );
  return edited(
    fromDagBody({ nodes: body }),
    outcomes.map((text) => {
      const [node = '', ...when] = text.split(' ');
      return { type: 'set-output', node, after: { when: when.join(' ') } };
    }),
  );
}

/**
 * Drags an output, by its words, or else a field: `basket:else -> pay` or `basket:seats -> holdSeat.seat`.
 * The port `after` is the card's way in.
 */
function drag(document: DagDocument, text: string): DagDocument {
  const [, from = '', label = 'result', node = '', port] =
    /^(\w+)(?::(.+))? -> (\w+)(?:\.(\w+))?$/u.exec(text) ?? [];
  const output = outputsOf(document, from).find(
    (candidate) => outputLabel(document, from, candidate) === label,
  );
  const link = { kind: 'result', node: from, ...(output ?? { value: `result.${label}` }) } as const;
  const sketch = new Sketch(document, CALLEES, []);
  const pointerTarget = { node, port: port === 'after' ? '' : port, isOnDot: port !== undefined };
  const { source, target } = linkOf(sketch, link, pointerTarget);
  const commands = connectCommands(sketch, wayOf(source), target.node, target.parameter);
  assert(typeof commands !== 'string', JSON.stringify(commands));
  return edited(document, commands);
}

export const drawn = (document: DagDocument, ...drags: string[]): DagDocument =>
  drags.reduce(drag, document);

export type Arguments = Readonly<Record<string, unknown>>;

export const returned = (value: unknown): NodeOutcome => ({
  status: 'returned',
  value: JSON.stringify(value),
});

/** By node that has run, what its edges have brought. `undefined` if a failure has ended the run. */
export function runOf(
  document: DagDocument,
  call: (node: string, given: Arguments) => NodeOutcome,
): ReadonlyMap<string, Arguments> | undefined {
  const edges = edgesToSave(document);
  const taken = new Map<unknown, string | undefined>();
  const ran = new Map<string, Arguments>();
  for (const id of topologicalOrder(document)) {
    const node = document.nodes.find((candidate) => candidate.id === id);
    const optional = (node && CALLEES.get(calleeKey(node))?.optional) ?? [];
    const decision = decideNode(
      edges
        .filter(({ to }) => to === id)
        .map((edge) => ({ ...edge, isTaken: taken.has(edge), value: taken.get(edge) })),
      (port) => !optional.includes(port) && node?.arguments?.[port] === undefined,
    );
    if (decision.kind === 'skip') continue;
    const given: Arguments = Object.fromEntries(
      Array.from(decision.values, ([port, value]) => [port, JSON.parse(value ?? 'null')]),
    );
    ran.set(id, given);
    const outcome = call(id, given);
    const left = takenEdges(
      edges.filter(({ from }) => from === id),
      outcome,
    );
    if (!left.ok || (outcome.status === 'failed' && left.value.size === 0)) return undefined;
    for (const [edge, value] of left.value) taken.set(edge, value);
  }
  return ran;
}
