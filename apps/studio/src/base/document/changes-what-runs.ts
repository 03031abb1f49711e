/** Tells the edits that change what a DAG does from those that change only how it looks. Pure. */
import type { Command, Gesture } from './command.ts';

const LOOKS: ReadonlySet<Command['type']> = new Set([
  'move-nodes',
  'set-note',
  'set-intent',
  'rename-node',
]);

/** A rename also rewrites the chips that name the node, which changes nothing either. */
export const changesWhatRuns = ({ commands }: Gesture): boolean =>
  commands.every(({ type }) => type !== 'rename-node') &&
  commands.some(({ type }) => !LOOKS.has(type));
