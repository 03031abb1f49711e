// A shielded run that fails while its cancellation waits.
import { expect, test } from 'vitest';
import { startBusyShop } from '../../testkit/test-shop.ts';

/** Resolves when the cancellation waits. `fail` lets the charge fail. */
async function cancelWhileCharging(settings: object, headers?: Record<string, string>) {
  const shop = await startBusyShop();
  const { define, put, send, arrived, ended } = shop;
  await define(
    'charge',
    "async (to = 'slow') => { if (!(await post(to)).ok) throw new Error('Down.') }",
  );
  await define('undo', '(error, requests) => ({ type: error.type, requests: requests.length })');
  await put('dags/buy', {
    nodes: [{ id: 'charge', function: 'charge', shield: true }],
    onFailure: { function: 'undo', when: "error.type == 'cancelled'" },
    ...settings,
  });
  const called = send('POST', 'dags/buy/invocations', {}, headers);
  const response = await arrived('/slow');
  const [{ invocation: id }] = (await send('GET', 'invocations?dag=buy')).invocations;
  const cancelled = send('DELETE', `invocations/${id}`);
  const warningsOf = async (run: string) =>
    (await send('GET', `invocations/${run}/trace`)).events.flatMap(({ level, text }) =>
      level === 'warn' ? text : [],
    );
  await expect.poll(() => warningsOf(id)).toHaveLength(1);
  const fail = async () => {
    response.writeHead(503).end();
    await Promise.all([called, cancelled]);
    return ended(id);
  };
  return { ...shop, id, fail, warningsOf, cancelled };
}

const ASYNC = { prefer: 'respond-async' };

test.each([ASYNC, undefined])(
  '[SHIELD1] it is cancelled, and its handler gets its requests: %j',
  async (headers) => {
    const { fail, ended } = await cancelWhileCharging({}, headers);
    const run = await fail();
    expect(run).toMatchObject({
      status: 'cancelled',
      error: { detail: expect.stringContaining('Down.') },
    });
    expect((await ended(run.handledBy)).result).toEqual({ type: 'cancelled', requests: 1 });
  },
);
