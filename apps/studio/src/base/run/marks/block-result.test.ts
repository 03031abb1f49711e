import { expect, test } from 'vitest';
import { FORM_FUNCTIONS } from '../../document/forms.ts';
import { skipCause } from '../../text/skip-cause.ts';
import { blockOutcomeLabel, itemWordsOf, resultWordsOf } from './block-result.ts';

const FIND = { block: 'find', prefix: 'a:', limit: { atMost: 2 } };
const PAGED = { block: 'request', method: 'GET', url: 'https://a.example', pages: {} };

test.each([
  [{ block: 'put', onlyIfNew: true }, '{"isNew":true}', 'New, so it put the value'],
  [{ block: 'put', onlyIfNew: true }, '{"isNew":false}', 'Exists, so it put nothing'],
  [{ block: 'put' }, '{"isNew":true}', undefined],
  [{ block: 'if', conditions: [] }, '{"ok":false}', 'No'],
  [FIND, '{"rows":[{"key":"a:1"}],"hasMore":false}', 'found 1 key'],
  [FIND, '{"rows":[1,2],"hasMore":true}', 'stopped at 2 keys'],
  [FIND, '{"rows":[{"key":"a:1"},{"ke', 'found keys'],
  [PAGED, '{"items":[1,2,3],"pages":2}', '3 items on 2 pages'],
  [PAGED, '{"items":[1,2,3],"pages":2,"hasMore":true}', '3 items, stopped at 2 pages'],
  [PAGED, '{"items":[1,2,', 'read its pages'],
])('the card of %j with the result %s says %j', (form, json, text) => {
  const node = { id: 'a', function: FORM_FUNCTIONS[form.block], arguments: { form } };
  expect(resultWordsOf(node, json)?.text).toBe(text);
});

test('a box has no tick if all of its items have failed', () => {
  expect(itemWordsOf(1, 1)).toEqual({ text: 'its only item failed', isFailure: true });
  expect(itemWordsOf(5, 1)).toEqual({ text: '1 of 5 items failed', isFailure: false });
  expect(itemWordsOf(5, 0)).toEqual({ text: '5 items' });
});

test('a block behind an outcome that was not taken names the outcome, and not its condition', () => {
  const form = { block: 'put', onlyIfNew: true };
  const nodes = [{ id: 'claim', function: 'blockPut', arguments: { form } }];
  const edges = [{ from: 'claim', to: 'find', when: 'result.isNew' }];
  const skipped = { node: 'find', because: 'no-edge-taken' } as const;
  expect(skipCause(skipped, edges, () => 'succeeded', nodes, blockOutcomeLabel)).toBe(
    'claim did not say New',
  );
});
