import fc from 'fast-check';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { joinGroupsOf } from './join-groups.tsx';
import { Shares } from './Shares.tsx';
import { columnsOf, linesOf, widthOf } from './vector-columns.ts';
import { Vector } from './Vector.tsx';
import { VersionTable } from './VersionTable.tsx';

const valuesOf = (markup: string, attribute: string) =>
  Array.from(markup.matchAll(new RegExp(` ${attribute}="([^"]*)"`, 'gu')), ([, value]) => value);
const textOf = (markup: string) => markup.replaceAll(/<[^>]*>/gu, '').trim();

test('a vector has the real counts as its text, and all entries as its label', () => {
  const version = { 'w1.1-2': 1_000_358, 'w1.1': 1_000_009, 'w1.1~t0clof': 2_000_008, 'api.1': 2 };
  const markup = renderToStaticMarkup(<Vector version={version} holder="w1" />);
  expect(valuesOf(markup, 'aria-label')).toEqual(['{API: 2, w1: 2M+8, w1-2: 358}']);
  expect(textOf(markup)).toBe('2 2M+8 358');
});

test('two siblings, their join and the put that read them have their verdicts and arrows', () => {
  const rows = [
    { name: 'A', version: { 'w1.1': 1_000_110, 'w2.1': 1_000_120 } },
    { name: 'B', version: { 'w2.1': 1_000_123 } },
  ];
  const put = { name: 'C', version: { 'w1.1': 1_000_110, 'w2.1': 1_000_125 } };
  const markup = renderToStaticMarkup(
    <VersionTable title="k" groups={joinGroupsOf({ rows, reader: 'C', put })} />,
  );
  expect(valuesOf(markup, 'aria-label').slice(1)).toEqual([
    '{w1: 110, w2: 120}',
    '{w1: 0, w2: 123}',
    '{w1: 110, w2: 123}',
    '{w1: 110, w2: 125}',
  ]);
  expect(valuesOf(markup, 'data-verdict')).toEqual(['concurrent', 'covers']);
  expect(valuesOf(markup, 'data-sign')).toEqual(['up', 'down']);
  expect(textOf(markup)).toContain('A is ahead in w1, and B in w2.');
  expect(textOf(markup)).toContain('C covers both It raises w2 from 123 to 125.');
});

test('a counter has a share for each slot, over all eras, and they add up', () => {
  const amounts = { 'w2.1': 120, 'w2.1~t0clof': 1, 'w2.1-2': 110, 'api.1': -5 };
  const shares = Object.entries(amounts).map(([writer, amount]) => ({ writer, amount }));
  const markup = renderToStaticMarkup(<Shares shares={shares} />);
  expect(valuesOf(markup, 'data-share')).toEqual(['-5', '121', '110']);
  expect(valuesOf(markup, 'data-total')).toEqual(['226']);
});

test('wrapped lines keep every column, and each fits its room', () => {
  const slot = fc.tuple(fc.integer({ min: 1, max: 8 }), fc.constantFrom('', '-2', '-3', '-12'));
  const entry = fc.tuple(
    slot.map(([worker, suffix]) => `w${worker}.1${suffix}`),
    fc.integer({ min: 1_000_001, max: 4_999_999 }),
  );
  fc.assert(
    fc.property(
      fc.array(entry, { maxLength: 30, size: 'max' }),
      fc.integer({ min: 6, max: 60 }),
      (entries, roomEm) => {
        const columns = columnsOf([Object.fromEntries(entries)]);
        const lines = linesOf(columns, roomEm);
        expect(lines.flat()).toEqual(columns);
        expect(lines.filter((line) => widthOf(line) > roomEm)).toEqual([]);
      },
    ),
  );
});
