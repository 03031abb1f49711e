/** Python beside JavaScript: one session at every level, flows, endpoints and outbound requests. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import * as sdk from '@stormglass/client';
import { allLevels } from '@stormglass/core';
import type { ApiDriver } from '../../drivers/api-driver.ts';
import { invoke, lambdaClientOf } from '../../drivers/lambda-client.ts';
import { expect, test } from './python-fixture.ts';

const putPython = (api: ApiDriver, name: string, source: string, more: object = {}) =>
  api.putFunction(name, source, { language: 'python', timeoutMs: 30_000, ...more });

async function putEndpoint(api: ApiDriver, name: string, more: object = {}): Promise<string> {
  const http = { path: `/${name}`, method: 'POST', auth: 'none', ...more };
  const saved = await api.http.send<{ url: string }>('PUT', `/api/v1/triggers/${name}`, {
    function: name,
    http,
  });
  expect(saved.status, JSON.stringify(saved.body)).toBeLessThan(300);
  return saved.body.url;
}

const TRACED = ['cache.read', 'cache.write', 'log', 'function.finished'];

async function kindsByNode(api: ApiDriver, invocation: string): Promise<readonly string[][]> {
  const events = await api.trace(invocation);
  return ['n0', 'n1', 'n2'].map((id) =>
    TRACED.filter((wanted) => events.some(({ node, kind }) => node === id && kind === wanted)),
  );
}

function sessionTests(): void {
  test('events have the lines of their calls in both languages, as misses and as hits', async ({
    api,
    unique,
  }) => {
    const [py, js] = [unique('py'), unique('js')];
    await putPython(
      api,
      py,
      `import urllib.request
def main(key, cloud):
    cloud.get(key)
    cloud.put(key, 1)
    cloud.list(key)
    cloud.send(cloud.id, 1)
    try: urllib.request.urlopen("http://127.0.0.1:9/")
    except OSError: pass`,
    );
    await api.putFunction(
      js,
      `
export default async (key, cloud) => {
  await cloud.get(key)
  await cloud.put(key, 1)
  await cloud.list(key)
  await cloud.send(cloud.id, 1)
  await fetch('http://127.0.0.1:9/').catch(() => {})
}`,
    );
    for (const name of [py, py, py, js, js, js]) {
      const { invocation } = await api.invokeFunction(name, { key: name });
      const lines = (await api.trace(invocation)).flatMap((event) =>
        event['line'] ? `${event.kind} ${Number(event['line'])}` : [],
      );
      expect(lines).toEqual([
        'cache.read 3',
        'cache.write 4',
        'keys.listed 5',
        'message.sent 6',
        'fetch.finished 7',
      ]);
    }
  });

  test('both languages share a session at every level, and are traced alike', async ({
    api,
    unique,
  }) => {
    const [py, js, dag] = [unique('py'), unique('js'), unique('dag')];
    await putPython(
      api,
      py,
      `def main(key, cloud):
    cloud.put(key, cloud.get(key, b"") + b"p")
    cloud.update(key + ":n", lambda n: n + 1, 0)
    print("done")
    return key`,
    );
    await api.putFunction(
      js,
      `export default async (key, cloud) => {
        await cloud.put(key, new Uint8Array([...((await cloud.get(key)) ?? []), 106]));
        await cloud.update(key + ':n', (n = 0) => n + 1);
        console.log('done');
        return key;
      }`,
    );
    await api.putDag(dag, {
      nodes: [js, py, js].map((name, at) => ({ id: `n${at}`, function: name })),
      edges: [0, 1].map((at) => ({ from: `n${at}`, to: `n${at + 1}`, parameter: 'key' })),
    });
    for (const consistency of allLevels) {
      const key = unique(consistency);
      const { invocation } = await api.invokeDag(dag, { n0: { key } }, { consistency });
      expect((await api.key(key)).value, consistency).toEqual({ $bytes: btoa('jpj') });
      expect(await kindsByNode(api, invocation), consistency).toEqual([TRACED, TRACED, TRACED]);
      await Promise.all(
        [py, js, py].map((name) => api.invokeFunction(name, { key }, { consistency })),
      );
      expect((await api.key(`${key}:n`)).value, consistency).toBe(6);
    }
  });

  test('a flow has Python items, retries, conditions, a wait, and calls both ways', async ({
    api,
    unique,
  }) => {
    const [py, js, dag] = [unique('py'), unique('js'), unique('dag')];
    await putPython(
      api,
      py,
      `class Busy(Exception): pass
def main(n, cloud, inner=False):
    if inner:
        return n * 10
    if cloud.invocation.retry == 0:
        cloud.put("${dag}", "dropped")
        raise Busy()
    return cloud.invoke("${js}", {"n": n})`,
    );
    await api.putFunction(
      js,
      `export default (n, cloud) => cloud.invoke('${py}', { n, inner: true })`,
    );
    await putPython(api, `${py}-sum`, 'def main(all, more):\n    return sum(all) + more');
    await putPython(api, `${py}-go`, 'def main(run, cloud):\n    cloud.resume(run, "hold", 4)');
    await api.putDag(dag, {
      nodes: [
        {
          id: 'items',
          function: py,
          each: 'n',
          retry: { maxRetries: 1, when: "error.name == 'Busy'" },
        },
        { id: 'hold', wait: { timeoutMs: 60_000 } },
        { id: 'sum', function: `${py}-sum` },
      ],
      edges: [
        { from: 'items', to: 'hold' },
        { from: 'items', to: 'sum', parameter: 'all', when: 'result[0] == 10' },
        { from: 'hold', to: 'sum', parameter: 'more' },
      ],
    });
    const run = await api.startDag(dag, { items: { n: [1, 2] } });
    await api.invokeFunction(`${py}-go`, { run });
    await expect
      .poll(() => api.awaitInvocation(run), { timeout: 30_000 })
      .toMatchObject({ status: 'succeeded', result: 34 });
    expect(await api.findKey(dag)).toBeUndefined();
  });
}

function httpTests(): void {
  test("a Lambda handler gets JavaScript's events, at a URL and through Invoke", async ({
    api,
    unique,
  }) => {
    const [py, js] = [unique('py'), unique('js')];
    const fields = JSON.stringify([
      'version',
      'headers',
      'body',
      'isBase64Encoded',
      'queryStringParameters',
    ]);
    const call = async (name: string) => {
      const body = new URLSearchParams({ a: 'é' });
      const response = await fetch(`${await putEndpoint(api, name)}?q=1`, { method: 'POST', body });
      return [response.status, response.headers.get('content-type'), await response.json()];
    };
    for (const read of ['httpMethod', 'rawPath']) {
      const form = read === 'rawPath' ? 'lambda' : 'lambda-1.0';
      await putPython(
        api,
        py,
        `import json
def lambda_handler(event, context):
    event["${read}"]
    return {"statusCode": 201, "body": json.dumps([event[one] for one in ${fields}])}`,
        { form },
      );
      await api.putFunction(
        js,
        `export const handler = async (event) => event.${read} &&
          { statusCode: 201, body: JSON.stringify(${fields}.map((one) => event[one])) }`,
        { form },
      );
      expect(await call(py), read).toEqual(await call(js));
    }
    const client = lambdaClientOf(
      await sdk.unwrap(sdk.createApiKey(api.client, { functions: [py] })),
    );
    expect(await invoke(client, py, { Payload: '{}' })).toMatchObject({
      FunctionError: 'Unhandled',
      result: { errorType: 'KeyError', errorMessage: "'rawPath'" },
    });
  });

  test('requests reaches only listed hosts, with secrets, gzip and redirects', async ({
    api,
    unique,
  }) => {
    const seen: string[] = [];
    await using service = createServer(({ url, headers }, response) => {
      seen.push(`${url} ${String(headers['x-key'])}`);
      if (url === '/old') response.writeHead(307, { location: '/new' }).end();
      else
        response
          .writeHead(200, { 'content-type': 'text/plain', 'content-encoding': 'gzip' })
          .end(gzipSync(String(headers['x-key'])));
    }).listen(0, '127.0.0.1');
    await once(service, 'listening');
    const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
    const name = unique('ask');
    await putPython(
      api,
      name,
      `import requests
def main(cloud):
    key = cloud.secret("PYTHON_KEY")
    try:
        return requests.post("http://${host}/old", headers={"x-key": key}).text == key
    except requests.ConnectionError as error:
        return str(error)`,
    );
    expect((await api.invokeFunction(name)).result).toContain('host-not-allowed');
    await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [host] });
    const value = 'a-value-that-Python-never-sees-7';
    await api.http.send('PUT', '/api/v1/secrets/PYTHON_KEY', { value, hosts: [host] });
    expect((await api.invokeFunction(name)).result).toBe(true);
    expect(seen).toEqual([`/old ${value}`, `/new ${value}`]);
  });
}

function streamTests(): void {
  test('a form gives typed arguments to a function that streams bytes with its own head', async ({
    api,
    unique,
  }) => {
    const name = unique('csv');
    await putPython(
      api,
      name,
      `def main(cloud, qty: int, gift: bool = False):
    def rows():
        cloud.merge("${name}:begun", cloud.lattice.counter(1))
        yield f"{qty * 2},{gift}\\n"
        while cloud.get("${name}") is None: cloud.sleep(10)
        yield b"\\xff"
    return {"statusCode": 201, "headers": {"content-type": "text/csv"}, "body": rows()}`,
      // A serializable stream with a write would keep the polled key locked.
      { consistency: 'lww' },
    );
    const url = await putEndpoint(api, name, { method: 'GET', stream: true });
    const refused = await fetch(`${url}?qty=three`);
    expect([refused.status, await refused.json()]).toMatchObject([400, { parameter: 'qty' }]);
    expect((await fetch(`${url}?qty=3`, { method: 'HEAD' })).status).toBe(201);
    const response = await fetch(`${url}?qty=3&gift=false`);
    expect([response.status, response.headers.get('content-type')]).toEqual([201, 'text/csv']);
    let text = '';
    for await (const part of response.body ?? []) {
      text += Buffer.from(part).toString('latin1');
      if (text.endsWith('\n')) await api.http.send('PUT', `/api/v1/keys/${name}`, { value: 1 });
    }
    expect(text).toBe('6,False\n\u00FF');
    expect((await api.key(`${name}:begun`)).value).toBe(1);
  });

  test('a value that is refused with 400 needs no action, unless work is left undone', async ({
    api,
    unique,
  }) => {
    const name = unique('typed');
    await putPython(api, name, 'def main(n: int): return n');
    await api.putFunction(`${name}-ok`, 'export default () => 1');
    const typed = { id: 'typed', function: name };
    const first = { id: 'first', function: `${name}-ok` };
    const alone = { nodes: [typed], edges: [] };
    const waiting = { nodes: [typed, { id: 'w', wait: {} }], edges: [{ from: 'typed', to: 'w' }] };
    const second = { nodes: [first, typed], edges: [{ from: 'first', to: 'typed' }] };
    const beside = { nodes: [first, typed], edges: [] };
    const mapped = { nodes: [{ ...typed, each: 'n' }], edges: [] };
    const cases = [
      ['beside', beside, {}, 400, 1],
      ['mapped', mapped, {}, 500, 1],
      ['plain', alone, {}, 400, 0],
      ['waiting', waiting, {}, 400, 0],
      ['second', second, {}, 400, 1],
      ['queued', alone, { http: { async: true } }, 202, 1],
      ['fixed', alone, { arguments: { typed: { n: 'own' } } }, 500, 1],
    ] as const;
    for (const [kind, body, more, status, failed] of cases) {
      const dag = `${name}-${kind}`;
      await api.http.send('PUT', `/api/v1/dags/${dag}`, body);
      const alert = { function: `${name}-ok`, failure: { dag } };
      await api.http.send('PUT', `/api/v1/triggers/${dag}-alert`, alert);
      const http = {
        path: `/${dag}`,
        method: 'POST',
        auth: 'none',
        ...('http' in more && more.http),
      };
      const saved = await api.http.send<{ url: string }>('PUT', `/api/v1/triggers/${dag}`, {
        ...more,
        dag,
        http,
      });
      const response = await fetch(saved.body.url, {
        method: 'POST',
        headers: { 'content-type': 'application/json' },
        body: JSON.stringify({ n: kind === 'mapped' ? [1, 'abc'] : 'abc' }),
      });
      expect(response.status, kind).toBe(status);
      if (status === 400)
        expect(await response.json()).toMatchObject({
          type: 'invalid-request',
          detail: 'The value for n does not have the type that this endpoint takes.',
        });
      await api.settled();
      const toDo = await api.http.get(`/api/v1/invocations/groups?dag=${dag}&needsPerson=true`);
      expect(toDo.body, kind).toMatchObject({ failed, hidden: 1 - failed });
    }
    const alerts = async () => {
      const path = `/api/v1/invocations?function=${name}-ok`;
      const { body } = await api.http.get<{ invocations: { trigger?: string }[] }>(path);
      return body.invocations
        .flatMap(({ trigger = '' }) => (trigger.endsWith('-alert') ? trigger : []))
        .toSorted();
    };
    await expect
      .poll(alerts)
      .toEqual(
        ['beside', 'fixed', 'mapped', 'queued', 'second'].map((kind) => `${name}-${kind}-alert`),
      );
  });

  test('boto3 gets the object that it names as it is stored, also above 16 MB', async ({
    api,
    unique,
  }) => {
    const seen: (string | undefined)[] = [];
    await using service = createServer(({ url }, response) => {
      seen.push(url);
      const body = url?.endsWith('large') ? Buffer.alloc(17_000_000, 0xff) : gzipSync('a,b');
      const encoding = url?.endsWith('large') ? {} : { 'content-encoding': 'gzip' };
      response.writeHead(200, { 'content-length': body.length, ...encoding }).end(body);
    }).listen(0, '127.0.0.1');
    await once(service, 'listening');
    const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
    await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [host] });
    const name = unique('s3');
    await putPython(
      api,
      name,
      `import boto3, gzip
def main():
    s3 = boto3.client("s3", "eu-north-1", endpoint_url="http://${host}",
        aws_access_key_id="id", aws_secret_access_key="key")
    small, large = (s3.get_object(Bucket="b", Key=key) for key in ("./a.csv", "large"))
    return gzip.decompress(small["Body"].read()).decode(), large["ContentLength"], len(large["Body"].read())`,
    );
    expect((await api.invokeFunction(name)).result).toEqual(['a,b', 17_000_000, 17_000_000]);
    expect(seen).toEqual(['/b/./a.csv', '/b/large']);
  });

  test('a timeout names the host that was refused', async ({ api, unique }) => {
    const name = unique('stubborn');
    const source = `import time, urllib.request
def main():
    try: urllib.request.urlopen("http://127.0.0.1:9/")
    except OSError: time.sleep(60)`;
    await api.putFunction(name, source, { language: 'python', timeoutMs: 3_000 });
    const { body } = await api.http.send('POST', `/api/v1/functions/${name}/invocations`, {});
    expect(body).toMatchObject({
      type: 'timeout',
      detail: expect.stringContaining('127.0.0.1:9 is not an outbound host'),
    });
  });

  test('a generator relays a streamed response, and commits when its caller hangs up', async ({
    api,
    unique,
  }) => {
    const model = Promise.withResolvers<ServerResponse>();
    await using service = createServer((_request, response) => {
      response.writeHead(200, { 'content-type': 'application/x-ndjson' }).write('1\n');
      model.resolve(response);
    }).listen(0, '127.0.0.1');
    await once(service, 'listening');
    const host = `127.0.0.1:${(service.address() as AddressInfo).port}`;
    await api.http.send('PUT', '/api/v1/outbound-hosts', { hosts: [host] });
    const name = unique('relay');
    await putPython(
      api,
      name,
      `import urllib.request
def main(cloud):
    try:
        for line in urllib.request.urlopen("http://${host}"):
            yield int(line)
        while True:
            yield 0
            cloud.sleep(20)
    finally:
        cloud.put("${name}", "closed")`,
    );
    const response = await fetch(await putEndpoint(api, name, { stream: true }), {
      method: 'POST',
    });
    let text = '';
    for await (const part of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
      text += part;
      // The model ends only after its first line has reached the caller.
      if (text.endsWith('data: 1\n\n')) (await model.promise).end('2\n');
      if (text.includes('data: 0')) break;
    }
    expect(text).toContain('data: 1\n\ndata: 2\n\ndata: 0');
    await expect
      .poll(() => api.findKey(name), { timeout: 30_000 })
      .toMatchObject({ value: 'closed' });
  });
}

export function languageTests(): void {
  sessionTests();
  httpTests();
  streamTests();
}
