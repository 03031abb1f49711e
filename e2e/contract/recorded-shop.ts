/**
 * The checks of format 16, whose recording is a small shop. The token `ci` has deployed it twice, as the
 * exclusive project `shop`. The token `support` has cancelled, resumed and held its runs. The folder's server
 * was restarted once, which has purged what it had forgotten.
 *
 * Its functions find the bank's host in the key `bank`. At the kill, no host was allowed, and all work that
 * needs the bank was on hold. The key `notes` has what the shop had issued, and the bank's ledger.
 */
import { expect, test } from '@playwright/test';
import * as sdk from '@stormglass/client';
import { ApiSteps } from '../../tools/bench/harness/api-steps.ts';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { Barrier } from '../../tools/bench/harness/barrier.ts';
import { type LedgerEntry, MockBank } from '../drivers/mock-bank.ts';

const OWNER = 'the-owner-of-the-recorded-shop';
export const SHOP_SETTINGS = { STORMGLASS_TOKEN: OWNER };

type Order = 'moved' | 'resumed' | 'cancelled' | 'waiting' | 'behind' | 'shielded';

interface Notes {
  readonly runs: Record<Order | 'payout' | 'recalled' | 'givenUp' | 'tried' | 'forged', string>;
  /** The secret of `support`, and the value of the cookie that it has received. */
  readonly token: string;
  readonly cookie: string;
  readonly cartExpiresAt: string;
  readonly ledger: readonly LedgerEntry[];
}

const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

/** The owner's requests. */
function ownerOf({ url, http }: ApiDriver) {
  const headers = bearer(OWNER);
  const send = (method: sdk.Method, path: string, body?: object, more?: Record<string, string>) =>
    http.send(method, `/api/v1/${path}`, body, { ...headers, ...more });
  /** The body of a request that has to succeed. */
  const ask = async (...request: Parameters<typeof send>) => {
    const { status, body } = await send(...request);
    expect(status, `${request[1]}: ${JSON.stringify(body)}`).toBeLessThan(300);
    return body;
  };
  const api = new ApiSteps(sdk.createClient({ url, token: OWNER }));
  const barrier = new Barrier((path) => http.send('GET', path, undefined, headers));
  return {
    ...{ url, http, api, send, ask },
    settled: (...ids: string[]) => barrier.settled(ids),
    approve: (id: string, node: string) =>
      ask('POST', `invocations/${id}/resume`, { node, value: { ok: true } }),
    /** The outcome of the handler of a run that has been cancelled. */
    handlerOf: async (id: string) => {
      const { status, handledBy } = await api.awaitInvocation(id);
      expect(status).toBe('cancelled');
      return api.awaitInvocation(handledBy!);
    },
  };
}

type Shop = ReturnType<typeof ownerOf> & Notes & { readonly bank: MockBank };

const bodiesOf = (entries: readonly LedgerEntry[]) => entries.map(({ body }) => body);

async function hasTokensAndProject({ url, http, send, ask, runs, token, cookie }: Shop) {
  for (const headers of [bearer(token), { cookie: `stormglass-${new URL(url).port}=${cookie}` }]) {
    const { body } = await http.send('GET', '/api/v1/me', undefined, headers);
    expect(body).toMatchObject({ name: 'support', tokenRole: 'operate' });
  }
  expect(await ask('GET', 'functions/ship/versions')).toMatchObject({
    versions: [{ actor: 'ci' }, { actor: 'ci' }],
  });
  expect(await ask('GET', `invocations/${runs.cancelled}`)).toMatchObject({
    actions: [{ action: 'cancel', actor: 'support' }],
  });
  const functions = [{ name: 'ship', source: 'export default () => 1' }];
  const blog = { stormglass: 1, deploy: true, onConflict: 'replace', project: 'blog', functions };
  expect((await send('POST', 'bundles', blog)).body.type).toBe('names-taken');
}

