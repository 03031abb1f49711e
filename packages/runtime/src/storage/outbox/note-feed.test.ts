// The depth of a change note when the reader scans the store while the note is also in memory.
import { expect, test } from 'vitest';
import { changeNoteKeyOf } from '../records/store-key.ts';
import { NoteFeed } from './note-feed.ts';

const key = changeNoteKeyOf('t', 'k');
const IN_STORE = { term: 1, position: 0, after: '' };
const IN_MEMORY = { term: 1, position: 0 };

function makeFeed() {
  let stored;
  let onReply;
  const feed = new NoteFeed({
    term: 1,
    transport: { send: (_to, reply) => onReply(reply) },
    store: { scan: async () => [{ key, bytes: stored }] },
    codec: { decode: (note) => note },
    work: { whenEnded: (then) => then() },
  });
  return {
    change: (depth: number) => {
      stored = { kind: 'change', id: `n${depth}`, trigger: 't', key: 'k', depth };
      feed.add([{ key, note: stored, bytes: new Uint8Array(1) }]);
    },
    depthsAt: (cursor) =>
      new Promise((resolve) => {
        onReply = ({ notes }) => resolve(notes.map(({ depth }) => depth));
        feed.onAsk({ from: 'reader', request: 1, cursor });
      }),
  };
}

test('a note that was read from the store does not pass its depth on to the next note', async () => {
  const { change, depthsAt } = makeFeed();
  change(7);
  expect(await depthsAt(IN_STORE)).toEqual([7]);
  change(8);
  expect(await depthsAt(IN_MEMORY)).toEqual([8]);
});

test('a note that stands for a change from outside has its depth, however it is read', async () => {
  const { change, depthsAt } = makeFeed();
  change(1);
  change(17);
  expect([await depthsAt(IN_STORE), await depthsAt(IN_MEMORY)]).toEqual([[1], [1]]);
});
