import { expect, test } from 'vitest';
import { deposit } from '../start/deposit.ts';
import { readExperimentFile } from './experiment-file.ts';
import { decodeLink } from './decode-link.ts';
import { encodeLink } from './encode-link.ts';

const experiment = { ...deposit, title: 'Grüße 🌩' };
const json = JSON.stringify(experiment);
const refusal = (reason: string) => ({ ok: false, reason: expect.stringContaining(reason) });

async function linkOf(text: string): Promise<string> {
  const deflated = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  return `#x=${btoa(String.fromCodePoint(...(await new Response(deflated).bytes())))}`;
}

test('a link survives line wrapping, but no cut goes unnoticed', async () => {
  const link = await encodeLink(experiment);
  const hash = link.ok ? link.hash : '';
  expect(await decodeLink(`${hash.slice(0, 70)}%20${hash.slice(70)}).`)).toEqual({
    ok: true,
    value: experiment,
  });
  for (const end of [3, 100, -4, -1])
    expect(await decodeLink(hash.slice(0, end))).toEqual(refusal('cut off'));
});

test('an experiment that is too large for a link names its size', async () => {
  const title = btoa(String.fromCodePoint(...crypto.getRandomValues(new Uint8Array(9_700))));
  expect(await encodeLink({ ...experiment, title })).toEqual(refusal('14 KB. A link holds 8.'));
});

test.each([
  ['unpacks to more than 2 MB', ' '.repeat(5e6)],
  ['is nested too deeply', '['.repeat(1e5)],
  ['does not parse as JSON', '{"stormglass": 1,'],
  ['holds no experiment', '[]'],
  ['has format 3', '{"stormglass": 3}'],
  ['has an error in dag: it is missing', '{"stormglass": 1}'],
])('refuses a link that %s', async (reason, text) => {
  expect(await decodeLink(await linkOf(text))).toEqual(refusal(`This link ${reason}`));
});

test('a file may have a byte order mark, and be UTF-16', async () => {
  const marked = `\uFEFF${json}`;
  const utf16 = Uint16Array.from(marked.split(''), (unit) => unit.codePointAt(0) ?? 0);
  for (const content of [marked, utf16])
    expect(await readExperimentFile(new File([content], 'a.json'))).toEqual({
      ok: true,
      value: experiment,
    });
});
