/**
 * The marks of the studio that a DAG's author has called intended. Each is an entry of the layout whose name
 * is `!`, the mark's kind, its node and its subject. No node can have such a name.
 */
import type { NodeId } from '../base/ids.ts';
import type { NodePlace } from './dag.ts';
import { isCornerName, isNoteName } from './notes.ts';

export interface Intent {
  readonly kind: string;
  readonly node: NodeId;
  /** Tells the marks of one kind and node apart: another node, or `.` and a port. */
  readonly subject: string;
}

const INTENT_NAME = /^!([a-z-]{1,20}) (\S{1,200}) (\S{1,200})$/u;

export const intentName = ({ kind, node, subject }: Intent): string =>
  `!${kind} ${node} ${subject}`;

export const intentEntry = (intent: Intent): [string, NodePlace] => [
  intentName(intent),
  { x: 0, y: 0 },
];

/** `undefined` for any other entry of a layout. */
export function intentOf(name: string): Intent | undefined {
  const [, kind = '', node = '', subject] = INTENT_NAME.exec(name) ?? [];
  return subject === undefined ? undefined : { kind, node, subject };
}

/** Whether a layout keeps this entry: a note or a frame, or the place or an intent of one of these nodes. */
export const belongsToLayout = (name: string, nodes: ReadonlySet<NodeId>): boolean =>
  isNoteName(name) || isCornerName(name) || nodes.has(intentOf(name)?.node ?? name);
