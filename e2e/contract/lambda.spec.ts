/**
 * Lambda Invoke, called by the AWS SDK as it is.
 */
import { InvokeCommand, type LambdaClient } from '@aws-sdk/client-lambda';
import * as sdk from '@stormglass/client';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/shared-server-fixture.ts';
import { invoke, lambdaClientOf } from '../drivers/lambda-client.ts';

const HANDLER = `exports.handler = async (event, context) => {
  for (const line of event?.log ?? []) console.log(line);
  if (event?.count) await context.cloud.merge(event.count, context.cloud.lattice.counter(1));
  if (event?.sleepMs) await context.cloud.sleep(event.sleepMs);
  if (event?.fail) throw new RangeError(event.fail);
  if (!event?.nothing) return { event, id: context.awsRequestId };
}`;

const payload = (value: unknown) => ({ Payload: JSON.stringify(value) });

async function setUp(api: ApiDriver, name: string, source = HANDLER, timeoutMs?: number) {
  await api.putFunction(name, source, { timeoutMs });
  const key = await sdk.unwrap(sdk.createApiKey(api.client, { functions: [name] }));
  return { key, client: lambdaClientOf(key) };
}

interface Outgoing {
  body: unknown;
  path: string;
  headers: Record<string, string>;
}

/** Changes each request of the client after it is signed. */
function alter(client: LambdaClient, change: (sent: Outgoing) => void) {
  client.middlewareStack.add(
    (next: (args: { request: Outgoing }) => unknown) => (args: { request: Outgoing }) => {
      change(args.request);
      return next(args);
    },
    { step: 'deserialize' },
  );
  return client;
}

test('a function is called by its name, its ARN and its newest version', async ({
  api,
  unique,
}) => {
  const name = unique('echo');
  const { client } = await setUp(api, name);
  const event = { text: 'Grüße', list: [1, null], $ref: 'plain' };
  const answer = await invoke(client, name, payload(event));
  expect(answer).toMatchObject({ StatusCode: 200, ExecutedVersion: '$LATEST', log: '' });
  expect(answer).toMatchObject({ result: { event, id: answer.id } });
  expect(answer).not.toHaveProperty('FunctionError');
  expect(await api.awaitInvocation(answer.id)).toMatchObject({ status: 'succeeded' });

  const arn = `arn:aws:lambda:us-east-1:123456789012:function:${name}`;
  for (const named of [arn, `${arn}:$LATEST`, `123456789012:function:${name}`, `${name}:1`])
    expect(await invoke(client, named), named).toMatchObject({ result: { event: {} } });
  for (const Qualifier of ['$LATEST', '1'])
    expect(await invoke(client, name, { Qualifier })).toMatchObject({ ExecutedVersion: Qualifier });
  for (const value of [null, 'text', [1], 'x'.repeat(200_000)])
    expect(await invoke(client, name, payload(value))).toMatchObject({ result: { event: value } });
  expect(await invoke(client, name, payload({ nothing: true }))).toMatchObject({ result: null });

  await sdk.unwrap(sdk.renameFunction(api.client, name, `${name}_new`));
  for (const named of [name, `${name}_new`])
    expect(await invoke(client, named)).toMatchObject({ StatusCode: 200 });
  await api.putFunction(name, HANDLER);
  expect(await invoke(client, name)).toMatchObject({ error: '403 AccessDeniedException' });
});

test('an event runs once, even if the SDK repeats it, and a dry run never', async ({
  api,
  unique,
}) => {
  const [name, count] = [unique('count'), unique('count')];
  const { key, client } = await setUp(api, name);
  const call = (through: LambdaClient, InvocationType: 'Event' | 'DryRun') =>
    invoke(through, name, { InvocationType, ...payload({ count }) });
  expect(await call(client, 'DryRun')).toMatchObject({ StatusCode: 204, result: undefined });
  const repeating = lambdaClientOf(key);
  repeating.middlewareStack.add((next) => (args) => next(args).then(() => next(args)), {
    step: 'deserialize',
  });
  for (const through of [client, repeating]) {
    const accepted = await call(through, 'Event');
    expect(accepted).toMatchObject({ StatusCode: 202, result: undefined });
    expect(await api.awaitInvocation(accepted.id)).toMatchObject({ status: 'succeeded' });
  }
  expect((await api.key(count)).value).toBe(2);
});

test("a failure is the function's error, and the log's tail comes with it", async ({
  api,
  unique,
}) => {
  const name = unique('fails');
  const { client } = await setUp(api, name);
  const withTail = (event: object) => invoke(client, name, { LogType: 'Tail', ...payload(event) });
  const [failed, long] = await Promise.all([
    withTail({ log: ['before the end'], fail: 'too far' }),
    withTail({ log: ['first', '€'.repeat(1_000), '€'.repeat(1_000), 'last'] }),
  ]);
  expect(failed).toMatchObject({
    StatusCode: 200,
    FunctionError: 'Unhandled',
    result: {
      errorType: 'RangeError',
      errorMessage: 'too far',
      trace: expect.arrayContaining([expect.stringMatching(/:5:\d+/u)]),
    },
  });
  expect(failed.log).toMatch(/^START .*\n.*\tINFO\tbefore the end\nEND .*\nREPORT .*\n$/u);
  expect(long.log).toMatch(/^€+\n.*€\n.*\tlast\nEND /u);
  expect(Buffer.byteLength(long.log)).toBeGreaterThan(4_093);
  expect(Buffer.byteLength(long.log)).toBeLessThanOrEqual(4_096);

  await api.putFunction(name, HANDLER, { timeoutMs: 50 });
  expect(await invoke(client, name, payload({ sleepMs: 60_000 }))).toMatchObject({
    FunctionError: 'Unhandled',
    result: { errorType: 'Sandbox.Timedout', trace: [] },
  });
});

