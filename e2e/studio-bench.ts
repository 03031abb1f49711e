/**
 * Measures the studio's frame rate: `node e2e/studio-bench.ts [step|editor|drag|edits|live|lab]`, after the studio
 * is built. The page's CPU time depends less on the machine's load than the frame rate does.
 */
import { setTimeout } from 'node:timers/promises';
import type { Locator, Page } from '@playwright/test';
import { ApiDriver } from './drivers/api-driver.ts';
import { openLabExample } from './drivers/play-driver.ts';
import { GESTURES, openLayers } from './drivers/large-edits.ts';
import { launchChromium } from './drivers/launch-chromium.ts';
import { ServerProcess } from './drivers/server-process.ts';

const MEASURED_MS = 5_000;
const NODES = 200;
const CHAIN_LENGTH = 20;
const RUNS_PER_SECOND = 20;
/** The time that a person takes before the next press. */
const THINK_MS = 700;
const CHOICES = 12;
const CALLERS = 32;
const ACTIONS = 24;
const PACE_MS = { key: 120, move: 1_000 / 60 };

/** Counts frames. In each it presses `key`, or moves the mouse on a circle around a point. */
async function measure(
  page: Page,
  title: string,
  key?: string | { x: number; y: number },
): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const framesMs = await page.evaluate(
    async ([pressed, durationMs]) => {
      const frames: number[] = [];
      for (const endMs = performance.now() + durationMs; performance.now() < endMs;) {
        const startMs = performance.now();
        if (typeof pressed === 'object') {
          const [clientX = 0, clientY = 0] = [Math.cos, Math.sin].map(
            (turn, axis) => (axis === 0 ? pressed.x : pressed.y) + 80 * turn(frames.length / 10),
          );
          window.dispatchEvent(new MouseEvent('mousemove', { clientX, clientY, view: window }));
        } else if (pressed !== undefined)
          window.dispatchEvent(new KeyboardEvent('keydown', { key: pressed, code: pressed }));
        await new Promise(requestAnimationFrame);
        frames.push(performance.now() - startMs);
      }
      return frames.toSorted((a, b) => a - b);
    },
    [key, MEASURED_MS] as const,
  );
  const { metrics } = await session.send('Performance.getMetrics');
  await session.detach();
  const perFrameMs = (name: string) =>
    ((metrics.find((metric) => metric.name === name)!.value * 1_000) / framesMs.length).toFixed(2);
  const figures = [
    `${Math.round((framesMs.length * 1_000) / MEASURED_MS)} frames/s`,
    `p95 ${framesMs[Math.floor(framesMs.length * 0.95)]?.toFixed(0)} ms`,
    `CPU a frame ${perFrameMs('TaskDuration')} ms`,
    `of it script ${perFrameMs('ScriptDuration')}, style ${perFrameMs('RecalcStyleDuration')}, layout ${perFrameMs('LayoutDuration')}`,
  ];
  console.log(`${title}: ${figures.join(', ')}`);
}

async function stepThroughALongRun(page: Page, api: ApiDriver): Promise<void> {
  const source = `export default async (cloud) => {
    for (let n = 0; n < 1250; n += 1) await cloud.put('k' + n % 5, (await cloud.get('k' + n % 5) ?? 0) + 1);
  }`;
  await api.putFunction('busy', source, { timeoutMs: 60_000 });
  await api.putDag('long', {
    nodes: ['a', 'b', 'c', 'd'].map((id) => ({ id, function: 'busy' })),
    edges: [],
  });
  const { invocation } = await api.invokeDag('long', {}, { consistency: 'causal' });
  const events = await api.trace(invocation);
  const startMs = performance.now();
  await page.goto(`/d/long/r/${invocation}?t=live`);
  await page.getByTestId('step-tracks').waitFor();
  console.log(`${events.length} events open in ${Math.round(performance.now() - startMs)} ms`);
  await measure(page, 'a step back in each frame, warming up', 'ArrowLeft');
  await measure(page, 'a step back in each frame', 'ArrowLeft');
  await page.getByRole('button', { name: 'Lanes', exact: true }).click();
  await page.getByRole('slider').click();
  await measure(page, 'a step on in each frame', 'ArrowRight');
  await page.keyboard.press('Shift+Enter');
  await measure(page, 'the same while comparing', 'ArrowRight');
}

async function followALargeDag(page: Page, api: ApiDriver): Promise<void> {
  await api.putFunction('next', 'export default (x = 0) => x + 1');
  const nodes = Array.from({ length: NODES }, (_, at) => ({ id: `n${at}`, function: 'next' }));
  const edges = nodes.flatMap(({ id }, at) =>
    at % CHAIN_LENGTH === 0 ? [] : { from: `n${at - 1}`, to: id, parameter: 'x' },
  );
  await api.putDag('large', { nodes, edges });
  await page.goto('/d/large');
  const { invocation } = await api.invokeDag('large');
  await page
    .getByTestId('node-n0')
    .locator('[data-status="succeeded"]')
    .first()
    .waitFor({ state: 'attached' });
  const runs: Promise<unknown>[] = [];
  let answered = 0;
  const timer = setInterval(
    () =>
      runs.push(
        api.http.invokeDag('large').then(({ status }) => (answered += Number(status === 200))),
      ),
    1_000 / RUNS_PER_SECOND,
  );
  await measure(page, `the editor follows ${NODES} nodes, warming up`);
  await measure(page, `the editor follows ${NODES} nodes`);
  clearInterval(timer);
  console.log(`the stream is: ${await page.getByTestId('connection').getAttribute('data-state')}`);
  console.log(`${answered} of ${runs.length} runs were answered meanwhile`);
  await Promise.all(runs);
  await page.goto(`/d/large/r/${invocation}?t=live`);
  await page.getByTestId('step-tracks').waitFor();
  await measure(page, `a step back among ${NODES} nodes`, 'ArrowLeft');
}

