import { expect, onTestFinished, test } from 'vitest';
import { makeTestApp } from '../testkit/test-app.ts';
import { runAwaitedBy } from './awaited-run.ts';

test('a synchronous call waits for its run, and an accepted one for none', async () => {
  const { app, send } = await makeTestApp();
  onTestFinished(() => app.close());
  await send('PUT', '/api/v1/functions/f', { source: 'export default () => 1' });
  const call = (headers?) => send('POST', '/api/v1/functions/f/invocations', {}, headers);
  const answered = await call();
  expect(answered.statusCode).toBe(200);
  expect(runAwaitedBy(answered.raw.req)).toBe(answered.json().invocation);
  expect(runAwaitedBy((await call({ prefer: 'respond-async' })).raw.req)).toBeUndefined();
});
