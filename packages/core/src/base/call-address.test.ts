import { expect, test } from 'vitest';
import { callAddress, parseCallAddress } from './call-address.ts';
import { callIdOf, nestedCallId, retriedCallId } from './call-id.ts';

test('a call address leads back to its call', () => {
  const place = { executor: 'w1/e2', invocation: 'imibq6y9p3', attempt: 12, node: 'by-month' };
  expect(parseCallAddress(callAddress(place))).toEqual(place);
});

test.each(['', 'w1/e1', '#i.1.n', 'w1/e1#i.x.n', 'w1/e1#i.1.'])(
  '%j is not a call address',
  (text) => {
    expect(parseCallAddress(text)).toBeUndefined();
  },
);

test('each retry has an address of its own, which names the same path', () => {
  const ship = callIdOf('ship');
  const ids = [
    nestedCallId(ship, '/label'),
    nestedCallId(retriedCallId(ship, 1), '/label'),
    retriedCallId(nestedCallId(ship, '/label'), 1),
  ];
  const addresses = ids.map(({ path: node, name }) =>
    callAddress({ executor: 'w1/e1', invocation: 'i1', attempt: 1, node, name }),
  );
  expect(new Set(addresses).size).toBe(3);
  const places = addresses.map((address) => parseCallAddress(address)!);
  expect(places.map(({ node }) => node)).toEqual(['ship/label', 'ship/label', 'ship/label']);
  expect(places.map((place) => callAddress(place))).toEqual(addresses);
});