// `score` is not called, so the test needs no Python.
async function hasDefinitions({ url, api, ask, bank }: Shop) {
  const { blobs, keepWarm } = await sdk.unwrap(sdk.getFunction(api.client, 'score'));
  const blob = await fetch(`${url}/api/v1/blobs/${blobs?.['model.bin']?.sha256}`, {
    headers: bearer(OWNER),
  });
  expect([keepWarm, ...(await blob.bytes())]).toEqual([1, 0, 255, 1, 254, 2, 253]);
  expect((await ask('GET', 'dags/order'))['layout']).toHaveProperty('!no-line charge reserve');
  // Without its `streamFetch`, the function would wait for the end of the body.
  expect((await api.invokeFunction('statement')).result).toBe(`${bank.ledger.length} entries\n`);
}

// Zoe has been forgotten. The answers of the reports have overfilled the budget of their space. The webhook
// has answered a forged delivery with 401.
async function knowsRepeatedRequests({ api, send, ask, runs }: Shop) {
  const repeat = (path: string, key: string, body: object) =>
    send('POST', `${path}/invocations`, body, { 'idempotency-key': key });
  const signUp = (name: string) => repeat('functions/signUp', name, { arguments: { name } });
  expect(await signUp('zoe')).toMatchObject({ status: 410, body: { type: 'forgotten' } });
  expect(await api.findKey('user:zoe')).toBeUndefined();
  const ann = await signUp('ann');
  expect([ann.body['result'], ann.headers.get('idempotent-replayed')]).toEqual([
    'Welcome, ann.',
    'true',
  ]);
  const report = await repeat('spaces/archive/functions/report', 'report-0', {});
  expect(report.body.type).toBe('answer-not-kept');

  const { url } = await ask('GET', 'triggers/paid');
  const deliver = async (signature: string): Promise<string> => {
    const headers = { 'content-type': 'application/json', 'x-signature': signature };
    const answer = await fetch(String(url), {
      method: 'POST',
      headers,
      body: '{"id":"delivery-1"}',
    });
    return (await answer.json()).invocation;
  };
  const delivery = await deliver('true');
  expect(delivery).not.toBe(runs.forged);
  await api.awaitInvocation(delivery);
  expect(await deliver('true')).toBe(delivery);
  expect((await api.key('deliveries')).value).toBe(1);
}

// Each cart has had a second update with `keepTtl`. Bob's was deleted, and Ann's had an hour to live.
async function remindsOfCarts({ api, ask, bank, cartExpiresAt }: Shop) {
  expect((await api.key('cart:cleo')).expiresAt).toBe(cartExpiresAt);
  await ask('DELETE', 'holds/functions/remind');
  const before = ['tea', 'mug'];
  expect(new Set(bodiesOf(await bank.untilBooked('/reminders', 2)))).toEqual(
    new Set([
      { key: 'cart:ann', cause: 'expiry', before },
      { key: 'cart:bob', cause: 'delete', before },
    ]),
  );
}

// Two runs of `bill` have failed, and nobody has been told. One was cancelled. For the other, a dry run of
// the fixed function has sent the invoice.
async function fixesFailures({ send, ask, bank, runs }: Shop) {
  await ask('DELETE', 'holds/functions/page');
  expect(bodiesOf(await bank.untilBooked('/pages', 1))).toEqual([
    { count: 2, message: 'No address.' },
  ]);
  const retry = (invocation: string) =>
    send('POST', 'dags/bill/invocations', { rerun: { invocation } });
  expect((await ask('GET', `invocations/${runs.givenUp}`)).status).toBe('cancelled');
  expect((await retry(runs.givenUp)).body.type).toBe('already-handled');
  expect(await ask('GET', `invocations/${runs.tried}/effects`)).toMatchObject({
    requests: [{ node: 'invoice', count: 1, byDryRuns: 1 }],
  });
  expect((await retry(runs.tried)).status).toBe(200);
  expect(bodiesOf(bank.entriesOf('/invoices'))).toEqual(['tried']);
}

// Both runs have paid two sellers, each in a sub-DAG of a list. The second seller has yet to confirm.
async function finishesPayouts({ api, ask, approve, handlerOf, bank, runs }: Shop) {
  await ask('DELETE', `invocations/${runs.recalled}`);
  expect(await handlerOf(runs.recalled)).toMatchObject({ result: ['max', 'nia'] });
  const source = 'export default (paid) => paid.map(({ question }) => question.id).join()';
  await api.putFunction('receipts', source);
  expect(await ask('POST', 'invocations/move', { dag: 'payout' })).toEqual({
    moved: [runs.payout],
    unfit: [],
  });
  await approve(runs.payout, 'pay[1]/confirm');
  expect(await api.awaitInvocation(runs.payout)).toMatchObject({ result: 'kim,lee' });
  expect(bank.entriesOf('/transfers')).toHaveLength(4);
}

