import { playStory } from '@stormglass/lessons/engine';
import { assert, expect, test } from 'vitest';
import { rowsOf } from '../stage/rows.ts';
import { wholeScript } from '../stage/script.ts';
import { layOutLanes, routesBetween } from './lane-layout.ts';

test('an arrow keeps its distance from a card that it passes', async () => {
  const lines = [
    'init aboard=10',
    'ann.count@A get aboard',
    'ben.count@B get aboard',
    'ann.count@A put aboard=11',
    'ben.count@B put aboard=11',
    'cleo.total@C all aboard',
  ];
  const story = await playStory(lines, 'lww');
  const { cards } = layOutLanes(story, rowsOf([story], wholeScript(lines, 'lww')), 6, 762);
  const [store, , bensRead, annsWrite] = cards;
  assert(store && bensRead && annsWrite);
  const points = routesBetween(store, bensRead, cards).flat();
  expect(points).not.toEqual([]);
  expect(annsWrite.x - Math.max(...points.map(([x]) => x))).toBeGreaterThan(12);
});
