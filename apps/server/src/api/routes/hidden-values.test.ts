// Each kind of hidden value goes through each way into a record, and no answer of the API has it afterwards.
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { makeTestApp } from '../../testkit/test-app.ts';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';

const MARKED = 'marked9f8e7d6c5b4a';

/** How the caller sends the value, and how the function gets at it. */
const KINDS: Record<string, [object, string]> = {
  'a readable secret': [{}, "cloud.secret('MARKED')"],
  'a bearer token': [{ authorization: `Bearer ${MARKED}` }, 'headers.authorization.slice(7)'],
  'a password': [
    { authorization: `Basic ${btoa(`ann:${MARKED}`)}` },
    'atob(headers.authorization.slice(6)).slice(4)',
  ],
  "a proxy's token": [
    { 'proxy-authorization': `Bearer ${MARKED}` },
    "headers['proxy-authorization'].slice(7)",
  ],
  'an API key': [{ 'x-api-key': MARKED }, "headers['x-api-key']"],
  'a cookie': [{ cookie: `theme=dark; id=${MARKED}` }, "headers.cookie.split('id=')[1]"],
};

const WAYS = `
  console.log('logged', value);
  console.error({ value });
  await fetch(url + '/pay?for=' + value, { method: 'POST', headers: { 'idempotency-key': value }, body: value });
  await cloud.invoke('echo', { value });
  await cloud.invoke('fail', { value }).catch(() => {});
  const error = new Error('refused ' + value, { cause: new Error(value) });
  if (body.fails) throw Object.assign(error, { name: value, code: value });
  return { value }`;

test.each(Object.entries(KINDS))('%s is in no record', async (_, [headers, read]) => {
  await using app = await makeTestApp();
  const service = await startMockService();
  const { put, serve, trigger } = endpointsOf(app.send);
  await put('/outbound-hosts', { hosts: [service.host] });
  if (read.includes('cloud'))
    await put('/secrets/MARKED', { value: MARKED, hosts: [], readable: true });
  await put('/functions/echo', { source: 'export default (value) => value' });
  await put('/functions/fail', { source: 'export default (value) => { throw Error(value) }' });
  const base = await serve(
    'ways',
    `async (request, cloud) => {
      const { headers, body } = request, url = '${service.url}', value = ${read};${WAYS} }`,
  );
  await put('/dags/asks', {
    nodes: [
      { id: 'ways', function: 'ways' },
      { id: 'ask', wait: {} },
    ],
    edges: [{ from: 'ways', to: 'ask', parameter: 'question' }],
  });
  await trigger('asks', {}, { dag: 'asks' });
  const post = (path, body) => call(`${base}/${path}`, postJson(body, headers));
  expect((await post('ways', {})).json).toEqual({ value: MARKED });
  expect((await post('ways', { fails: true })).status).toBe(500);
  expect((await post('asks', {})).status).toBe(202);
  await app.settled();

  const get = async (path) => (await app.send('GET', `/api/v1/invocations${path}`)).body;
  const runs = JSON.parse(await get('')).invocations.map(({ invocation }) => `/${invocation}`);
  const paths = runs.flatMap((run) =>
    ['', '/trace', '/effects', '/waits'].map((part) => run + part),
  );
  expect(runs).toHaveLength(3);
  for (const path of ['', '/groups', ...paths]) expect(await get(path), path).not.toContain(MARKED);
  expect(await get(`${runs[0]}/trace`)).toContain('logged [');
});