// An order reserves, charges under a shield, and waits for an approval. A customer has one at a time. The
// second deploy has renamed the wait `review`, and ships by parcel.
// - `moved` has been moved to that version. `resumed` was approved during the hold. `waiting` still waits.
// - `cancelled` has left its slot to its handler, which is on hold. `behind` waits for that slot.
// - `shielded` was cancelled while the bank had booked its charge, and had not answered.
async function finishesOrders({ api, ask, approve, handlerOf, settled, bank, runs }: Shop) {
  const ordersWith = async (status: string) =>
    (await api.invokeFunction('ordersWith', { status })).result;
  expect(await ordersWith('open')).toEqual([
    'cancelled',
    'moved',
    'resumed',
    'shielded',
    'waiting',
  ]);
  const functions = [{ name: 'ship', source: 'export default (order) => 1' }];
  const next = { stormglass: 1, deploy: true, onConflict: 'replace', project: 'shop', functions };
  expect(await ask('POST', 'bundles?dryRun=true', next)).toMatchObject({
    waitingRuns: [{ name: 'dags/order', suspended: 3 }],
  });
  await approve(runs.moved, 'review');
  expect(await ask('GET', `invocations/${runs.moved}`)).toMatchObject({
    ...{ status: 'suspended', onHold: true },
    moves: [{ dagVersion: 1, actor: 'ci' }],
  });

  await ask('DELETE', 'holds/dags/order');
  expect(await api.awaitInvocation(runs.moved)).toMatchObject({ result: 'by parcel' });
  expect(await api.awaitInvocation(runs.resumed)).toMatchObject({ result: 'by letter' });
  await settled(runs.resumed, runs.shielded);
  expect((await ask('GET', `invocations/${runs.resumed}/waits`))['ended']).toContainEqual(
    expect.objectContaining({ node: 'review', actor: 'support' }),
  );
  await ask('DELETE', `invocations/${runs.waiting}`);
  expect(await ask('GET', `invocations/${runs.behind}`)).toMatchObject({ heldBy: { limit: 0 } });

  await ask('DELETE', 'holds/functions/giveBack');
  for (const id of [runs.cancelled, runs.waiting, runs.shielded])
    expect(await handlerOf(id)).toMatchObject({ status: 'succeeded' });
  await approve(runs.behind, 'review');
  expect(await api.awaitInvocation(runs.behind)).toMatchObject({ result: 'by letter' });

  const refunded = bank.entriesOf('/refunds').map(({ body }) => bank.ledger[Number(body)]?.body);
  expect(refunded.map(String).toSorted()).toEqual(['cancelled', 'shielded', 'waiting']);
  expect(bank.entriesOf('/charges')).toHaveLength(6);
  expect(await ordersWith('refunded')).toEqual(['cancelled', 'shielded', 'waiting']);
  expect(await ordersWith('shipped')).toEqual(['behind', 'moved', 'resumed']);
  expect((await api.key('stock')).value).toBe(7);
}

export async function shopContinues(driver: ApiDriver): Promise<void> {
  const owner = ownerOf(driver);
  const notes = (await owner.api.key('notes')).value as Notes;
  using bank = await MockBank.start(notes.ledger);
  await owner.api.putKey('bank', bank.host);
  await owner.ask('PUT', 'outbound-hosts', { hosts: [bank.host] });
  for (const check of [
    hasTokensAndProject,
    hasDefinitions,
    knowsRepeatedRequests,
    remindsOfCarts,
    fixesFailures,
    finishesPayouts,
    finishesOrders,
  ])
    await test.step(check.name, () => check({ ...owner, ...notes, bank }));
  expect(bank.repeats).toMatchObject([
    { path: '/invoices', body: 'tried' },
    { path: '/charges', body: 'shielded' },
  ]);
}
