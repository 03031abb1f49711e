import { labExampleIds } from '@stormglass/lessons/read';
import { expect, test } from 'vitest';
import { idOfExample, labExamples } from './examples.ts';

test('a lecture may link to exactly the examples of the menu', () => {
  expect(labExamples.map(idOfExample)).toEqual(labExampleIds);
});
