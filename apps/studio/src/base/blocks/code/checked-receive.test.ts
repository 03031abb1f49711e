import { expect, test } from 'vitest';
import receive from './checked-receive.ts';

const [ID, DIGITS] = [17_841_405_822_304_914, '17841405822304914'];

test.each([
  [{ id: ID, mass: 1e20 }, `{"id": ${DIGITS}, "mass": 1e20}`, { id: DIGITS, mass: 1e20 }],
  [{ ids: [ID], n: 2 }, `{"ids": [${DIGITS}], "n": 1}`, { ids: [DIGITS], n: 2 }],
  [{ id: ID, file: new Uint8Array(1) }, undefined, { id: DIGITS, file: new Uint8Array(1) }],
])('the start gives the long ids of %j as strings, with the text %s', (body, text, fields) => {
  expect(receive({ body, text })).toEqual(fields);
});
