/**
 * The checks of one small service that depends on each default. 1.4.0 has deployed it twice: the names that
 * end in `-safe` have the edition 2027, and those in `-plain` have none. Format 20 has it as `-new`.
 *
 * Each side has a run of `later` that waits, and a run of `queue` that was accepted while `count` was on
 * hold. Both then count, and answer 401.
 */
import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { pythonForTests } from '../../tools/test/python.mjs';
import type { ApiDriver } from '../drivers/api-driver.ts';
import { findRuns, read } from './history-requests.ts';

const [lacksPython] = pythonForTests().withoutPython;

function serviceOf(api: ApiDriver, side: string) {
  const send = async (method: 'POST' | 'DELETE', path: string, body?: object) =>
    (await api.http.send(method, `/api/v1/${path}`, body)).body;
  const post = async (name: string, body: object | Buffer, headers = {}) =>
    fetch((await read(api, `triggers/${name}-${side}`)).url, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: Buffer.isBuffer(body) ? new Uint8Array(body) : JSON.stringify(body),
    });
  const valueOf = async (key: string) => (await api.findKey(`${key}-${side}`))?.value;
  const invoke = (name: string, args: object) =>
    send('POST', `functions/${name}-${side}/invocations`, { arguments: args });
  return { send, post, valueOf, invoke };
}

/** Lets the two unfinished runs end. Returns the status and the count of the queued one. */
async function endRuns(api: ApiDriver, side: string) {
  const { send, valueOf } = serviceOf(api, side);
  await send('DELETE', `holds/functions/count-${side}`);
  const [waiting = ''] = await findRuns(api, { dag: `later-${side}` });
  await send('POST', `invocations/${waiting}/resume`, { node: 'ask' });
  await expect.poll(() => valueOf('waited')).toBe(1);
  const [queued = ''] = await findRuns(api, { trigger: `queue-${side}` });
  return [(await api.awaitInvocation(queued)).status, await valueOf('queued')];
}

/** Checks what all sides have in common, and returns what may differ. */
async function behaviorOf(api: ApiDriver, side: string) {
  const { post, valueOf, invoke } = serviceOf(api, side);
  const latin = { 'content-type': 'text/plain; charset=iso-8859-1' };
  const forged = { ...latin, 'x-forwarded-host': 'other.example' };
  expect(await (await post('echo', Buffer.from('Käse', 'latin1'), forged)).json()).toEqual([
    expect.not.stringContaining('other.example'),
    'Käse',
  ]);
  await api.http.send('PUT', `/api/v1/keys/lease-${side}`, { value: 1, ttlMs: 600_000 });
  const { expiresAt } = await api.key(`lease-${side}`);
  expect((await invoke('renew', { key: `lease-${side}` }))['result']).toBe(expiresAt);
  if (!lacksPython) {
    expect((await invoke('third', {})).detail).toContain('lose digits');
    const { result } = await invoke('year', { day: '2027-01-31' });
    expect(result).toBe(side === 'plain' ? 'str' : 'date');
  }
  const counted = async (status: number) => [
    (await post('count', { key: `${status}-${side}`, status })).status,
    await valueOf(String(status)),
  ];
  return {
    refusal: await counted(401),
    error: await counted(502),
    pageAndPrice: await (await post('list', { page: 3, price: 1 })).json(),
    failure: (await read(api, `triggers/hear-${side}`)).failure.status,
  };
}

const SAFE = { refusal: [401, undefined], error: [502, undefined], pageAndPrice: [1, 900] };
const PLAIN = { refusal: [401, 1], error: [502, 1], pageAndPrice: [3, 900], failure: 'failed' };

async function expectBothSides(api: ApiDriver): Promise<void> {
  expect(await behaviorOf(api, 'plain')).toEqual(PLAIN);
  expect(await behaviorOf(api, 'safe')).toEqual(SAFE);
}

const RECORDED_BUNDLE = JSON.parse(
  readFileSync(new URL('recorded-data/bundle-1.json', import.meta.url), 'utf8'),
);

export async function keepsItsDefaults(api: ApiDriver): Promise<void> {
  expect(await endRuns(api, 'plain')).toEqual(['succeeded', 1]);
  expect(await endRuns(api, 'safe')).toEqual(['succeeded', undefined]);
  await expectBothSides(api);
  if (lacksPython) return;
  const deploy = { deploy: true, onConflict: 'replace', takeOver: true };
  for (const bundle of [await read(api, 'bundle'), RECORDED_BUNDLE]) {
    const path = '/api/v1/bundles?dryRun=true';
    const { body } = await api.http.send('POST', path, { ...bundle, ...deploy });
    expect(body).toMatchObject({ created: [], updated: [] });
  }
}

export async function bundleKeepsItsDefaults(api: ApiDriver): Promise<void> {
  const functions = RECORDED_BUNDLE.functions.filter(
    ({ language }: { language: string }) => !lacksPython || language !== 'python',
  );
  const body = { ...RECORDED_BUNDLE, functions, enableTriggers: true };
  expect((await api.http.send('POST', '/api/v1/bundles', body)).status).toBe(200);
  await expectBothSides(api);
}

export async function hasSafeDefaults(api: ApiDriver): Promise<void> {
  expect(await endRuns(api, 'new')).toEqual(['failed', undefined]);
  expect(await behaviorOf(api, 'new')).toEqual({ ...SAFE, refusal: [500, undefined] });
  await expectStoredAnswer(api);
  // Only a function from before this format is given `lww` because it flushes.
  expect((await serviceOf(api, 'new').invoke('flush', {})).type).toBe('not-serializable');
}

/** The recorded server has answered this request, and has stored the answer encrypted. */
async function expectStoredAnswer(api: ApiDriver): Promise<void> {
  const response = await fetch(`${api.url}/api/v1/functions/sign-in-new/invocations`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': 'first' },
    body: JSON.stringify({ arguments: { password: 'made-up-9' } }),
  });
  expect(await response.json()).toMatchObject({ result: { token: 'for-made-up-9' } });
  expect(await serviceOf(api, 'new').valueOf('sign-ins')).toBe(1);
}
