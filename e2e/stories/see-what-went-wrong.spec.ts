/**
 * A run that cannot start or that fails says why, where it happened, in the user's own source.
 */
import { expectAccessible } from '../drivers/accessibility.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { switchTo } from '../drivers/switch-to.ts';
import { PATIENT } from '../drivers/wake-call.ts';

test('a run that is refused, or ends at a limit, leaves the way free for the next', async ({
  api,
  page,
  studio,
  unique,
}) => {
  await test.step('a missing argument is reported at its field, and nothing runs', async () => {
    const [sum, dag] = [unique('sum'), unique('missing')];
    await api.putFunction(sum, 'export default (a, b) => a + b');
    await api.putDag(dag, { nodes: [{ id: 'sum', function: sum }], edges: [] });
    await studio.openDag(dag);
    await studio.setArgument('sum', 'a', '1');
    await studio.pressRun();
    await studio.expectArgumentError('sum', 'b', /required/u);
    await studio.expectNoMarks();
    await studio.setArgument('sum', 'b', '2');
    await studio.run();
    await studio.expectResult(3);
  });

  // Each case sets only its own limit: on a busy machine V8 takes seconds to give up at 16 MB.
  for (const [what, source, limits, type] of [
    ['an infinite loop', 'export default () => { for (;;) {} }', { timeoutMs: 1_500 }, 'timeout'],
    [
      'a memory bomb',
      'export default () => { const all = []; for (;;) all.push({ n: all.length }) }',
      { memoryMb: 16, ...PATIENT },
      'memory-limit',
    ],
  ] as const) {
    await test.step(`${what} fails at its node, and the next run succeeds`, async () => {
      const [bad, dag] = [unique('bad'), unique('limits')];
      await api.putFunction(bad, source, limits);
      await api.putDag(dag, { nodes: [{ id: 'stuck', function: bad }], edges: [] });
      await studio.switchToDag(dag);
      await studio.run();
      await studio.expectStatus('stuck', 'failed');
      await studio.expectRunProblem(type, /\w+/u);
      await api.putFunction(bad, 'export default () => 7');
      await studio.run();
      await studio.expectSucceeded('stuck');
      await studio.expectResult(7);
    });
  }

  await test.step('where no worker can be started, the editor and the cluster say why', async () => {
    // Fetched once: the page polls, and a fetch that is in flight at the story's end would throw.
    const cluster = await (await page.request.get('/api/v1/cluster')).json();
    const conditions = [
      { type: 'worker-start-failed', detail: 'New workers cannot start: no memory.' },
    ];
    await page.route('**/api/v1/cluster', (route) =>
      route.fulfill({ json: { ...cluster, conditions } }),
    );
    await expect(page.getByTestId('cluster-conditions')).toContainText('no memory');
    await switchTo(page, '/cluster');
    await expect(page.getByTestId('cluster-conditions')).toHaveText(
      'New workers cannot start: no memory.',
    );
  });
});

