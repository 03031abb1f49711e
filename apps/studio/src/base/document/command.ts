/**
 * Document edits as plain data, so that they can be stored and replayed.
 */
import { addNode, type AddNode } from './commands/add-node.ts';
import { connect, type Connect } from './commands/connect.ts';
import { moveNodes, type MoveNodes } from './commands/move-nodes.ts';
import { remove, type Remove } from './commands/remove.ts';
import { renameNode, type RenameNode } from './commands/rename-node.ts';
import { setIntent, type SetIntent } from './commands/set-intent.ts';
import { setLoose, type SetLoose } from './commands/set-loose.ts';
import { setNote, type SetNote } from './commands/set-note.ts';
import { setOptions, type SetOptions } from './commands/set-options.ts';
import { setOutput, type SetOutput } from './commands/set-output.ts';
import { setRequired, type SetRequired } from './commands/set-required.ts';
import { setTrigger, type SetTrigger } from './commands/set-trigger.ts';
import { setUnfilled, type SetUnfilled } from './commands/set-unfilled.ts';
import type { DagDocument } from './document.ts';
import { configure, type Configure } from './commands/configure.ts';

export type Command =
  | AddNode
  | Configure
  | Connect
  | MoveNodes
  | Remove
  | RenameNode
  | SetIntent
  | SetLoose
  | SetNote
  | SetOptions
  | SetOutput
  | SetRequired
  | SetTrigger
  | SetUnfilled;

/** One undo step: its label and its commands in order. */
export interface Gesture {
  readonly label: string;
  readonly commands: readonly Command[];
}

function applyCommand(document: DagDocument, command: Command): DagDocument {
  switch (command.type) {
    case 'add-node':
      return addNode(document, command);
    case 'configure':
      return configure(document, command);
    case 'connect':
      return connect(document, command);
    case 'move-nodes':
      return moveNodes(document, command);
    case 'remove':
      return remove(document, command);
    case 'rename-node':
      return renameNode(document, command);
    case 'set-intent':
      return setIntent(document, command);
    case 'set-loose':
      return setLoose(document, command);
    case 'set-note':
      return setNote(document, command);
    case 'set-options':
      return setOptions(document, command);
    case 'set-output':
      return setOutput(document, command);
    case 'set-required':
      return setRequired(document, command);
    case 'set-trigger':
      return setTrigger(document, command);
    case 'set-unfilled':
      return setUnfilled(document, command);
  }
}

/** Returns the same reference if the gesture changes nothing. */
export const applyGesture = (document: DagDocument, gesture: Gesture): DagDocument =>
  gesture.commands.reduce(applyCommand, document);
