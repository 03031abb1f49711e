// The rules of shields and of a handler's requests, on histories written by hand.
import { expect, test } from 'vitest';
import { shipKeyOf } from '../schedule/ship-step.ts';
import { checkShipments } from './check-shipments.ts';

const name = 'ship/0';
const LOST = { kind: 'machine-end' };

/** A run has booked a parcel, and is cancelled. */
function judged(isShielded, { booked, fails, hasCheckpoint, ...report }, ...more) {
  const values = new Map([
    [shipKeyOf(name, 'booked'), String(booked)],
    [shipKeyOf(name, 'handled'), '1'],
    [
      shipKeyOf(name, 'told'),
      JSON.stringify({ isCommitted: booked === 1, requests: 1, ...report }),
    ],
  ]);
  const history = [
    { kind: 'parcel', name },
    { kind: 'looked-up', name, status: 'cancelled' },
    { kind: 'effects', values },
    ...more,
  ];
  const clients = [[{ do: 'ship', name: 'ship', isShielded, hasCheckpoint, runs: [{ fails }] }]];
  return checkShipments(history, { clients }).map(({ kind }) => kind);
}

test('[EXIT5] a shielded node that has sent commits, unless a machine is taken for lost', () => {
  expect(judged(true, { booked: 1 })).toEqual([]);
  expect(judged(false, { booked: 0 })).toEqual([]);
  expect(judged(true, { booked: 0 })).toEqual(['broken-shield']);
  expect(judged(true, { booked: 0 }, LOST)).toEqual([]);
});

test('[EXIT5] a shield commits nothing if a later node of its segment throws', () => {
  expect(judged(true, { booked: 0, fails: true })).toEqual([]);
  expect(judged(true, { booked: 0, fails: true, hasCheckpoint: true })).toEqual(['broken-shield']);
});

test('[EXIT6] a handler has the committed result and every request, unless a machine is taken for lost', () => {
  expect(judged(false, { booked: 1, isCommitted: false })).toEqual(['clean-up']);
  expect(judged(false, { booked: 0, isCommitted: true }, LOST)).toEqual(['clean-up']);
  expect(judged(false, { booked: 0, requests: 0 })).toEqual(['clean-up']);
  expect(judged(false, { booked: 0, requests: 0 }, LOST)).toEqual([]);
});
