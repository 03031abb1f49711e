import { encodedEntry, RUN_LINE } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { SuspectEntries } from './suspect-entries.ts';

const hitOf = (value) =>
  JSON.stringify({ key: 'k', etag: '9pw3', preview: JSON.stringify(value) }).slice(1, -1);

const lineOf = (hits, fields = []) =>
  encodedEntry(
    { at: 1, kind: RUN_LINE, text: JSON.stringify({ events: 's*f', fields }), hits },
    'w1',
  );

test('a run line is suspect if its head or one of its hits is, also when it is seen again', () => {
  const suspects = new SuspectEntries();
  const [plain, secret] = [hitOf({ name: 'Ann' }), hitOf({ password: 'a' })];
  const lines = [lineOf([plain]), lineOf([plain, secret]), lineOf([plain], [{ token: 'a' }])];
  for (let round = 0; round < 2; round += 1)
    expect(lines.map((line) => suspects.has(line))).toEqual([false, true, true]);
});
