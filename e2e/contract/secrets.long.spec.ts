/**
 * A service gets its secrets, hosts and API key from the command line. Then each value is searched for in all
 * that the server has answered or written.
 */
import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import { globSync, readFileSync, statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { DatabaseSync } from 'node:sqlite';
import { zstdDecompressSync } from 'node:zlib';
import { LONG_LEASE, TestCluster } from '../cluster/test-cluster.ts';
import { ApiDriver } from '../drivers/api-driver.ts';
import { TestEngine, withoutPostgres } from '../cluster/test-engine.ts';
import { linesOf, startCommand, writeFiles } from '../drivers/command-process.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { ServerProcess } from '../drivers/server-process.ts';

test.describe.configure({ mode: 'default' });

const HIDDEN = { PAY: 'pay_4f9c2e7b1d8a', JWT: 'jwt_6a1e9d3c7f20', USER: 'user_0b5d8f2a6c41' };

const SHOP = {
  'functions/buy.js': `import { createHmac } from 'node:crypto';
export default async (request) => {
  const { PAY, JWT } = process.env;
  const sign = (key) => createHmac('sha256', key).update('a').digest('hex');
  console.log(request, JWT);
  if (request.query.fail) throw new Error('No stock for ' + JWT + ' and ' + sign(JWT).length);
  const headers = { authorization: 'Basic ' + btoa('api:' + PAY) };
  await fetch('http://api.pay.test/' + JWT, { headers });
  let refusal;
  try { sign(PAY); } catch (error) { refusal = error.message; }
  return { isSender: request.headers['x-token'] === PAY, signed: sign(JWT), refusal };
};`,
  'functions/tell.js': `export default async (given, cloud) =>
    [given === cloud.secret('JWT'), await (await fetch('http://api.pay.test/' + given)).text()];`,
  'triggers/buy.json': { function: 'buy', http: { method: 'POST', path: '/buy' } },
  'stormglass.json': { env: { PAY: { $secret: 'PAY' }, JWT: { $secret: 'JWT' } } },
};

/** Stands for the proxy, with the service behind it, and for the collector of spans. */
async function startOutside() {
  const spans: Buffer[] = [];
  const proxied: object[] = [];
  const server = createServer((request, response) => {
    const { url, headers } = request;
    void buffer(request).then((body) => {
      const isSpans = url?.endsWith('/v1/traces');
      if (isSpans) spans.push(body);
      else proxied.push({ url, authorization: headers.authorization });
      response.end(isSpans ? '' : JSON.stringify(proxied.at(-1)));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const env = { HTTP_PROXY: url, OTEL_EXPORTER_OTLP_ENDPOINT: url, LOG_LEVEL: 'debug' };
  return { spans, proxied, env, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

type Outside = Awaited<ReturnType<typeof startOutside>>;

/** The history compresses its texts. */
function textsOfHistory(folder: string): Buffer[] {
  using database = new DatabaseSync(join(folder, 'history/history.sqlite'));
  const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").all();
  return tables
    .flatMap(({ name }) => database.prepare(`SELECT * FROM ${String(name)}`).all())
    .flatMap((row) => Object.values(row))
    .filter(
      (cell): cell is Uint8Array =>
        cell instanceof Uint8Array && cell[0] === 0x28 && cell[1] === 0xb5,
    )
    .map((cell) => zstdDecompressSync(cell));
}

const filesIn = (folder: string): Buffer[] =>
  globSync(join(folder, '**'))
    .filter((path) => statSync(path).isFile())
    .map((path) => readFileSync(path));

/** Resolves with all that the server has answered about the runs. */
async function runShop({ url }: ServerProcess, { proxied }: Outside): Promise<string[]> {
  const shown: string[] = [];
  const run = async (line: string, input = '') => {
    const args = line.split(' ').map((one) => (one === 'FOLDER' ? folder : one));
    const { code, stdout, stderr } = await startCommand(args, { STORMGLASS_URL: url }, input).ended;
    expect(code, stderr).toBe(0);
    shown.push(stdout, stderr);
    return stdout;
  };
  const folder = test.info().outputPath('shop');
  writeFiles(folder, SHOP);
  await Promise.all([
    run('secret set PAY --host api.pay.test', `${HIDDEN.PAY}\n`),
    run('secret set JWT --readable', 'the former value'),
    run('host add api.pay.test other.test'),
    run('deploy FOLDER'),
  ]);
  const [apiKey] = await Promise.all([
    run('api-key create shop --trigger buy'),
    run('secret set JWT', `${HIDDEN.JWT} \r\n\r\n`),
    run('host remove Other.test'),
  ]);
  const [secrets, hosts, apiKeys] = await Promise.all(
    ['secret list', 'host list', 'api-key list --json'].map((line) => run(line)),
  );
  expect([secrets, hosts]).toEqual([
    'JWT  readable\nPAY  goes to api.pay.test\n',
    'api.pay.test\n',
  ]);
  const buy = (query = '') =>
    fetch(`${JSON.parse(apiKeys!).apiKeys[0].url}/buy?token=${HIDDEN.PAY}${query}`, {
      method: 'POST',
      headers: {
        'x-api-key': apiKey.trim(),
        'x-token': HIDDEN.PAY,
        authorization: `Bearer ${HIDDEN.USER}`,
        cookie: `sid=${HIDDEN.USER}`,
      },
    });
  expect(await (await buy()).json()).toEqual({
    isSender: true,
    signed: createHmac('sha256', HIDDEN.JWT).update('a').digest('hex'),
    refusal: expect.stringContaining('secret set PAY --readable'),
  });
  expect(proxied).toEqual([
    {
      url: `http://api.pay.test/${HIDDEN.JWT}`,
      authorization: `Basic ${btoa(`api:${HIDDEN.PAY}`)}`,
    },
  ]);

  const { invocation } = await (await buy('&fail=1')).json();
  const accepted = (await run(`invoke tell {"given":"${HIDDEN.JWT}"} --async`)).trim();
  const read = async (path: string) => (await fetch(`${url}/api/v1/${path}`)).text();
  await new ApiDriver(url).settled(invocation, accepted);
  expect(await read(`invocations/${accepted}`)).toContain('"result":[true,');
  for (const logs of await Promise.all([
    run(`logs ${invocation} --json`),
    run('logs buy --json'),
  ])) {
    expect(linesOf(logs).filter(({ level }) => level === 'error')).toMatchObject([
      { invocation, text: expect.stringMatching(/No stock for \[secret JWT\].*\n +at .*:6:/u) },
    ]);
  }
  for (const path of ['bundle?data=true', 'invocations']) shown.push(await read(path));
  for (const { invocation: id } of JSON.parse(shown.at(-1)!).invocations)
    for (const part of ['', '/trace', '/requests/1', '/responses/1'])
      shown.push(await read(`invocations/${id}${part}`));

  await Promise.all([run('api-key delete shop'), run('secret delete JWT')]);
  expect((await buy()).status).toBe(401);
  expect(await read('secrets')).not.toContain('JWT');
  return shown;
}

function expectNoValueIn(places: Record<string, readonly (string | Buffer)[]>): void {
  for (const [place, texts] of Object.entries(places)) {
    expect(texts, place).not.toHaveLength(0);
    for (const value of [...Object.values(HIDDEN), btoa(`api:${HIDDEN.PAY}`)])
      expect(texts.filter((text) => text.includes(value)).length, `${value} in ${place}`).toBe(0);
  }
}

test('no value is in what a server answers or writes', async () => {
  using outside = await startOutside();
  await using server = await ServerProcess.start({ env: outside.env });
  const answers = await runShop(server, outside);
  await server.stop();
  const { spans } = outside;
  const history = textsOfHistory(server.dataDir);
  expect(history.join()).toContain('[secret JWT]');
  expectNoValueIn({ answers, spans, history, log: [server.output], data: filesIn(server.dataDir) });
});

test('no value is in what a cluster answers or writes when its controller is another machine', async () => {
  test.skip(...withoutPostgres);
  using outside = await startOutside();
  const engine = await TestEngine.start();
  const cluster = await TestCluster.create(await engine.newDatabase(), {
    machines: 2,
    env: { ...outside.env, ...LONG_LEASE },
  });
  try {
    await cluster.startAll();
    const controller = await cluster.controller();
    const other = cluster.machines.find((machine) => machine !== controller)!;
    const answers = await runShop(other, outside);
    await Promise.all(cluster.machines.map((machine) => machine.stop()));
    // A running PostgreSQL may remove a file between its listing and its reading.
    await engine.primary.stop();
    const data = cluster.machines.flatMap(({ dataDir }) => filesIn(dataDir));
    expectNoValueIn({
      answers,
      spans: outside.spans,
      log: [cluster.output],
      data: [...data, ...filesIn(engine.folder)],
    });
  } finally {
    await cluster.dispose();
    await engine.dispose();
  }
});
