// The folder that init makes, checked by the real compiler.
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const COMMAND = join(import.meta.dirname, '../../../../tools/launch/package/stormglass.mjs');

test('after init, tsc knows cloud and the web with nothing installed, and init keeps what is there', () => {
  const sources = {
    'typed.ts': `export const handler = async (event: { url: string }, { cloud }: LambdaContext) => {
      // @ts-expect-error -- the type argument counts
      const text: string | undefined = await cloud.get<number>('n');
      // @ts-expect-error -- only a lattice can be merged
      await cloud.merge('n', { kind: 1 });
      return new Response(text ?? (await fetch(new URL(event.url))).statusText + process.env.A);
    };`,
    'plain.js': `/** @param {Cloud} cloud */
    module.exports = (key, cloud) =>
      // @ts-expect-error -- there is no such method
      cloud.gett(key);`,
    'hello.js': 'export default () => 1',
  };
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-folder-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'functions'));
  for (const [name, source] of Object.entries(sources))
    writeFileSync(join(folder, 'functions', name), source);
  const init = [COMMAND, 'init', folder];
  execFileSync(process.execPath, init, { stdio: 'pipe' });
  expect(readdirSync(join(folder, 'functions'))).toEqual(['hello.js', 'plain.js', 'typed.ts']);
  rmSync(join(folder, 'functions/hello.js'));
  execFileSync(process.execPath, init, { stdio: 'pipe' });
  const tsc = join(import.meta.dirname, '../../../../node_modules/.bin/tsc');
  for (const project of [folder, join(import.meta.dirname, '../../../../examples')])
    expect(execFileSync(tsc, ['-p', project], { encoding: 'utf8' })).toBe('');
});
