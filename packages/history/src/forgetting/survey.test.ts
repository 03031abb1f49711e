import { logEntry } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { BlockStore } from '../store/block-store.ts';
import { OpenBlock } from '../store/block.ts';
import { Database } from '../store/database.ts';
import { addPastValues } from '../store/past-values.ts';
import { survey } from './survey.ts';

test('a count is found by a replaced value that no preview has, also in a deleted index', () => {
  const store = new BlockStore(new Database(':memory:', 2 ** 24));
  const block = new OpenBlock(1);
  const count = {
    kind: 'keys.queried',
    attempt: 1,
    node: 'n',
    count: 0,
    keys: [],
    durationUs: 1,
  } as const;
  const index = { index: 'by-mail', indexed: { prefix: 'user:', fields: ['mail'] } };
  for (const [at, mail] of ['ann', 'bob'].entries()) {
    const event = { ...count, ...index, worker: 'w1', invocation: mail, where: { mail } };
    block.addEvent(at + 1, logEntry(at, event));
  }
  store.append(block.close({ epochMs: 0, closedMs: 1, driftMs: 0, lastOrdinal: 0 }));
  const past = ['ann', 'bob'].map((mail) => {
    const key = `user:${mail}`;
    return { key, etag: 'e', text: JSON.stringify({ key, siblings: [{ value: { mail } }] }) };
  });
  addPastValues(store.database, past);
  const steps = survey(store, {
    keys: ['user:ann'],
    prefixes: [],
    runs: [],
    rows: [],
    deletedAtMs: 2,
  });
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  expect(step.value.touchers).toEqual(['ann']);
});
