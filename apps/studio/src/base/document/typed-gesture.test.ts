import { beforeEach, expect, test } from 'vitest';
import {
  closedDocument,
  documentStore,
  getDocument,
  performGesture,
  undoGesture,
} from './document-store.ts';
import { fromDagBody } from './document.ts';
import { endTyping, typeGesture } from './typed-gesture.ts';
import { startHistory } from './undo-history.ts';

const limit = (timeoutMs: number | undefined) =>
  typeGesture('Limit', { type: 'set-options', id: 'a', options: { timeoutMs } });

function undone(): unknown {
  undoGesture();
  return getDocument().nodes[0]?.timeoutMs;
}

beforeEach(() => {
  const history = startHistory(fromDagBody({ nodes: [{ id: 'a', function: 'f' }] }));
  documentStore.setState({ ...closedDocument, name: 'typed', phase: { status: 'open' }, history });
});

test('the keystrokes of one visit to a field are one step of undo', () => {
  for (const ms of [1, 12]) limit(ms);
  endTyping();
  for (const ms of [123, 1234]) limit(ms);
  expect([undone(), undone()]).toEqual([12, undefined]);
});

test('typing back to the first value takes no earlier step with it', () => {
  performGesture('Limit', { type: 'set-options', id: 'a', options: { timeoutMs: 5 } });
  for (const ms of [50, 5, 51]) limit(ms);
  expect([undone(), undone()]).toEqual([5, undefined]);
});
