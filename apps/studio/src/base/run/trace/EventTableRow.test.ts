import type { EventRecord } from '@stormglass/contract';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { DrawnTextContext } from '../../blocks/drawn-names.ts';
import { EventTableRow } from './EventTableRow.tsx';

const origin = {
  ...{ seq: 1, at: 1, invocation: 'i', attempt: 1, worker: 'w1', executor: 'w1/e1' },
  node: 'each-rows-item[0]',
};

const drawn = (text: string) => text.replaceAll(origin.node, 'id 7 of each-rows');

function markupOf(record: EventRecord): string {
  const row = createElement(EventTableRow, {
    ...{ record, rowIndex: 1, afterUs: 0, waitedUs: undefined, conflict: undefined },
    ...{ isSelected: false, isUncommitted: false, isTabStop: false, relation: undefined },
    onSelect() {},
    onOpen() {},
  });
  return renderToStaticMarkup(createElement(DrawnTextContext, { value: drawn }, row));
}

test('an event of an item names the box that was drawn', () => {
  const markup = markupOf({ kind: 'function.started', ...origin, function: 'blockRow' });
  expect(markup).toContain('id 7 of each-rows');
  expect(markup).not.toContain(origin.node);
});

test('a log line keeps its text', () => {
  const text = `saw ${origin.node}`;
  expect(markupOf({ kind: 'log', ...origin, level: 'info', text })).toContain(text);
});
