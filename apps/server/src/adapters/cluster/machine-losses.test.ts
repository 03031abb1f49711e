import { CONTROLLER } from '@stormglass/runtime';
import { expect, test } from 'vitest';
import { logLosses } from './machine-losses.ts';

const machine = (id, more = {}) => ({
  id,
  incarnation: 1,
  address: `${id}.test:4700`,
  state: 'ready',
  leaseMs: 4_000,
  ...more,
});
const viewOf = (machines, holders) => ({
  machines,
  holders: new Map(Object.entries(holders).map(([store, id]) => [store, { machine: id }])),
});

/** The warnings for these views, which come a second apart. */
function warningsOf(...views) {
  const warnings = [];
  let nowMs = 0;
  const onChange = logLosses({ warn: (_fields, text) => warnings.push(text) }, () => nowMs);
  for (const [at, view] of views.slice(1).entries()) {
    nowMs += 1_000;
    onChange(view, views[at]);
  }
  return warnings;
}

const [m2, m3] = [machine('m2'), machine('m3')];
const healed = viewOf([m2, m3], { s1: 'm2', s2: 'm3', [CONTROLLER]: 'm2' });
const withFirst = (more) =>
  viewOf([machine('m1', more), m2, m3], { s1: 'm1', s2: 'm1', [CONTROLLER]: 'm1' });

test('a lost machine is one warning, with its address, the cause and what became of its keys', () => {
  expect(warningsOf(withFirst(), viewOf([m2, m3], { s1: 'm2' }), healed, healed)).toEqual([
    'Machine m1 at m1.test:4700 is lost. It stopped reporting to the database: it has died, hangs, or cannot reach the database. ' +
      'The keys of its 2 storage nodes were unavailable for 5.0 s or more, and are now on m2, m3. m2 is the controller now.',
  ]);
  expect(warningsOf(withFirst({ trouble: 'unlinked' }), healed)).toEqual([
    expect.stringContaining('could not reach other machines'),
  ]);
});

test('a machine that stops in order is no warning', () => {
  expect(warningsOf(withFirst({ state: 'draining' }), healed)).toEqual([]);
});
