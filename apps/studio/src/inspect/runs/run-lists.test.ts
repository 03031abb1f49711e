import { expect, test } from 'vitest';
import { failureTimesOf, hasCurrentFacts, isOpen, whyLeftOut, withGroups } from './to-do-rows.ts';
import { committedText, fieldsOf, sentText, sharedCauseOf } from './to-do-texts.ts';
import { totalText } from './total-text.ts';
import { Worklist } from './worklist.ts';

test.each([
  [undefined, 'The newest 50 runs'],
  [{ runs: 0, exact: true }, '50 runs'],
  [{ runs: 86, exact: true }, 'The newest 50 of 136 runs'],
  [{ runs: 0, exact: false }, 'At least 50 runs'],
  [{ runs: 12_000, exact: false }, 'The newest 50 of at least 12,050 runs'],
])('a total says whether it is only a lower bound: %j', (older, text) => {
  expect(totalText(50, older)).toBe(text);
});

const FAILED = { id: 'g', status: 'failed', dag: 'd', node: 'pay', cause: 'No', runs: 1 };
const POST = { node: 'pay', method: 'POST', isSafe: false, count: 3, mayRepeat: true };
const effectsWith = (requests: object[], unknown = {}) => ({
  ...{ runs: [{}], committed: [], dropped: [], requests, unknown },
  omitted: { committed: 0, requests: 0 },
});

/** A list over a server that has `runs` in the group, and notes every change that is asked of it. */
function listOf(group: object, runs: { invocation: string }[], answerOf: (path: string) => object) {
  const sent: object[] = [];
  const request = async (method: string, path: string, { body, idempotencyKey }) => {
    if (method !== 'GET') sent.push({ path: path.slice('/api/v1/'.length), body, idempotencyKey });
    if (path.includes('/groups/')) return { ok: true, value: { invocations: [...runs] } };
    const run = runs.find(({ invocation }) => path.endsWith(`/${invocation}`));
    const value = run ?? answerOf(path);
    return 'detail' in value ? { ok: false, problem: value } : { ok: true, value };
  };
  const list = new Worklist({ request }, group);
  return { list, sent, rows: () => list.state.getState().rows };
}

test('a retry of many takes the chosen runs once, and none that might pay twice', async () => {
  const runs = ['safe', 'risky', 'untraced', 'unread', 'handled', 'half', 'taken'].map(
    (invocation) => ({
      ...{ invocation, dag: 'd' },
      ...(invocation === 'handled' && { handledBy: 'h' }),
      ...(invocation === 'half' && { error: { hasCommitted: true } }),
      ...(invocation === 'taken' && { retriedBy: 'r' }),
    }),
  );
  const { list, sent, rows } = listOf(FAILED, runs, (path) => {
    if (path.includes('unread')) return { detail: 'The server cannot be reached.' };
    if (path.includes('untraced')) return effectsWith([], { requests: 'It is untraced.' });
    if (!path.endsWith('/effects')) return { invocation: 'retry' };
    return effectsWith([{ ...POST, idempotencyKey: path.includes('risky') ? 'none' : 'constant' }]);
  });
  await list.load();
  runs.push({ invocation: 'later', dag: 'd' });
  await list.load();
  const chosen = rows().filter(({ isChosen }) => isChosen);
  await Promise.all([
    list.perform({ type: 'retry' }, chosen),
    list.perform({ type: 'retry' }, chosen),
  ]);
  expect(sent).toMatchObject([
    { body: { rerun: { invocation: 'safe' } }, idempotencyKey: 'retry-safe' },
  ]);
  expect(rows().map((row) => row.outcome?.type ?? whyLeftOut(row, { type: 'retry' }))).toEqual([
    'retried',
    'A retry may do it twice: pay sent a POST without an idempotency key.',
    'It is not known what it sent. It is untraced.',
    'The server cannot be reached.',
    'Its failure handler undid its work.',
    'It called cloud.commit().',
    'late',
    undefined,
  ]);

  runs.splice(0, 2);
  await list.load();
  expect(rows().map(isOpen)).toEqual([false, false, true, true, true, true, false, true]);
});

test('each wait gets the value of its own answer, and a late answer is not called given', async () => {
  const waits = ['all[0]/ok', 'all[1]/ok', 'other'].map((node) => ({ node, prompt: 'Go?' }));
  const group = { id: 'g', status: 'suspended', node: 'all/ok', cause: 'Go?' };
  const runs = ['a', 'b'].map((invocation) => ({ invocation, waits }));
  const { list, sent, rows } = listOf(group, runs, (path) => {
    if (path.endsWith('b/resume')) return { type: 'already-resumed', detail: '' };
    return { open: waits.map(({ node }) => ({ node, answers: [{ label: 'No', value: node }] })) };
  });
  await list.load();
  await list.perform({ type: 'answer', label: 'Yes' }, rows());
  expect(sent).toEqual([]);
  await list.perform({ type: 'answer', label: 'No' }, rows().slice(1, 3));
  expect(sent.map(({ body }) => body)).toEqual(
    ['all[1]/ok', 'all[0]/ok'].map((node) => ({ node, value: node })),
  );
  expect(rows().map(({ outcome }) => outcome?.type)).toEqual([
    undefined,
    'answered',
    'late',
    undefined,
  ]);
});

