/**
 * An intent records that a DAG's author accepted one of the studio's warning marks as intended. It is stored
 * as a layout entry whose name is `!` followed by the mark's kind, node and subject. No node can have such a
 * name.
 */
import type { NodeId } from '../base/ids.ts';
import type { NodePlace } from './dag.ts';
import { isCornerName, isNoteName } from './notes.ts';

export interface Intent {
  readonly kind: string;
  readonly node: NodeId;
  /**
   * Distinguishes marks of the same kind on the same node. It is another node's id, or `.` and a port name.
   */
  readonly subject: string;
}

const INTENT_NAME = /^!([a-z-]{1,20}) (\S{1,200}) (\S{1,200})$/u;

export const intentName = ({ kind, node, subject }: Intent): string =>
  `!${kind} ${node} ${subject}`;

export const intentEntry = (intent: Intent): [string, NodePlace] => [
  intentName(intent),
  { x: 0, y: 0 },
];

/** Parses the name of a layout entry. Returns `undefined` if the entry is not an intent. */
export function intentOf(name: string): Intent | undefined {
  const [, kind = '', node = '', subject] = INTENT_NAME.exec(name) ?? [];
  return subject === undefined ? undefined : { kind, node, subject };
}

/** Whether a layout keeps this entry: a note, a frame, or the position or an intent of one of these nodes. */
export const belongsToLayout = (name: string, nodes: ReadonlySet<NodeId>): boolean =>
  isNoteName(name) || isCornerName(name) || nodes.has(intentOf(name)?.node ?? name);
