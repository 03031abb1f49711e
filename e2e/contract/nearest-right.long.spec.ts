/**
 * For each correction of this release, the nearest program whose result was right. Each runs on the last
 * release and on this one, with that release's command, so a correction that takes in too much fails here.
 * The tests of one release share a server, so each has names of its own. Empty the file after a release.
 */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, test as base } from '@playwright/test';
import { unpackLastRelease, withoutLastRelease } from '../cluster/last-release.ts';
import { ApiDriver } from '../drivers/api-driver.ts';
import { COMMAND, startCommand, writeFiles } from '../drivers/command-process.ts';
import { clockSetBy } from '../drivers/moved-clock.ts';
import { HANG_MS, ONE_WORKER, ServerProcess } from '../drivers/server-process.ts';
import { findRuns, read } from './history-requests.ts';

async function startSite(isLast: boolean) {
  await using stack = new AsyncDisposableStack();
  const root = stack.use(mkdtempDisposableSync(join(tmpdir(), 'stormglass-nearest-'))).path;
  const release = isLast ? stack.use(await unpackLastRelease()) : undefined;
  const setClockBy = (ms: number): void => writeFileSync(join(root, 'clock'), String(ms));
  setClockBy(0);
  const server = stack.use(
    await ServerProcess.create({ env: { ...ONE_WORKER, ...clockSetBy(join(root, 'clock')) } }),
  );
  await server.start({ main: release?.main });
  const env = { PATH: dirname(COMMAND[0]), STORMGLASS_URL: server.url };
  const owned = stack.move();
  return {
    api: new ApiDriver(server.url),
    setClockBy,
    folder: (...names: string[]) => join(root, ...names),
    run: (...args: string[]) => startCommand(args, env, '', release?.command).ended,
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

type Site = Awaited<ReturnType<typeof startSite>>;

const PROGRAMS: Record<string, (site: Site) => Promise<void>> = {
  async 'forgetting leaves the failed run of another person under a shared starter'({ api }) {
    await api.putFunction('bill', 'export default (to) => { if (to === "bob") throw Error(to) }');
    await api.putFunction(
      'month',
      `export default async (cloud) => {
        await cloud.get('customer:ann');
        for (const to of ['ann', 'bob']) await cloud.start('bill', { to });
      }`,
    );
    await api.invokeFunction('month');
    const failed = async () =>
      (await read(api, 'invocations?function=bill&status=failed')).invocations;
    await expect.poll(failed).toHaveLength(1);
    await api.http.send('POST', '/api/v1/forget', { keys: ['customer:ann'] });
    expect(await failed()).toHaveLength(1);
  },

  async 'unhold NAME ends both holds that hold NAME has made'({ api, run }) {
    await api.putFunction('report', 'export default () => 1');
    await api.putDag('report', { nodes: [{ id: 'a', function: 'report' }], edges: [] });
    await run('hold', 'report');
    expect((await read(api, 'holds')).holds).toHaveLength(2);
    await run('unhold', 'report');
    expect((await read(api, 'holds')).holds).toEqual([]);
  },

  async 'a script that makes its folder anew prunes what it has dropped'({ run, folder }) {
    for (const [place, name] of [
      ['first', 'dropped'],
      ['second', 'added'],
    ] as const) {
      writeFiles(folder(place, 'api'), {
        'stormglass.json': { project: 'api', exclusive: true },
        [`functions/${name}.js`]: 'export default () => 1',
      });
    }
    await run('deploy', folder('first', 'api'));
    expect(await run('deploy', folder('second', 'api'), '--prune')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/deleted +functions\/dropped/u),
    });
  },

  async 'a script that passes one rename to each deploy goes on deploying'({ run, folder }) {
    const deploy = (wait: string, ...flags: string[]) => {
      writeFiles(folder('asking'), {
        'stormglass.json': { project: 'asking' },
        'dags/asking.json': { nodes: [{ id: wait, wait: {} }], edges: [] },
      });
      return run('deploy', folder('asking'), '--move', ...flags);
    };
    await deploy('review');
    await run('invoke', 'asking');
    for (let times = 0; times < 2; times += 1)
      expect(await deploy('approve', '--rename', 'review=approve')).toMatchObject({ code: 0 });
  },

  async 'a rerun is refused if the history has left out its argument'({ api }) {
    await api.putFunction('note', 'export default (text) => 1');
    await api.putDag('note', { nodes: [{ id: 'note', function: 'note' }], edges: [] });
    const http = { method: 'POST', path: '/note', auth: 'none', keepBodies: false, async: true };
    await api.http.send('PUT', '/api/v1/triggers/note', { dag: 'note', http });
    const { url } = await read(api, 'triggers/note');
    const { invocation } = await (await fetch(`${url}?text=private`, { method: 'POST' })).json();
    await api.awaitInvocation(invocation);
    const rerun = { invocation, from: ['note'] };
    const refusal = await api.http.send('POST', '/api/v1/dags/note/invocations', { rerun });
    expect(refusal.body).toMatchObject({ type: 'result-not-kept' });
  },

  async 'a list has a run once, while it waits and after it has woken'({ api }) {
    await api.putDag('waking', { nodes: [{ id: 'ask', wait: {} }], edges: [] });
    const invocation = await api.startDag('waking');
    const waiting = () => findRuns(api, { dag: 'waking', status: 'suspended' });
    await expect.poll(waiting).toEqual([invocation]);
    await api.http.send('POST', `/api/v1/invocations/${invocation}/resume`, {
      node: 'ask',
      value: 1,
    });
    expect(await api.awaitInvocation(invocation)).toMatchObject({ status: 'succeeded' });
    await api.settled(invocation);
    expect(await waiting()).toEqual([]);
    expect(await findRuns(api, { dag: 'waking' })).toEqual([invocation]);
  },

  // The last, since it moves the clock.
  async 'a schedule goes on when a jump ahead is taken back'({ api, setClockBy }) {
    await api.putFunction(
      'tick',
      "export default (scheduledAt, cloud) => cloud.put('tick', scheduledAt)",
    );
    const trigger = { function: 'tick', schedule: { everyMs: 1_000 } };
    await api.http.send('PUT', '/api/v1/triggers/tick', trigger);
    const aheadMs = async () => Date.parse((await read(api, 'keys/tick')).value) - Date.now();
    await expect.poll(async () => (await api.http.get('/api/v1/keys/tick')).status).toBe(200);
    setClockBy(3_600_000);
    await expect.poll(aheadMs).toBeGreaterThan(3_000_000);
    setClockBy(0);
    await expect.poll(aheadMs).toBeLessThan(60_000);
  },
};

for (const [title, isLast] of [
  ['the last release', true],
  ['this release', false],
] as const) {
  const test = base.extend<object, { site: Site }>({
    site: [
      // oxlint-disable-next-line no-empty-pattern -- Playwright reads this pattern
      async ({}, use) => {
        await using site = await startSite(isLast);
        await use(site);
      },
      { scope: 'worker', timeout: 3 * HANG_MS },
    ],
  });
  test.describe(title, () => {
    test.describe.configure({ mode: 'default' });
    if (isLast) test.skip(...withoutLastRelease());
    for (const [name, program] of Object.entries(PROGRAMS)) test(name, ({ site }) => program(site));
  });
}
