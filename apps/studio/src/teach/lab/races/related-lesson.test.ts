import { allLevels } from '@stormglass/core';
import { expect, test } from 'vitest';
import { lessonOnAnomaly, lessonOnRemedy, lessonTitles } from './related-lesson.ts';

const shipped = Object.values(
  import.meta.glob('../../../../../../lessons/*.md', {
    query: '?raw',
    import: 'default',
    eager: true,
  }),
);

test.for(Object.entries(lessonTitles))(
  'the lesson %s is shipped under its title',
  ([id, title]) => {
    expect(shipped.join('')).toContain(`id: ${id}\ntitle: ${title}\n`);
  },
);

test.for([
  ['writeSkew', ['seats', 'seats'], 'the-lost-passenger'],
  ['writeSkew', ['ann', 'ben'], 'nobody-at-the-light'],
  ['missedCause', ['answer', 'question'], 'an-answer-without-a-question'],
  [undefined, ['seats'], undefined],
])('%s on %s leads to %s', ([anomaly, keys, lesson]) => {
  const witnesses = keys.map((key) => ({ label: 'a read', key, anomaly }));
  expect(lessonOnAnomaly({ witnesses })).toBe(lesson);
});

test.for([
  ['broken holds broken broken broken holds', 'one-trip-two-prices'],
  ['broken broken broken broken broken holds', 'a-causal-cut'],
  ['broken searching holds holds holds holds', undefined],
  ['broken broken broken broken broken broken holds', 'nobody-at-the-light'],
  ['broken broken broken broken broken broken broken', undefined],
])('a rule with the levels %s leads to %s', ([conclusions, lesson]) => {
  const at = (level) => conclusions.split(' ')[allLevels.indexOf(level)];
  expect(lessonOnRemedy(at)).toBe(lesson);
});

test('two merges after a read are a write skew, since no update is lost', () => {
  const witnesses = ['get', 'merge', 'get', 'merge'].map((operation) => ({
    anomaly: 'writeSkew',
    key: 'guests',
    access: { operation },
  }));
  expect(lessonOnAnomaly({ witnesses })).toBe('nobody-at-the-light');
});
