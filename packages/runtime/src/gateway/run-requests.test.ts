// Which requests a run sends again after its server has died. The records outlive each `RunRequests`.
import type { Failure } from '@stormglass/core';
import { expect, test } from 'vitest';
import { runLimitsOf } from '../limits.ts';
import {
  ENDED_BEFORE_INTENT,
  type FetchService,
  type ResponseKeeper,
  type ResponseRecord,
} from '../ports/fetch-service.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { fetchFailed } from '../protocol/values/outbound.ts';
import { outcomeOfMock } from './mock-responses.ts';
import { RunRequests } from './run-requests.ts';

const settled = () => new Promise((resolve) => setImmediate(resolve));

/** The nodes of one DAG: `first` followed by the list `all`, with `other` in parallel. */
const BEFORE: Record<string, string[]> = { first: ['first'], other: ['other'], all: ['first'] };

function world(refusal?: Failure) {
  const records = new Map<string, ResponseRecord>();
  const refusals: Failure[] = [];
  let tries = 0;
  const keeper = {
    load: async () => [...records.values()],
    save: async (_id, record) => void records.set(record.key, record),
    saveIntent: async (_id, record) => refusal ?? void records.set(record.key, record),
  } satisfies Partial<ResponseKeeper> as unknown as ResponseKeeper;
  /**
   * Plays lines such as `all[0] POST a`, and returns the lines that were sent. A line that ends in `…` gets
   * no response.
   */
  const play = async (...lines: string[]) => {
    const sent: string[] = [];
    const terms = { onMismatch: 'stop', tryNumber: (tries += 1) } as const;
    let line = '';
    const service = {
      digest: ({ method, url }) => `${method} ${url}`,
      send: () => {
        sent.push(line);
        const outcome = line.endsWith('…')
          ? new Promise<never>(() => undefined)
          : outcomeOfMock({}, '');
        return { outcome: Promise.resolve(outcome), abort: () => undefined };
      },
    } satisfies Partial<FetchService> as unknown as FetchService;
    const run = new RunRequests({
      ...{
        space: 'main',
        invocation: 'run',
        trace: false,
        limits: runLimitsOf(undefined),
        service,
        keeper,
      },
      tellOfSave: () => undefined,
      onRefused: (failure) => void refusals.push(failure),
    });
    for (line of lines) {
      const [node = '', method = '', path = ''] = line.split(' ');
      const url = `//pay/${path}`;
      const fetch = {
        method,
        url,
        headers: [],
        isBase64Encoded: false,
        redirect: 'follow' as const,
      };
      const asked = { attempt: 1, node, judge: terms, before: BEFORE[node.replace(/\[.*/u, '')] };
      void run.fetch(asked as unknown as MessageOf<'outbound'>, {
        type: 'fetch',
        fetch,
        timeoutMs: 1,
        ...(method === 'POST' && {
          key: { text: '', hasCallKey: false, inContent: [], call: node },
        }),
      });
      await settled();
    }
    const end = { terms, attempt: `${tries}/1`, hasFailed: false, isDryRun: false };
    const { findings } = await run.judgeEnd(end, 1);
    const marked = [...(findings?.mismatches ?? []), ...(findings?.unaccounted ?? [])];
    return { sent, marked: marked.map(({ node }) => node) };
  };
  return { play, refusals };
}

test('[LEAVE4] only the safe requests that led up to an unknown outcome are sent again', async () => {
  const { play } = world();
  const asked = [
    'other GET o',
    'first GET token',
    'first POST a',
    'first GET list',
    'all[0] GET 0',
    'all[1] GET 1',
  ];
  await play(...asked, 'all[1] POST 1 …');
  expect(await play(...asked)).toEqual({ sent: ['first GET list', 'all[1] GET 1'], marked: [] });
  // The new responses count from then on.
  expect(await play(...asked, 'all[1] POST 1')).toEqual({
    sent: ['all[1] POST 1'],
    marked: ['all[1]'],
  });
});

test("[LEAVE4] an item's answered request keeps the responses of the nodes before it", async () => {
  const { play } = world();
  const asked = ['first GET list', 'all[0] GET 0', 'all[1] GET 1', 'all[0] POST 0'];
  await play(...asked, 'all[1] POST 1 …');
  expect((await play(...asked)).sent).toEqual(['all[1] GET 1']);
});

test('[LEAVE4] a run is marked if another request takes the place of an interrupted one', async () => {
  const [ofTime, ofNext] = [world(), world()];
  await ofTime.play('first GET token', 'first POST at-1 …');
  expect((await ofTime.play('first GET token', 'first POST at-2')).marked).toEqual(['first']);
  await ofNext.play('first GET a', 'first POST a …');
  expect((await ofNext.play('first GET a', 'first GET b', 'first POST b')).marked).toEqual([]);
});

test('[LEAVE4] a request whose intent cannot be saved is not sent', async () => {
  const full = { type: 'storage-full', detail: 'The disk is full.' } as const;
  const { play, refusals } = world(full);
  expect([(await play('first GET a', 'first POST a')).sent, refusals]).toEqual([
    ['first GET a'],
    [full],
  ]);
});

test('[LEAVE4] a request that waits for its intent is withdrawn, and the next try takes its place', async () => {
  const disk = Promise.withResolvers<undefined>();
  let sent = 0;
  const send = () => {
    sent += 1;
    return { outcome: Promise.resolve(fetchFailed('No.')), abort: () => undefined };
  };
  const run = new RunRequests({
    ...{ space: 'main', invocation: 'run', trace: false, limits: runLimitsOf(undefined) },
    service: { digest: () => 'digest', send } as unknown as FetchService,
    keeper: {
      load: async () => [],
      save: async () => undefined,
      saveIntent: () => disk.promise,
    } as unknown as ResponseKeeper,
    tellOfSave: () => undefined,
    onRefused: () => undefined,
  });
  const fetch = {
    method: 'POST',
    url: 'a',
    headers: [],
    isBase64Encoded: false,
    redirect: 'follow' as const,
  };
  const asked = (request: number, attempt: number, ask = {}) =>
    ({ request, attempt, node: 'first', before: [], ask }) as unknown as MessageOf<'outbound'>;
  const post = (request: number, attempt: number) =>
    run.fetch(asked(request, attempt), { type: 'fetch', fetch, timeoutMs: 1 });
  const first = post(1, 1);
  await run.abort(asked(1, 1, { type: 'abort', ifUnsent: true }));
  const retried = post(2, 1);
  disk.resolve(undefined);
  expect([await first, await retried, await post(3, 2), sent]).toMatchObject([
    undefined,
    { isReplayed: false },
    { isReplayed: true },
    1,
  ]);
});

/** A list whose first item has the key `k0`, on a disk whose saves the test ends. */
function slowDisk() {
  const records = new Map<string, ResponseRecord>();
  const sent: string[] = [];
  /** The saves that have begun. A controller on another machine may end them in any order. */
  const saves: (() => void)[] = [];
  const saveIntent = (_id, record) =>
    new Promise((resolve) => saves.push(() => resolve(void records.set(record.key, record))));
  const save = async (_id, record) => void records.set(record.key, record);
  async function endSaves(): Promise<void> {
    for (await settled(); saves.length > 0 && sent.length === 0; await settled()) saves.pop()?.();
  }
  function start(tryNumber: number) {
    const run = new RunRequests({
      ...{ space: 'main', invocation: 'run', trace: false, limits: runLimitsOf(undefined) },
      service: {
        digest: ({ body }) => body,
        send: (_origin, { method, body }) => ({
          outcome:
            method === 'GET'
              ? Promise.resolve(outcomeOfMock({}, ''))
              : new Promise(() => sent.push(body)),
        }),
      },
      keeper: { load: async () => [...records.values()], save, saveIntent },
      timers: { after: (_ms, onDue) => (setImmediate(onDue), () => undefined) },
      tellOfSave: () => undefined,
      tellKeptBack: () => undefined,
    });
    const asked = (attempt: number, ask = {}) => ({
      ...{ request: attempt, attempt, node: 'all[0]', before: [], ask },
      judge: { onMismatch: 'stop', tryNumber },
    });
    const bill = (attempt: number, body: string) =>
      run.fetch(asked(attempt), {
        type: 'fetch',
        fetch: { method: 'POST', url: '//pay/bills', headers: [], body },
        key: { text: 'k0', hasCallKey: true, inContent: [], call: 'all[0]' },
      });
    const lookUp = () =>
      run.fetch(asked(1), {
        type: 'fetch',
        fetch: { method: 'GET', url: '//pay', headers: [], body: 'lookup' },
      });
    return {
      run,
      bill,
      lookUp,
      timeOut: () => run.abort(asked(1, { type: 'abort', ifUnsent: true })),
    };
  }
  /** Withdraws the bill for Ann. Its intent is saved, and its withdrawal is being saved. */
  async function withdrawAnn(first): Promise<void> {
    void first.bill(1, 'ann');
    await settled();
    await first.timeOut();
    saves.pop()?.();
    await settled();
  }
  return { sent, saves, endSaves, start, withdrawAnn };
}

test('[LEAVE4] a withdrawn request stays unsent after a crash, once another request has taken its key', async () => {
  const { sent, saves, endSaves, start, withdrawAnn } = slowDisk();
  const first = start(1);
  await withdrawAnn(first);
  void first.bill(2, 'cy');
  await endSaves();
  expect(sent.splice(0)).toEqual(['cy']);
  // The server dies, and the list has its first order again.
  saves.length = 0;
  const again = start(2).bill(1, 'ann');
  await endSaves();
  expect(sent).toEqual([]);
  expect(await again).toMatchObject({ notSent: 'held' });
});

test.each([
  ['leaves if its run succeeds meanwhile', false, ['cy']],
  ['does not leave if its run fails meanwhile', true, []],
])('[LEAVE4] a request that waits for a withdrawal %s', async (_, hasFailed, expected) => {
  const { sent, endSaves, start, withdrawAnn } = slowDisk();
  const first = start(1);
  await withdrawAnn(first);
  void first.bill(2, 'cy');
  await settled();
  first.run.end({ isCutShort: false, judged: { hasFailed } });
  await endSaves();
  expect(sent).toEqual(expected);
});

test('[LEAVE4] a withdrawal is no answer, so the lookup before it is sent again after a crash', async () => {
  const { endSaves, start, withdrawAnn } = slowDisk();
  const first = start(1);
  await first.lookUp();
  await withdrawAnn(first);
  await endSaves();
  const again = start(2).lookUp();
  await endSaves();
  expect(await again).toMatchObject({ isReplayed: false });
});

test.each([
  ['leaves after a success', {}, 1],
  ['does not leave after a failure that may be retried', { wantsSent: true }, 0],
])('a request whose run ends before any controller saves its intent %s', async (_, end, count) => {
  const saving = Promise.withResolvers();
  let sent = 0;
  const send = () => ({ outcome: Promise.resolve(fetchFailed(`No. ${(sent += 1)}`)) });
  const run = new RunRequests({
    ...{ space: 'main', invocation: 'run', trace: false, limits: runLimitsOf(undefined) },
    service: { digest: () => 'digest', send },
    keeper: { load: async () => [], save: async () => undefined, saveIntent: () => saving.promise },
    tellOfSave: () => undefined,
    onRefused: () => undefined,
  });
  const fetch = { method: 'POST', url: 'a', headers: [], redirect: 'follow' };
  const asked = { request: 1, attempt: 1, node: 'first', before: [] };
  const answered = run.fetch(asked, { type: 'fetch', fetch, timeoutMs: 1 });
  await settled();
  run.end({ isCutShort: false, ...end });
  saving.resolve(ENDED_BEFORE_INTENT);
  await answered;
  expect(sent).toBe(count);
});
