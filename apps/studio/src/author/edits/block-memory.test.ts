// What a block keeps when it is moved or changed.
import { expect, test } from 'vitest';
import { innerBlockOf, movedBlockCommands } from '../canvas/clipboard.ts';
import { renameCommands } from '../drawing/card-edits.ts';
import { rowOf } from '../drawing/form-edits.ts';
import { BLANK_FORMS } from './testkit/blank-forms.ts';
import { Drawer } from './testkit/drawer.ts';

const REQUEST = { block: 'request', method: 'POST', url: 'https://shop.example/orders' } as const;

test('a request that is cut and pasted in a box keeps its first name, and a copy does not', () => {
  const [drawer, box] = [new Drawer({ nodes: [] }), { kind: 'box', box: 'all' } as const];
  drawer.add('all', { ...BLANK_FORMS.each, list: [1] });
  drawer.add('charge', REQUEST, box);
  drawer.add('mail', REQUEST, box);
  drawer.edit(renameCommands(drawer.sketch, 'charge', 'bill'));
  const { form, firstId } = innerBlockOf(drawer.copy('bill').nodes);
  drawer.remove('bill');
  for (const id of ['moved', 'copied']) {
    drawer.add(id, form, box);
    drawer.edit(movedBlockCommands(drawer.sketch, id, firstId));
  }
  const names = rowOf(drawer.sketch.card('all')).map((step) => step.firstId ?? step.id);
  expect(names).toEqual(['mail', 'charge', 'copied']);
});

test.each([
  [{ url: `${REQUEST.url}?limit=100` }, true],
  [{ url: 'https://other.example/orders' }, undefined],
  [{ method: 'GET' }, undefined],
])('after the change %j, isTested of the pages is %s', (change, isTested) => {
  const drawer = new Drawer({ nodes: [] });
  const pages = { by: 'link', next: ['next'], items: [], atMost: 20, isTested: true } as const;
  drawer.add('list', { ...REQUEST, pages });
  drawer.change('list', { ...REQUEST, pages, ...change });
  expect(drawer.sketch.card('list').form.pages.isTested).toBe(isTested);
});