async function dragAmong(count: number, page: Page, api: ApiDriver): Promise<void> {
  await openLayers(count, page, api);
  for (const view of ['all in view', 'at 100 %']) {
    const { x, y, width } = (await page
      .getByTestId(`node-n${Math.floor(count / 2)}`)
      .boundingBox())!;
    const grip = { x: x + width / 2, y: y + width / 20 };
    await page.mouse.move(grip.x, grip.y);
    await page.mouse.down();
    await measure(page, `dragging one of ${count} nodes, ${view}, warming up`, grip);
    await measure(page, `dragging one of ${count} nodes, ${view}`, grip);
    await page.mouse.up();
    await page.keyboard.press('2');
    await page.waitForTimeout(THINK_MS);
  }
}

/**
 * The main thread's CPU time for a step of a gesture, with style, layout and paint. The steps come at a
 * person's pace, so that work which follows a step later counts too.
 */
async function costOfEach(
  page: Page,
  act: (step: number) => Promise<void>,
  paceMs: number,
): Promise<number> {
  const repeat = async (from: number): Promise<void> => {
    for (let step = from; step < from + ACTIONS; step += 1)
      await Promise.all([act(step), setTimeout(paceMs)]);
  };
  await repeat(0);
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  await repeat(ACTIONS);
  const { metrics } = await session.send('Performance.getMetrics');
  await session.detach();
  return (metrics.find(({ name }) => name === 'TaskDuration')!.value * 1_000) / ACTIONS;
}

async function editAmong(
  count: number,
  newPage: () => Promise<Page>,
  api: ApiDriver,
): Promise<Record<string, number>> {
  const costs: Record<string, number> = {};
  for (const [name, begin] of Object.entries(GESTURES)) {
    // A page of its own has no draft.
    const page = await newPage();
    const paceMs = name.startsWith('A key') ? PACE_MS.key : PACE_MS.move;
    costs[name] = await costOfEach(page, await begin(count, page, api), paceMs);
    await page.close();
  }
  return costs;
}

/** Callers that never pause, in turns without and with a page that watches them. */
async function watchThePeak(page: Page, api: ApiDriver): Promise<void> {
  await api.putFunction(
    'read',
    `export default (x = 0, cloud) => cloud.get('k' + Math.floor(50 * Math.random()))`,
  );
  await api.putFunction(
    'write',
    `export default async (x, cloud) => { await cloud.get('stock'); if (Math.random() < 0.2) await cloud.put('stock', x) }`,
  );
  await api.putDag('peak', {
    nodes: ['read', 'write'].map((id) => ({ id, function: id })),
    edges: [{ from: 'read', to: 'write', parameter: 'x' }],
  });
  const load = { answered: 0, isOn: true };
  const callers = Array.from({ length: CALLERS }, async () => {
    while (load.isOn) if ((await api.http.invokeDag('peak')).status === 200) load.answered += 1;
  });
  for (const address of [
    'about:blank',
    'about:blank',
    '/d/peak/live',
    'about:blank',
    '/d/peak/live',
  ]) {
    await page.goto(address);
    if (address !== 'about:blank')
      await page.locator('[data-mark]').first().waitFor({ state: 'attached' });
    const [before, startMs] = [load.answered, performance.now()];
    await measure(page, address);
    console.log(
      `  ${Math.round((1_000 * (load.answered - before)) / (performance.now() - startMs))} runs a second`,
    );
  }
  load.isOn = false;
  await Promise.all(callers);
}

/** Milliseconds from a click on the control to the first frame in which the page has the text. */
const clickUntil = (control: Locator, text: string): Promise<number> =>
  control.evaluate(async (element: HTMLElement, pattern) => {
    const startMs = performance.now();
    element.click();
    do await new Promise(requestAnimationFrame);
    while (!new RegExp(pattern, 'u').test(document.body.textContent));
    return Math.round(performance.now() - startMs);
  }, text);

async function useTheLab(page: Page): Promise<void> {
  const button = (name: string | RegExp) => page.getByRole('button', { name }).first();
  const think = () => page.waitForTimeout(THINK_MS);
  await page.goto('/lab');
  await openLabExample(page, 'Timeline');
  await button('Let phone get').waitFor();
  await think();
  console.log(`first find: ${await clickUntil(button('Try to break it'), 'The search found')} ms`);
  await measure(page, 'while the Lab searches');
  await button('Try to break it').waitFor();
  await openLabExample(page, 'Timeline');
  const choicesMs: number[] = [];
  for (let step = 1; step <= CHOICES; step += 1) {
    await think();
    choicesMs.push(await clickUntil(button(/^Let /u), `Step ${step}`));
  }
  console.log(`choice to picture: ${choicesMs.join(', ')} ms`);
}

const [only] = process.argv.slice(2);
const isChosen = (name: string): boolean => only === undefined || only === name;
const server = await ServerProcess.start();
const browser = await launchChromium();
try {
  const newPage = () =>
    browser.newPage({ baseURL: server.url, viewport: { width: 1_440, height: 900 } });
  const page = await newPage();
  const api = new ApiDriver(server.url);
  if (isChosen('step')) await stepThroughALongRun(page, api);
  if (isChosen('editor')) await followALargeDag(page, api);
  if (isChosen('drag')) for (const count of [5, 300]) await dragAmong(count, page, api);
  if (isChosen('edits'))
    console.log(
      JSON.stringify([await editAmong(10, newPage, api), await editAmong(100, newPage, api)]),
    );
  if (isChosen('live')) await watchThePeak(page, api);
  if (isChosen('lab')) await useTheLab(page);
} finally {
  await browser.close();
  await server.dispose();
}
