// The version with which a run continues after a fault, if its calls have sent requests.
import { expect, test } from 'vitest';
import { startMemoryServer } from '../memory/memory-server.ts';
import { putFunction, testOptions } from '../testkit/test-server.ts';
import { follow } from './follow-target.ts';

const dagOf = (ids: string) => ({
  name: 'd',
  nodes: ids
    .split(' ')
    .map((id) => ({ id, function: ['close', 'needy'].includes(id) ? id : 'pay' })),
  edges: [],
});

test.each([
  // Columns: the nodes in the record, the nodes of each later version, the sender, whether the archive is
  // complete, and the outcome.
  ['take', 'take close', 'take', true, 'newest'],
  ['take', 'take close', 'take', false, 'newest'],
  ['take', 'charge', 'take', true, 'earlier'],
  ['take', 'charge', 'take', false, 'retry-does-not-fit'],
  ['take other', 'other', 'take', false, 'newest'],
  // The run had switched to an intermediate version, which its record does not name.
  ['take', 'charge', 'charge', true, 'newest'],
  ['take', 'bill', 'charge', true, 'retry-does-not-fit'],
  ['take', 'charge, bill', 'charge', true, 'retry-does-not-fit'],
  ['take', 'charge, take', 'charge', true, 'retry-does-not-fit'],
  ['take', 'take tip, take', 'tip', true, 'newest'],
  ['take', 'take tip, take tip close, take close', 'tip', true, 'newest'],
  ['take', 'take tip, tip, take', 'tip', true, 'retry-does-not-fit'],
  // The recorded version cannot be used if it would repeat the work of a later version.
  ['a take', 'a charge, b charge', 'a charge', true, 'retry-does-not-fit'],
  ['take', 'charge, charge needy', 'charge', true, 'retry-does-not-fit'],
  ['take', 'take tip, take needy', 'tip', true, 'earlier'],
])('from "%s" to "%s", after %s has sent (%s): %s', async (then, now, sender, isWhole, outcome) => {
  const { catalog } = await startMemoryServer(testOptions());
  for (const name of ['pay', 'close']) await putFunction(catalog, name);
  await putFunction(catalog, 'needy', ['amount']);
  await catalog.putDag(dagOf(then));
  const target = { kind: 'dag', dag: catalog.dags.named('d') };
  const saved = { target, startedAtMs: Infinity, request: { arguments: new Map() } };
  const run = { saved, program: catalog.programOf(target) };
  for (const ids of now.split(', ')) await catalog.putDag(dagOf(ids));
  if (!isWhole) catalog.earlierDefinitionsOf = async () => undefined;
  const followed = await follow(catalog, run, { senders: sender.split(' ') });
  const version = followed.value?.earlier === undefined ? 'newest' : 'earlier';
  expect(followed.failure?.type ?? version).toBe(outcome);
});

test.each([
  ['take tip', 'take', 'newest'],
  ['tip', 'take', 'retry-does-not-fit'],
])('a sub-DAG had "%s" when tip sent, and has "%s": %s', async (between, now, outcome) => {
  const { catalog } = await startMemoryServer(testOptions());
  await putFunction(catalog, 'pay');
  await catalog.putDag(dagOf('take'));
  await catalog.putDag({ name: 'outer', nodes: [{ id: 'sub', dag: 'd' }], edges: [] });
  const target = { kind: 'dag', dag: catalog.dags.named('outer') };
  const saved = { target, startedAtMs: Infinity, request: { arguments: new Map() } };
  const run = { saved, program: catalog.programOf(target) };
  for (const ids of [between, now]) await catalog.putDag(dagOf(ids));
  const followed = await follow(catalog, run, { senders: ['sub/tip'] });
  expect(followed.failure?.type ?? 'newest').toBe(outcome);
});