test('a run shows what it kept, what it logged and where it failed', async ({
  api,
  page,
  studio,
  unique,
}) => {
  await test.step('of a failed run only what was flushed is drawn as kept', async () => {
    const [flusher, dag] = [unique('flusher'), unique('flushing')];
    await api.putFunction(
      flusher,
      `export default async (cloud) => {
      await cloud.put('${dag}', 1)
      await cloud.flush()
      await cloud.put('${dag}', 2)
      throw new Error('after the flush')
    }`,
    );
    await api.putDag(dag, { nodes: [{ id: 'flush', function: flusher }], edges: [] });
    await studio.openDag(dag);
    for (const level of ['lww', 'causal'] as const) {
      await studio.chooseLevel(level);
      await studio.run();
      await studio.expectStatus('flush', 'failed');
      const writes = (await studio.pointAtMarks('flush')).locator('tbody tr');
      await expect(writes).toHaveText([/written on w\d(?!not)/u, /not committed/u]);
      await studio.openEvents();
      const rows = page.locator('[data-testid="events-row"][data-kind="cache.write"]');
      await expect(rows).toHaveText([/writes \w+ 1 B/u, /writes \w+, not committed 1 B/u]);
      await expect(rows.first()).not.toContainText('not committed');
      await page.goBack();
    }
  });

  await test.step('warnings and errors stand out among log lines', async () => {
    const name = unique('logs');
    await api.putFunction(
      name,
      `export default () => { console.log('a'); console.warn('b'); console.error('c') }`,
    );
    await api.putDag(name, { nodes: [{ id: 'talk', function: name }], edges: [] });
    await studio.switchToDag(name);
    await studio.run();
    await studio.expectSucceeded('talk');
    await studio.selectNode('talk');
    const events = page.locator('[data-testid="events-row"] [data-level]');
    for (const lines of [
      page.getByRole('list', { name: 'Log lines' }).getByRole('listitem'),
      events,
    ]) {
      if (lines === events) await studio.openEvents();
      await expect(lines).toHaveText([/info:? a/u, /warn:? b/u, /error:? c/u]);
      await expect(lines.nth(1).getByTestId('log-mark-warn')).toBeVisible();
      await expect(lines.nth(2).getByTestId('log-mark-error')).toBeVisible();
      const colours = await lines.evaluateAll((all) =>
        all.map((one) => getComputedStyle(one).color),
      );
      expect(new Set(colours).size).toBe(3);
    }
    await expectAccessible(page, 'log lines');
  });

  await test.step('the culprit at the end of a long line is in view', async () => {
    const name = unique('long');
    await api.putFunction(
      name,
      `export default () => {\n\n  return [${'1, '.repeat(500)}missing, 2] }`,
    );
    await api.putDag(name, { nodes: [{ id: 'long', function: name }], edges: [] });
    await page.setViewportSize({ width: 1_024, height: 700 });
    await studio.openDag(name);
    await studio.run();
    await page.getByRole('link', { name: 'Open the run' }).click();
    const culprit = page.getByTestId('failing-line').getByRole('mark');
    await expect(culprit).toHaveText('missing');
    await expect(culprit).toBeInViewport({ ratio: 1 });
  });
});

coldTest(
  'the page ends a worker: by its button, and by cancelling a loop',
  async ({ api, page, studio }) => {
    await coldTest.step('a worker is killed from the page while a run uses it', async () => {
      // The first attempt waits until its worker is killed. The second finds `go` set and returns
      // immediately.
      await api.putFunction(
        'slow',
        `export default async (x, cloud) => {
      if ((await cloud.get('go')) !== true) await cloud.recv()
      return x
    }`,
        PATIENT,
      );
      await api.putDag('slowly', { nodes: [{ id: 'a', function: 'slow' }], edges: [] });
      await studio.openDag('slowly');
      await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
      await studio.setArgument('a', 'x', '2500');
      await studio.run();
      await studio.expectStatus('a', 'running');
      await studio.expectReads('a', { go: 'miss' });
      await api.putKey('go', true);
      const [worker = ''] = (await studio.executorOf('a')).split('/');
      await studio.killWorker(worker);
      await studio.expectAttempt('a', 2);
      await studio.expectSucceeded('a');
      await studio.expectResult(2_500);
      await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
    });

    await coldTest.step('a cancelled loop says that it cost its worker', async () => {
      await api.putFunction('loop', 'export default () => { for (;;); }', { timeoutMs: 120_000 });
      await api.putDag('loop', { nodes: [{ id: 'loop', function: 'loop' }], edges: [] });
      await studio.switchToDag('loop');
      await studio.run();
      // Until then, a time slice may end the loop.
      await expect
        .poll(async () => JSON.stringify((await api.http.get('/api/v1/cluster')).body))
        .toContain('"stuck"');
      await page.getByTestId('cancel').click();
      await page.getByRole('link', { name: 'Open the run' }).click();
      await expect(page.getByRole('main')).toContainText(
        /No write is committed.*did not stop, so its worker w\d+ was stopped/u,
      );
    });
  },
);
