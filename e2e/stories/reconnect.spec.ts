/**
 * The page shows that its connection is lost, marks its data as stale, and catches up afterwards.
 */
import { StreamSwitch } from '../drivers/stream-switch.ts';
import { coldTest } from '../fixtures/cold-fixture.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';
import { PATIENT, wake } from '../drivers/wake-call.ts';

coldTest(
  'the page notices a server that dies or stands still',
  async ({ ownServer, page, studio }) => {
    await coldTest.step('the server dies and comes back', async () => {
      await studio.open();
      await studio.openExample('composition');
      const invocation = await studio.run();
      await studio.expectResult(25);
      await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
      expect(await studio.eventKinds()).toContain('invocation.finished');
      // These parts of the page are loaded on their own, which needs the server.
      await expect(page.getByTestId('level')).toBeVisible();
      await expect(page.getByRole('link', { name: 'Open the run' })).toBeVisible();
      await ownServer.killEverything();
      await studio.expectConnection('reconnecting');
      // The page keeps showing the DAG and the run.
      await studio.expectNodes('increment', 'square');
      await studio.expectShownRun(invocation);
      await studio.pressRun();
      const bar = page.getByRole('banner');
      await expect(bar.getByTestId('problem')).toContainText('does not answer');

      await ownServer.start();
      await studio.expectConnection('live');
      await expect(page.getByTestId('problem')).toHaveCount(0);
      await studio.expectCluster(['w1', 'w2'], ['s1', 's2']);
      await studio.setArgument('increment', 'x', '2');
      await studio.run();
      await studio.expectSucceeded('increment', 'square');
      await studio.expectResult(9);
    });

    await coldTest.step(
      'a server that stands still is noticed, though its socket stays open',
      async () => {
        ownServer.signal('SIGSTOP');
        try {
          await studio.expectConnection('reconnecting');
        } finally {
          ownServer.signal('SIGCONT');
        }
        await studio.expectConnection('live');
      },
    );
  },
);

test('the page catches up after its stream was cut', async ({ api, page, studio, unique }) => {
  const wire = await StreamSwitch.install(page);
  const [slow, dag] = [unique('slow'), unique('interrupted')];
  await api.putFunction(
    slow,
    `export default async (key, ms, before = 0, cloud) => {
      await cloud.get(key)
      await cloud.recv({ timeoutMs: ms })
      await cloud.put(key, ms)
      return before + ms
    }`,
    PATIENT,
  );
  await api.putDag(dag, {
    nodes: ['a', 'b'].map((id) => ({ id, function: slow })),
    edges: [{ from: 'a', to: 'b', parameter: 'before' }],
  });

  await test.step('with the stream cut nothing lights up; when it is back, everything is there', async () => {
    await studio.openDag(dag);
    await wire.turnOff();
    await studio.expectConnection('reconnecting');

    // Somebody else runs what is on the screen.
    await api.invokeDag(dag, { a: { key: unique('a'), ms: 1 }, b: { key: unique('b'), ms: 1 } });
    await api.settled();
    await studio.expectConnection('reconnecting');
    await studio.expectNoMarks();

    wire.turnOn();
    await studio.expectConnection('live');
    await studio.expectSucceeded('a', 'b');
    await studio.expectEveryReadIs('a', 'miss');
    expect(await studio.writes('b')).toHaveLength(1);
  });

  await test.step('the stream is cut in the middle of a run, and resumes where it was', async () => {
    // Node `a` waits until it is woken.
    for (const [node, ms] of [
      ['a', '200000'],
      ['b', '400'],
    ] as const) {
      await studio.setArgument(node, 'key', `${dag}:${node}`);
      await studio.setArgument(node, 'ms', ms);
    }
    const invocation = await studio.run();
    await studio.expectStatus('a', 'running');
    await wire.turnOff();
    await studio.expectConnection('reconnecting');
    await studio.expectProvenance(/^LAST KNOWN STATE$/u);
    await wake(api, invocation);
    const end = await api.awaitInvocation(invocation);
    expect(end.status).toBe('succeeded');
    await studio.expectStatus('a', 'running');

    const before = wire.subscriptions.length;
    wire.turnOn();
    await studio.expectConnection('live');
    await studio.expectSucceeded('a', 'b');
    await studio.expectReads('a', { [`${dag}:a`]: 'miss' });
    await studio.expectResult(200_400);
    // The page resumed after its last event instead of replaying everything.
    expect(wire.subscriptions[before]).toBeGreaterThan(0);
  });
});
