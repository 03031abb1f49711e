import type { RunGroup } from '@stormglass/contract';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test, vi } from 'vitest';
import { createStore } from 'zustand/vanilla';
import { Drawer } from '../author/edits/testkit/drawer.ts';
import { GroupCard } from '../inspect/runs/GroupCard.tsx';

const TIME = '2027-01-04T17:18:23.000Z';
const message = 'The run sent a POST of all-item[3] to shop.example.';
const run = {
  invocation: 'i',
  dag: 'sync',
  startedAt: TIME,
  needsPerson: [{ group: 'g', message }],
};

function drawnBox() {
  const drawer = new Drawer();
  drawer.add('all', { block: 'each', list: [], match: 'all', conditions: [] });
  drawer.add('keep', { block: 'put', key: 'k', value: 1 }, { kind: 'box', box: 'all' });
  return drawer.sketch.document;
}

// The card is rendered without a server, as if its run and that run's program had been loaded.
vi.mock('../base/backend/backend.ts', () => ({
  useBackend: () => ({}),
  nowOf: () => new Date(TIME),
}));
vi.mock('../base/backend/use-rights.ts', () => ({ useShowsActions: () => false }));
vi.mock('../base/backend/queries.ts', () => ({
  useSnapshot: () => ({ value: { dag: drawnBox() } }),
  useRequest: () => ({}),
}));
vi.mock('../base/ui/Button.tsx', () => ({ Button: () => null, IconButton: () => null }));
vi.mock('../inspect/runs/worklist.ts', () => ({
  Worklist: class {
    state = createStore(() => ({ rows: [{ run }], unloaded: 0, isLoaded: true }));
  },
}));

function markupOf(facts: Partial<RunGroup>): string {
  const group: RunGroup = {
    id: 'g',
    status: 'failed',
    dag: 'sync',
    cause: 'No.',
    runs: 1,
    from: TIME,
    to: TIME,
    ...facts,
  };
  return renderToStaticMarkup(
    createElement(GroupCard, { group, startsExpanded: false, isNearTop: true, needsPerson: true }),
  );
}

test('To do names the drawn box in a message about a request', () => {
  expect(markupOf({ concern: 'repeated-request' })).toContain('a POST of item 4 of all to');
});

test('To do names the drawn box in the heading of a failure', () => {
  expect(markupOf({ node: 'all-list' })).toContain('all’s list failed: No.');
});