test('an answered row follows its run through another wait to its failure', async () => {
  const waits = [{ node: 'ok', prompt: 'Go?' }];
  const run = { invocation: 'a', waits, status: 'suspended' };
  const group = { id: 'g', status: 'suspended', node: 'ok', cause: 'Go?' };
  const { list, rows } = listOf(group, [run], () => ({
    open: [{ node: 'ok', answers: [{ label: 'Yes' }] }],
  }));
  await list.load();
  expect(rows().map(hasCurrentFacts)).toEqual([true]);
  await list.perform({ type: 'answer', label: 'Yes' }, rows());
  for (const status of ['running', 'suspended', 'failed']) {
    run.status = status;
    await list.follow();
    expect(rows()).toMatchObject([{ outcome: { type: 'answered', status } }]);
  }
  expect(rows().map(hasCurrentFacts)).toEqual([false]);
});

test('the times of failures are the ends of all runs, and a settled group chooses its next run', async () => {
  const startedAt = new Date(1_000).toISOString();
  const runs = [77_000, 5].map((durationMs) => ({
    invocation: `${durationMs}`,
    startedAt,
    durationMs,
  }));
  const { list, rows } = listOf(FAILED, runs, () => ({}));
  await list.load();
  expect(failureTimesOf({ ...FAILED, runs: 2 }, rows())).toEqual([1_005, 78_000]);
  expect(failureTimesOf({ ...FAILED, runs: 3 }, rows())).toBeUndefined();
  runs.splice(0, 2, { invocation: 'next', startedAt, durationMs: 9 });
  await list.load();
  expect(failureTimesOf(FAILED, rows())).toEqual([1_009, 1_009]);
  expect(rows().filter(isOpen)).toMatchObject([{ key: 'next', isChosen: true }]);
});

test.each([
  [['Got 503 for o-1', 'Got 503 for o-2'], { cause: 'Got 503 for …' }],
  [['Got 503 for o-1', 'Got 500 for o-2'], { cause: 'Got … for …', example: 'Got 503 for o-1' }],
  [[], { cause: 'Got … for …' }],
])('a cause has the words that its errors share, or else an example: %j', (messages, shown) => {
  const runs = messages.map((message) => ({
    error: { type: 'function-failed', error: { message } },
  }));
  expect(sharedCauseOf({ ...FAILED, cause: 'Got … for …' }, runs)).toEqual(shown);
});

test('groups keep their places, and only one that is known to be gone counts as settled', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((id) => ({ ...FAILED, id }));
  expect(withGroups([a, b], { groups: [c, b], omitted: 0 })).toEqual([{ ...a, runs: 0 }, b, c]);
  expect(withGroups([a], { groups: [b], omitted: 1 })).toEqual([a, b]);
});

test('a row shows the question or else the input, and never calls unknown effects nothing', () => {
  const run = { dag: 'd', arguments: { take: { order: { id: 'o-1', seats: ['a1', 'a2'] } } } };
  expect(Object.fromEntries(fieldsOf(run))).toEqual({ id: 'o-1', seats: 'a1, a2' });
  const question = Array.from({ length: 24 }, () => 'seat');
  expect(Object.fromEntries(fieldsOf(run, { question }))).toEqual({ question: '24 items' });
  expect(fieldsOf(run, { question: { items: question } }).get('items')).toBe('24');
  const unknown = effectsWith([], { writes: 'Untraced.', requests: 'Untraced.' });
  expect([committedText(unknown), sentText(unknown)]).toEqual(['unknown', 'unknown']);
  expect([committedText(effectsWith([])), sentText(effectsWith([]))]).toEqual([
    'nothing',
    'nothing',
  ]);
});

test('a key that a run has created and deleted again does not count as a write', () => {
  const textOf = (...committed: object[]) => committedText({ ...effectsWith([]), committed });
  const released = { before: null, after: null };
  expect(textOf(released)).toBe('nothing');
  // A deletion, a new key, and a deletion of a value that the history does not know.
  expect(
    textOf(released, { before: '1', after: null }, { before: null, after: '1' }, { after: null }),
  ).toBe('3 writes');
});

test('further requests cannot be read as further idempotency keys', () => {
  const post = { ...POST, count: 1, idempotencyKey: 'constant' };
  expect(sentText(effectsWith([post, post, post]))).toBe(
    'POST, once, with one idempotency key, and 2 other requests',
  );
});
