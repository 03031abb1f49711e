import { expect, test } from 'vitest';
import { experimentOf } from '../testkit/lab-experiments.ts';
import { bundleLab } from './bundle-lab.ts';
import { callInIsolate } from './call-in-isolate.ts';

const LAB = await bundleLab();

test('a saved test finds no process, network or modules', async () => {
  const guest = `() => {
    const real = ({}).constructor.constructor('return this')();
    const found = ['JSON', 'process', 'require', 'WebSocket'].filter((name) => name in real);
    // The isolate's own fetch only asks its host, which here answers with nothing.
    await real.fetch('http://127.0.0.1:1').then(() => found.push('fetch'), (e) => e.code && found.push(e.code));
    await Function('return import("node:fs")')().then(() => found.push('fs'), () => {});
    throw new Error('found [' + found + ']');
  }`;
  expect(
    await callInIsolate(LAB, { name: 'replay', experiment: experimentOf({ guest }) }),
  ).toMatchObject({
    value: { unfinishedReason: expect.stringContaining('found [JSON]') },
  });
});

test('an endless loop in a saved test is stopped and named', async () => {
  const experiment = experimentOf({ spin: '() => { for (;;); }' });
  expect(
    await callInIsolate(LAB, { name: 'replay', experiment }, { sliceMs: 2_000 }),
  ).toMatchObject({
    failure: { detail: expect.stringMatching(/^The function spin computed for 2 s/u) },
  });
});
