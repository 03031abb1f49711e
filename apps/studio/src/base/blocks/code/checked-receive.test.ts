import { expect, test } from 'vitest';
import receive from './checked-receive.ts';

const [ID, DIGITS] = [17_841_405_822_304_914, '17841405822304914'];
const ODD = '9007199254740993';
const ROUND = '100000000000000000000000';

test.each([
  [{ id: ID, mass: 1e20 }, `{"id": ${DIGITS}, "mass": 1e20}`, { id: DIGITS, mass: 1e20 }],
  // From 1e21 on, JavaScript prints a number with an exponent.
  [{ id: 1e23, mass: 6e24 }, `{"id": ${ROUND}, "mass": 6e24}`, { id: ROUND, mass: 6e24 }],
  [{ id: -1.5e23 }, `{"id": -15${ROUND.slice(2)}}`, { id: `-15${ROUND.slice(2)}` }],
  // The server has already made a string of an id that no number can hold.
  [{ id: ODD, mass: 1e20 }, `{"id": ${ODD}, "mass": 1e20}`, { id: ODD, mass: 1e20 }],
  // A retry has changed the id to its neighbour, which is the same number.
  [{ id: 2 ** 53 }, `{"id": ${ODD}}`, { id: '9007199254740992' }],
  [{ ids: [ID], n: 2 }, `{"ids": [${DIGITS}], "n": 1}`, { ids: [DIGITS], n: 2 }],
  [{ id: ID, file: new Uint8Array(1) }, undefined, { id: DIGITS, file: new Uint8Array(1) }],
])('the start gives the long ids of %j as strings, with the text %s', (body, text, fields) => {
  expect(receive({ body, text })).toEqual(fields);
});