test("what cannot be called gets Lambda's error, and runs nothing", async ({ api, unique }) => {
  const [name, other] = [unique('add'), unique('other')];
  const { key, client } = await setUp(api, name, 'export default (a, b = 2) => a + b');
  await api.putFunction(other, HANDLER);
  const valid = payload({ a: 1, unknown: 0 });
  const tampering = (change: (sent: Outgoing) => void) => alter(lambdaClientOf(key), change);
  const refusals = {
    '400 InvalidParameterValueException': [
      invoke(client, name),
      invoke(client, 'no name', valid),
      invoke(client, `${name}:1`, { ...valid, Qualifier: '$LATEST' }),
    ],
    '400 InvalidRequestContentException': [invoke(client, name, { Payload: '{"a":' })],
    '403 AccessDeniedException': [
      invoke(client, other),
      invoke(client, other, { InvocationType: 'DryRun' }),
    ],
    '403 InvalidSignatureException': [
      invoke(lambdaClientOf({ ...key, secret: 'wrong' }), name, valid),
      invoke(lambdaClientOf(key, { systemClockOffset: -360_000 }), name, valid),
      invoke(lambdaClientOf(key, { systemClockOffset: 360_000 }), name, valid),
      invoke(
        tampering((sent) => (sent.body = valid.Payload.replace('1', '9'))),
        name,
        valid,
      ),
      invoke(
        tampering((sent) => (sent.path = sent.path.replace(other, name))),
        other,
        valid,
      ),
      invoke(
        tampering((sent) => (sent.headers['x-amz-invocation-type'] = 'Event')),
        name,
        {
          ...valid,
          InvocationType: 'DryRun',
        },
      ),
    ],
    '403 UnrecognizedClientException': [
      invoke(lambdaClientOf({ ...key, id: 'UNKNOWN' }), name, valid),
      invoke(
        tampering((sent) => delete sent.headers['authorization']),
        name,
        valid,
      ),
      invoke(
        tampering((sent) => (sent.headers['authorization'] = `Bearer ${key.secret}`)),
        name,
        valid,
      ),
    ],
    '404 ResourceNotFoundException': [
      invoke(client, 'absent'),
      invoke(client, name, { ...valid, Qualifier: 'prod' }),
      invoke(client, `${name}:2`, valid),
    ],
    '413 RequestTooLargeException': [invoke(client, name, { Payload: new Uint8Array(17 << 20) })],
  };
  for (const [error, calls] of Object.entries(refusals))
    expect(await Promise.all(calls)).toMatchObject(calls.map(() => ({ error })));
  expect(await sdk.unwrap(sdk.listInvocations(api.client, { function: name }))).toMatchObject({
    invocations: [],
  });

  // The SDK sets its clock by the refusal, and tries again.
  const late = lambdaClientOf(key, {
    systemClockOffset: -3_600_000,
    maxAttempts: 2,
    region: 'moon-1',
  });
  expect(await invoke(late, name, valid)).toMatchObject({ result: 3 });
  await sdk.unwrap(sdk.deleteApiKey(api.client, key.id));
  expect(await invoke(client, name, valid)).toMatchObject({
    error: '403 UnrecognizedClientException',
  });
});

test('a run limit is a throttle that says when to try again', async ({ api, unique }) => {
  const name = unique('limited');
  await api.putFunction(name, HANDLER, { limits: [{ runs: 1, perMs: 3_600_000 }] });
  const client = lambdaClientOf(
    await sdk.unwrap(sdk.createApiKey(api.client, { functions: [name] })),
  );
  expect(await invoke(client, name)).toMatchObject({ StatusCode: 200 });
  await expect(client.send(new InvokeCommand({ FunctionName: name }))).rejects.toMatchObject({
    name: 'TooManyRequestsException',
    retryAfterSeconds: expect.stringMatching(/^3\d{3}$/u),
  });
});

test("a space's functions are called below its path, within its limits", async ({
  server,
  unique,
}) => {
  const [space, name] = [unique('s').replace('_', '-'), unique('echo')];
  const api = new ApiDriver(server.url, space);
  await sdk.unwrap(sdk.putSpace(api.client, space));
  const { key, client } = await setUp(api, name);
  const logged = await invoke(client, name, { LogType: 'Tail', ...payload({ log: ['here'] }) });
  expect(logged.log).toContain('\there\n');
  const inMain = lambdaClientOf({ ...key, url: new URL(key.url).origin });
  expect(await invoke(inMain, name)).toMatchObject({ error: '403 UnrecognizedClientException' });
  expect(await invoke(client, name, payload('x'.repeat(300_000)))).toMatchObject({
    error: '413 RequestTooLargeException',
  });
  const slow = { InvocationType: 'Event', ...payload({ sleepMs: 1_900 }) } as const;
  const answers = await Promise.all(Array.from({ length: 30 }, () => invoke(client, name, slow)));
  expect(answers).toContainEqual(
    expect.objectContaining({ error: '429 TooManyRequestsException' }),
  );
  await sdk.unwrap(sdk.deleteSpace(api.client, space));
  expect(await invoke(client, name)).toMatchObject({ error: '403 UnrecognizedClientException' });
});
