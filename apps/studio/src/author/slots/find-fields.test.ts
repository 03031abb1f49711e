import { expect, test } from 'vitest';
import { START } from '../../base/blocks/drawing.ts';
import { LOOKS } from '../../base/blocks/looks.ts';
import { PARTS } from '../drawing/form-edits.ts';
import type { FieldGroup } from '../example/fields.ts';
import { findFields } from './find-fields.ts';

const group = (
  source: string,
  node: string,
  names: readonly string[],
  isUsable = true,
): FieldGroup => ({
  ...{ source, title: node, note: undefined, isUsable },
  fields: ['', ...names].map((name) => ({
    chip: { $field: name === '' ? node : `${node}.${name}` },
    ...{ name: name || node, depth: name === '' ? 0 : 1, look: LOOKS.function },
    ...{ value: 1, mayBeMissing: false, isStored: false },
  })),
});

const GROUPS = [
  group(START, 'request', ['paid', 'idle', 'id', 'lines']),
  group('user', 'user', ['name']),
  group('later', 'later', ['id'], false),
];

test.each([
  ['id', ['request.id', 'request.idle', 'request.paid']],
  ['lines[0].sku', ['request.lines.0.sku']],
  ['user.address.city', ['user.address.city']],
  ['coupon', ['request.coupon', 'user.coupon']],
  ['headers.X-Event', [`${PARTS}.headers.x-event`]],
  ['headers', ['request.headers', 'user.headers']],
  ['no such field', []],
])('%s finds %j', (query, paths) => {
  expect(findFields(GROUPS, query).map(({ chip }) => chip)).toEqual(
    paths.map(($field) => ({ $field })),
  );
});
