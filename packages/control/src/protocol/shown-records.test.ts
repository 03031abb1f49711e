// Records with credentials as they came, which no run writes any more.
import { expect, test } from 'vitest';
import { membersOf } from './run-groups.ts';
import { maskOfArguments, shownEvent, shownRun } from './shown-records.ts';

const request = { headers: { 'stripe-key': 'sk-51c0ffee' }, body: { password: 'swordfish' } };
const args = JSON.stringify({ auth: { request, user: 'ann' } });

test('a record is masked by name, and under any other name', () => {
  const output = [JSON.stringify({ detail: 'Not with swordfish' })];
  const run = shownRun({ program: { kind: 'dag' }, arguments: args, outputField: 'error', output });
  expect(run.arguments).toBe(args.replaceAll(/sk-51c0ffee|swordfish/gu, '[masked]'));
  expect(run.output).toEqual(['{"detail":"Not with [masked]"}']);
});

test('the cause of a group is masked', () => {
  const output = [JSON.stringify({ detail: 'Not with swordfish' })];
  const program = { kind: 'dag', id: 'd', name: 'd' };
  const [member] = membersOf({ id: 'i1', status: 'failed', program, arguments: args, output });
  expect(member.group.cause).toBe('Not with [masked]');
});

test("an event's previews stay JSON, and its names stay", () => {
  const eventWith = (value: string) => ({
    node: 'auth',
    key: 'token=1',
    schedule: { auth: 'w1' },
    arguments: { pwd: `"${value}"`, other: `["${value}"]` },
    waits: [{ question: { token: value } }],
  });
  const shown = shownEvent(eventWith('swordfish'), maskOfArguments(args, true));
  expect(JSON.parse(shown)).toEqual(eventWith('[masked]'));
});
