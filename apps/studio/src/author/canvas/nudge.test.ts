import { createClient } from '@stormglass/client';
import { beforeEach, expect, test, vi } from 'vitest';
import {
  closedDocument,
  documentStore,
  getDocument,
  performGesture,
  undoGesture,
  undoLabelOf,
} from '../../base/document/document-store.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { fakeBackend } from '../../base/backend/testkit/fake-backend.ts';
import { nudge } from './nudge.ts';

const backend = fakeBackend(createClient({ url: 'http://127.0.0.1' }));
const placeOf = (id: string) => getDocument().places.get(id);
const undoLabel = () => undoLabelOf(documentStore.getState());

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance'] });
  documentStore.setState({ ...closedDocument, name: 'd', phase: { status: 'open' } }, true);
  performGesture('Add a', { type: 'add-node', id: 'a', function: 'f', place: { x: 0, y: 0 } });
  selectNode('a');
  return () => vi.useRealTimers();
});

test('a burst of presses is one gesture, a later press is another', () => {
  nudge(backend, 1, 0);
  vi.advanceTimersByTime(200);
  nudge(backend, 1, 0);
  nudge(backend, 0, 1);
  expect(placeOf('a')).toStrictEqual({ x: 16, y: 8 });
  vi.advanceTimersByTime(1_000);
  nudge(backend, 1, 0);
  undoGesture();
  expect(placeOf('a')).toStrictEqual({ x: 16, y: 8 });
  undoGesture();
  expect([placeOf('a'), undoLabel()]).toStrictEqual([{ x: 0, y: 0 }, 'Add a']);
});

test('a press after undo does not revert what came before', () => {
  nudge(backend, 1, 0);
  undoGesture();
  nudge(backend, 0, 1);
  expect([placeOf('a'), undoLabel()]).toStrictEqual([{ x: 0, y: 8 }, 'Move a']);
  undoGesture();
  expect(placeOf('a')).toStrictEqual({ x: 0, y: 0 });
});
