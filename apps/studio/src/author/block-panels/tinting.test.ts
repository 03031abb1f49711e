import fc from 'fast-check';
import { expect, test } from 'vitest';
import { UNKNOWN } from '../../base/blocks/preview.ts';
import { jsonPieces, pairPieces, type Piece, textPieces } from './tinting.ts';

const [ID, NAME] = [{ $field: 'request.id' }, { $field: 'request.name' }];

const marked = (pieces: readonly Piece[]): string =>
  pieces.map(({ text, chip }) => (chip === undefined ? text : `‹${text}›`)).join('');

test('the values from fields are marked, also inside a text', () => {
  const form = { order: ID, memo: { $text: ['For ', NAME, '.'] }, at: 'eur' };
  expect(marked(jsonPieces({ order: UNKNOWN, memo: 'For "A. B".', at: 'eur' }, form))).toBe(
    '{ "order": ‹?›,\n  "memo":  "For ‹\\"A. B\\"›.",\n  "at":    "eur" }',
  );
  expect(marked(pairPieces('a+b=1&name=A+B', { 'a b': 1, name: NAME }, '&'))).toBe(
    'a+b=1\n&name=‹A+B›',
  );
});

test('a text that does not fit its form is shown as it was made', () => {
  expect(marked(textPieces('/a%20b/7', { $text: ['/a b/', ID] }))).toBe('/a%20b/7');
});

test('whatever the form, the preview reads as the JSON that was made', () => {
  const form = fc.constantFrom(ID, { $text: ['a', ID, 'b', NAME] }, [ID], {
    a: { $text: [ID, NAME] },
  });
  fc.assert(
    fc.property(fc.jsonValue({ maxDepth: 3 }), form, (made, value) => {
      const shown = jsonPieces(made, value).map(({ text }) => text);
      expect(JSON.stringify(JSON.parse(shown.join('')))).toBe(JSON.stringify(made));
    }),
  );
});
