/**
 * Saying that a mark is intended, or taking that back.
 */
import { type Intent, intentName } from '@stormglass/core';
import type { DagDocument } from '../document.ts';

export interface SetIntent extends Intent {
  readonly type: 'set-intent';
  readonly isIntended: boolean;
}

export function setIntent(document: DagDocument, command: SetIntent): DagDocument {
  const { kind, node, subject, isIntended } = command;
  const { intents = [] } = document;
  const others = intents.filter((intent) => intentName(intent) !== intentName(command));
  if (isIntended === others.length < intents.length || !document.places.has(node)) return document;
  return { ...document, intents: isIntended ? [...others, { kind, node, subject }] : others };
}
