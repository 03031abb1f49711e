import { noteIdOf } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { invocationId } from '../protocol/invocation-id.ts';
import { maskLinks } from './link-text.ts';

const NOW_MS = Date.UTC(2030, 0);
const SIGNATURE = 'Ab-_0123456789abcdefgh';

test.each([invocationId(NOW_MS, 0), invocationId(NOW_MS, 0.5, 'm2'), noteIdOf('a note')])(
  'a link of %s is masked alike for every signature, whole or cut, in each spelling',
  (run) => {
    const start = `http://shop/resume/${run}/YXBwcm92ZQ/`;
    for (const spell of [String, encodeURIComponent, (text: string) => text.replaceAll('/', '\\/')])
      for (const signature of [SIGNATURE, 'A', 'x'])
        expect(maskLinks(`${spell(start + signature)} ok`)).toBe(`${spell(start)}[masked] ok`);
  },
);

test('another URL that contains the same word is not masked', () => {
  const address = 'https://jobs.example/resume/stefanie/2030/pdf';
  expect(maskLinks(address)).toBe(address);
});
