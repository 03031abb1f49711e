import { expect, test } from 'vitest';
import { argumentRowsOf } from './argument-source.ts';

test('each argument says where it came from, and what has not arrived is awaited', () => {
  const edges = [
    { from: 'inc', to: 'sq', parameter: 'x' },
    { from: 'other', to: 'sq', parameter: 'y' },
    { from: 'inc', to: 'else', parameter: 'z' },
  ];
  expect(argumentRowsOf('sq', { arguments: { x: '5', by: '{"a":1}' } }, edges)).toEqual([
    { parameter: 'x', text: '5', source: 'result of inc', from: 'inc' },
    { parameter: 'by', text: '{\n  "a": 1\n}', source: 'given to the run', from: undefined },
    { parameter: 'y', text: undefined, source: 'result of other', from: 'other' },
  ]);
});
