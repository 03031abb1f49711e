import { type TriggerDetail, triggerDetail } from '@stormglass/contract';
import { NEWEST_EDITION } from '@stormglass/core';
import { expect, test } from 'vitest';
import { fromDagBody } from '../../base/document/document.ts';
import { FORM_PORTS } from '../../base/document/forms.ts';
import { openEndpointsOf } from './open-endpoints.ts';

const block = { id: 'get', function: 'blockGet', arguments: { form: { block: 'get', key: 'k' } } };
const own = { id: 'list', function: 'list' };
const callees = new Map([
  ['blockGet', { parameters: [...FORM_PORTS], optional: [...FORM_PORTS] }],
  ['list', { parameters: ['cursor'], optional: ['cursor'] }],
]);
const endpoint = (more: object): TriggerDetail =>
  triggerDetail.parse({
    ...{ name: 'hook', dag: 'shop', etag: '"1"', enabled: true },
    http: { method: 'POST', path: '/hook', auth: 'none' },
    ...more,
  });
const found = (more: object, nodes = [block, own]) =>
  openEndpointsOf(
    { name: 'shop', document: fromDagBody({ nodes }) },
    [endpoint(more)],
    callees,
    () => undefined,
  );

test('closing takes the ports of the blocks from a caller, and leaves those of functions', () => {
  for (const more of [{}, { edition: NEWEST_EDITION, open: ['get.form', 'list.cursor'] }])
    expect(found(more)).toMatchObject([
      {
        close: {
          name: 'hook',
          etag: '"1"',
          body: { open: ['list.cursor'], http: { path: '/hook' } },
        },
      },
    ]);
});

test('a closed endpoint, and any of a DAG without such blocks, is no hindrance', () => {
  expect(found({ edition: NEWEST_EDITION })).toEqual([]);
  expect(found({ open: ['list.cursor'] })).toEqual([]);
  expect(found({}, [own])).toEqual([]);
});

test('the endpoint of a DAG that runs this one is named, and cannot be closed from here', () => {
  expect(found({ dag: 'outer' })).toEqual([{ name: 'hook', dag: 'outer', close: undefined }]);
});
