import type { InvocationStatus } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { START } from '../../base/blocks/drawing.ts';
import { NO_PREVIEW } from '../../base/blocks/preview.ts';
import type { FormValue } from '../../base/document/form-values.ts';
import { Drawer } from '../edits/testkit/drawer.ts';
import { fieldGroupsOf } from './fields.ts';
import { nodesAddedSince } from './new-cards.ts';
import { exemplaryRunOf } from './newest-run.ts';
import { deciderOf } from './passed-by.ts';
import { exampleTextsOf } from '../../base/run/again/fill-form.ts';

const runOf = (invocation: string, fields?: Partial<InvocationStatus>): InvocationStatus => ({
  invocation,
  status: 'succeeded',
  consistency: 'causal',
  startedAt: '2027-01-04T09:00:00Z',
  attempts: 1,
  ...fields,
});

test('the example is the newest published run that has not failed, if there is one', () => {
  const [draft, failed] = [runOf('a', { isDraft: true }), runOf('b', { status: 'failed' })];
  const waiting = runOf('c', { status: 'suspended' });
  expect(exemplaryRunOf([draft, failed, waiting, runOf('d')])).toBe(waiting);
  expect(exemplaryRunOf([draft, failed])).toBe(failed);
  expect(exemplaryRunOf([runOf('e', { deleted: true })])).toBeUndefined();
});

test('it lacks what the history has masked or not kept', () => {
  const request = { headers: { authorization: '[masked]' }, body: { id: 7 } };
  const texts = exampleTextsOf(runOf('a', { dag: 'd', arguments: { request: { request } } }));
  expect(JSON.parse(texts.get('request-request')!)).toEqual({ headers: {}, body: { id: 7 } });
  expect(exampleTextsOf(runOf('a', { arguments: { a: { b: '[not kept]' } } })).size).toBe(0);
});

test('it names a key only where a caller of the API has', () => {
  const run = { dag: 'd', arguments: { a: { note: { $ref: 'private' } } } };
  expect(exampleTextsOf(runOf('a', run)).size).toBe(1);
  expect(exampleTextsOf(runOf('a', { ...run, trigger: 'hook' })).size).toBe(0);
});

test('the fields that blocks use are listed without an example', () => {
  const drawer = new Drawer();
  drawer.add('keep', {
    block: 'put',
    key: { $field: 'request.id' },
    value: { $field: 'request.total' },
  });
  drawer.add('again', { block: 'get', key: { $field: 'request.id' } }, 'keep');
  const start = fieldGroupsOf(drawer.sketch, NO_PREVIEW, 'again').find(
    ({ source }) => source === START,
  );
  expect(start?.fields.map(({ name }) => name)).toEqual(['request', 'id', 'total']);
});

async function passedBy(tested: FormValue, used: FormValue) {
  const drawer = new Drawer();
  drawer.add('look', { block: 'request', method: 'GET', url: 'https://crm.example/contacts' });
  const conditions = [{ left: tested, test: 'is empty' }] as const;
  drawer.add('it', { block: 'if', match: 'all', conditions }, 'look');
  drawer.add('keep', { block: 'put', key: 'id', value: used }, 'it No');
  const known = (card: string) => (card === 'look' ? { result: { results: [] } } : undefined);
  const preview = await drawer.play({ body: {} }, { known });
  return [preview.cards.get('keep')?.isErrorMoot, deciderOf(drawer.sketch, preview, 'keep')];
}

test('a block that the example passes by is not at fault for a field of the other way', async () => {
  const [results, first] = [{ $field: 'look.results' }, { $field: 'look.results.0.id' }];
  const note = { $field: 'request.note' };
  expect(await passedBy(results, first)).toEqual([true, 'look']);
  expect(await passedBy(note, note)).toEqual([true, START]);
  expect(await passedBy(note, first)).toEqual([undefined, START]);
});

test('a node that takes the name of a deleted one is new since the last run', () => {
  const drawer = new Drawer();
  drawer.add('feed', { block: 'get', key: 'a' });
  drawer.add('stays', { block: 'get', key: 'b' });
  const { done } = drawer.history;
  drawer.remove('feed');
  drawer.add('feed', { block: 'get', key: 'c' });
  expect([...nodesAddedSince(drawer.history, done)]).toEqual(['feed']);
});
