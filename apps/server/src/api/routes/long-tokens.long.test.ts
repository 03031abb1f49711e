// Session tokens near the size of a request body.
import { clockOf, emptySession, encodeSessionToken } from '@stormglass/core';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';

/** Sends back the token that the server issues for a session of so many keys, of 1,000 characters each. */
async function continueSessionOf(keys: number) {
  await using server = await makeTestApp();
  const clock = clockOf([['w1.1', 1]]);
  const names = Array.from({ length: keys }, (_, at) => `${at}`.padEnd(1_000, 'k'));
  const causalContext = new Map(names.map((key) => [key, clock]));
  const token = encodeSessionToken({ ...emptySession('i', 1, 'causal'), causalContext });
  const body = { consistency: 'causal', session: server.cluster.signer.sign(token) };
  await server.send('PUT', '/api/v1/functions/one', { source: 'export default () => 1' });
  const answer = await server.send('POST', '/api/v1/functions/one/invocations', body);
  const { result, detail } = answer.json();
  return { tokenLength: token.length, status: answer.statusCode, result, detail };
}

test('a token that nearly fills a body continues its session', async () => {
  const answer = await continueSessionOf(11_500);
  expect(answer.tokenLength).toBeGreaterThan(15_000_000);
  expect(answer).toMatchObject({ status: 200, result: 1 });
});

test('continuing a session that is too large for a body names the cause', async () => {
  const detail = expect.stringContaining('too many keys');
  expect(await continueSessionOf(13_000)).toMatchObject({ status: 400, detail });
});
