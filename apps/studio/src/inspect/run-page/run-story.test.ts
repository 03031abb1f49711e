import { expect, test } from 'vitest';
import { changedFieldsOf } from './run-story.ts';

test.each([
  [
    '{"id":7,"state":"open"}',
    '{"id":7,"state":"paid"}',
    [{ name: 'state', was: 'open', is: 'paid' }],
  ],
  [null, '{"id":7}', [{ name: 'id', is: '7' }]],
  ['{"a":1,"b":2}', '{"a":2,"note":"lo', [{ name: 'a', was: '1', is: '2' }]],
  ['{"a":1}', '{"a":1}', undefined],
  ['7', '8', undefined],
])('from %s to %s, the changed fields are %j', (before, after, fields) => {
  expect(changedFieldsOf(before, after)).toEqual(fields);
});
