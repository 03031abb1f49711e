import { expect, it } from 'vitest';
import { headlineOf, sidesOf } from './composition-view.ts';

const rows = (medians: Record<string, number>) =>
  Object.entries(medians).map(([name, medianMs]) => ({ name, medianMs }));
const figuresWith = (measured: Record<string, number>) => ({
  cores: '2',
  source: 'A paper',
  published: rows({ Cloudburst: 4, 'AWS Step Functions': 400, 'AWS Lambda': 40 }),
  measured: rows(measured),
});

it.each([
  [
    { Stormglass: 3, workerd: 1 },
    'milliseconds, and workerd is faster',
    'Stormglass takes 3 times as long as workerd.',
  ],
  [
    { Stormglass: 0.5, workerd: 1 },
    'under a millisecond, and workerd is slower',
    'workerd takes 2 times as long as Stormglass.',
  ],
  [
    { Stormglass: 2.1, workerd: 2 },
    'milliseconds, and workerd is as fast',
    'Stormglass takes about as long as workerd.',
  ],
  [{ Stormglass: 3 }, 'milliseconds', ''],
])('computes the headline and the finding from %j', (measured, headline, finding) => {
  expect(headlineOf(figuresWith(measured), 'all')).toBe(`Stormglass takes ${headline}`);
  expect(sidesOf(figuresWith(measured), 'all')[1]?.finding).toBe(finding);
});

it('gives each side its own scale', () => {
  const sides = sidesOf(figuresWith({ Stormglass: 4, workerd: 1 }), 'all');
  expect(sides.map(({ bars }) => bars.map(({ length }) => length))).toEqual([
    [0.01, 0.1, 1],
    [0.25, 1],
  ]);
});

it('names the source of every part, and keeps Cloudburst out of the first', () => {
  const figures = figuresWith({});
  expect(sidesOf(figures, 'published')).toMatchObject([{ footnote: 'A paper' }]);
  expect(sidesOf(figures, 'lambda')).toMatchObject([{ footnote: 'A paper' }]);
  expect(JSON.stringify(sidesOf(figures, 'lambda'))).not.toContain('Cloudburst');
  expect(headlineOf(figures, 'lambda')).toBe('Two tiny functions take 40 ms');
});
