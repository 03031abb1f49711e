/**
 * Records Live under real traffic: `node e2e/record-live.ts`, after the studio is built. It writes the README's
 * moving picture, and the figures that the start page replays.
 *
 * A screenshot takes longer than a frame. So the server's answers of some seconds are held back, and the page
 * then gets them on a clock that advances frame by frame.
 */
import upng from '@pdf-lib/upng';
import type { Browser, Page } from '@playwright/test';
import { getDag, unwrap } from '@stormglass/client';
import { type DagTraffic, dagTraffic } from '@stormglass/contract';
import { writeFile } from 'node:fs/promises';
import { ApiDriver } from './drivers/api-driver.ts';
import { launchChromium } from './drivers/launch-chromium.ts';
import { ServerProcess, waitUntil } from './drivers/server-process.ts';

const IMAGE = new URL('../docs/images/live.png', import.meta.url);
const REPLAY = new URL('../apps/studio/src/inspect/live/shop-recording.jsonl', import.meta.url);
const SIZE = { width: 1_360, height: 850 };
const FRAME_MS = 62.5;
/** The first seconds fill the picture with marks, and are not filmed. */
const SECONDS = { held: 12, unfilmed: 4, filmed: 6 };
const BYTES_MAX = 2_000_000;

// The package is CommonJS with a default export.
const png = (upng as unknown as { default: typeof upng }).default;

/** Moves the page's timers and animations on by one frame. */
async function advance(page: Page): Promise<void> {
  await page.clock.runFor(FRAME_MS);
  await page.evaluate((frameMs) => {
    for (const animation of document.getAnimations()) {
      const atMs = animation.playState === 'paused' ? Number(animation.currentTime) + frameMs : 0;
      animation.pause();
      animation.currentTime = atMs;
    }
  }, FRAME_MS);
}

async function film(browser: Browser, baseURL: string) {
  const page = await browser.newPage({ viewport: SIZE, baseURL });
  const held: { readonly text: string; readonly release: () => void }[] = [];
  let isHolding = false;
  await page.routeWebSocket(/./u, (socket) => {
    socket.connectToServer().onMessage((message) => {
      const [text, release] = [String(message), () => socket.send(message)];
      if (isHolding && text.startsWith('{"type":"traffic"')) held.push({ text, release });
      else release();
    });
  });
  await page.clock.install();
  await page.goto('/');
  await page.getByTestId('run-shop').click();
  await page
    .getByRole('group', { name: 'Sent traffic' })
    .getByText(/\b1[2-9] of/u)
    .waitFor();
  await page.mouse.move(1, 1);
  isHolding = true;
  await waitUntil('the seconds to film', 60_000, () => held.length >= SECONDS.held);
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 1_000);
  const shots: Buffer[] = [];
  for (const [second, { release }] of held.slice(0, SECONDS.unfilmed + SECONDS.filmed).entries()) {
    release();
    for (let ms = 0; ms < 1_000; ms += FRAME_MS) {
      await advance(page);
      if (second >= SECONDS.unfilmed) shots.push(await page.screenshot());
    }
  }
  await page.close();
  const answers = held
    .slice(0, SECONDS.held)
    .map(({ text }) => dagTraffic.parse(JSON.parse(text).traffic));
  return { shots, answers };
}

function animatedPngOf(shots: readonly Buffer[]): Buffer {
  const frames = shots.flatMap((shot) => png.toRGBA8(png.decode(new Uint8Array(shot).buffer)));
  return Buffer.from(
    png.encode(
      frames,
      SIZE.width,
      SIZE.height,
      256,
      frames.map(() => FRAME_MS),
    ),
  );
}

/** Only what the picture shows. */
const shortened = (traffic: DagTraffic): DagTraffic => ({
  ...traffic,
  series: traffic.series.slice(-5),
  keys: traffic.keys.slice(0, 3),
});

const server = await ServerProcess.start();
const browser = await launchChromium();
try {
  const { shots, answers } = await film(browser, server.url);
  const { nodes, edges, layout } = await unwrap(getDag(new ApiDriver(server.url).client, 'shop'));
  const lines = [{ nodes, edges, layout }, ...answers.map(shortened)];
  await writeFile(REPLAY, lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
  const image = animatedPngOf(shots);
  if (image.length > BYTES_MAX)
    throw new Error(`The picture has ${image.length} bytes. Film fewer seconds.`);
  await writeFile(IMAGE, image);
  console.log(`${shots.length} frames in ${image.length} bytes`);
} finally {
  await browser.close();
  await server.dispose();
}
