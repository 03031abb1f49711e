import { expect, test } from 'vitest';
import { fromDagBody, toDagBody } from '../document.ts';
import { parseStored, printStored } from '../stored-document.ts';
import { currentDocument, perform, startHistory } from '../undo-history.ts';
import { setNote } from './set-note.ts';

const place = { x: 8, y: 16 };
const nodes = [{ id: 'a', function: 'f' }];
const note = { type: 'set-note', id: 1, text: '<b>two</b>\n#2 lines', ...place } as const;
const plain = fromDagBody({ nodes, layout: { a: place } });

test('a note is an entry of the layout, and an empty text deletes it', () => {
  const body = toDagBody(setNote(plain, note));
  expect(body.layout).toEqual({ a: place, '#1 <b>two</b>\n#2 lines': place });
  expect(toDagBody(setNote(fromDagBody(body), { ...note, text: '' }))).toEqual(toDagBody(plain));
  expect(setNote(plain, { ...note, text: '' })).toBe(plain);
});

test('notes that were written by hand with the same number both stay', () => {
  const { notes } = fromDagBody({ nodes, layout: { '#1 one': place, '#1 two': place } });
  expect(notes).toMatchObject([
    { id: 1, text: 'one' },
    { id: 2, text: 'two' },
  ]);
});

test('a note in a draft survives a reload', () => {
  const history = perform(startHistory(plain), { label: 'Add a note', commands: [note] });
  const stored = parseStored(printStored({ history, saved: undefined }));
  expect(currentDocument(stored!.history).notes).toMatchObject([{ text: note.text }]);
});

test('a frame has its far corner in the layout, and is a note without it', () => {
  const frame = { id: 1, text: 'Ship', ...place, corner: { x: 480, y: 320 } };
  const body = toDagBody(setNote(plain, { ...frame, type: 'set-note' }));
  expect(body.layout).toEqual({ a: place, '#1 Ship': place, '#1:corner': frame.corner });
  expect(fromDagBody(body).notes).toEqual([frame]);
  const upsideDown = { '#1 Ship': place, '#1:corner': { x: 0, y: 0 }, '#2:corner': place };
  expect(fromDagBody({ nodes, layout: upsideDown }).notes).toEqual([
    { id: 1, text: 'Ship', ...place },
  ]);
});
