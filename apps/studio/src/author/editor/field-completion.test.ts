import { CompletionContext } from '@codemirror/autocomplete';
import { EditorState } from '@codemirror/state';
import { expect, test } from 'vitest';
import { completeFields, knownValues } from './field-completion.ts';

const order = {
  id: 'o7',
  'not a name': 1,
  user: { tier: 'gold' },
  items: [{ sku: 'tea' }, { sku: 'cup', gift: true }],
};

function offeredAfter(doc: string) {
  const extensions = knownValues.of(new Map([['order', order]]));
  const state = EditorState.create({ doc, extensions });
  return completeFields(new CompletionContext(state, doc.length, false));
}

test.each([
  ['return order.', ['id', 'user', 'items']],
  ['return { ...order?.user.', ['tier']],
  ['order.items[at].', ['sku', 'gift']],
  ['order.items.', ['length']],
  ['for (const item of order.items) {\n  item.', ['sku', 'gift']],
  ['order.items.map((one) => one.', ['sku', 'gift']],
  ['const who = order.user\nwho.', ['tier']],
  ['other.order.', undefined],
  ['reorder.', undefined],
  ['order.missing.', undefined],
])('%s offers %s', (doc, labels) => {
  expect(offeredAfter(doc)?.options.map(({ label }) => label)).toEqual(labels);
});

test('a completion replaces the word that was begun, and shows the value', () => {
  const offered = offeredAfter('order.i');
  expect(offered?.from).toBe('order.'.length);
  expect(offered?.options[0]).toMatchObject({ label: 'id', detail: '"o7"' });
});
