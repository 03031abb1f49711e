import { expect, test } from 'vitest';
import { smallText } from '../../../base/clock-glyph/small-vectors.ts';
import { vectorsOfPane } from './value-cards.ts';

const older = { version: { 'w1.1': 1_000_004 }, worker: 'w1' };
const newer = { version: { 'w1.1': 1_000_009 }, worker: 'w1' };
const timed = { version: { lww: 1_700_000_000_000_000 }, worker: 'w1' };

const textsOf = (panes: readonly Parameters<typeof vectorsOfPane>[0][number][]) =>
  panes.map((card) => smallText(vectorsOfPane([card], panes), card.version));

test('an old version in one pane and a new one in the other have different numbers', () => {
  expect(textsOf([older, newer])).toEqual(['{w1: 1}', '{w1: 2}']);
});

test('a timestamp in one pane adds no column to the other', () => {
  expect(textsOf([timed, newer])).toEqual(['{time: 1}', '{w1: 1}']);
});
