// Random edits of a slot, compared with a plain list of characters and chips.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Chip, TextPart } from '../../base/document/form-values.ts';
import { PADDING } from '../drawing/typed-text.ts';
import { type Clipboard, copySpan, pasteInto, type PasteTarget } from './slot-clipboard.ts';
import { contentOf, replacementOf, slotStateOf } from './slot-state.ts';
import { CHIP, NO_TEXT, partsOf, spliced, textOfValue, valueOfText } from './slot-text.ts';
import { cases } from '../edits/testkit/cases.ts';

const ID = { $field: 'request.id' };
const CHIPS: Chip[] = [
  ID,
  { $field: 'request.total', as: 'number', else: { $field: 'request.sum', else: 0 } },
  { $run: 'day', days: -1, zone: 'Asia/Tokyo' },
  { $secret: 'PAY' },
];
const VALUE: PasteTarget = { mode: 'value', nameOf: (chip) => ('$secret' in chip ? 'PAY' : 'id') };

function newClipboard(plain = ''): Clipboard {
  const data = new Map([['text/plain', plain]]);
  return { getData: (type) => data.get(type) ?? '', setData: (type, text) => data.set(type, text) };
}

const unitsOf = (parts: readonly TextPart[]): TextPart[] =>
  parts.flatMap<TextPart>((part) => (typeof part === 'string' ? part.split('') : part));

const text = fc.string({ unit: fc.constantFrom(...'aя語 \n"{'.split(''), PADDING), maxLength: 4 });
const edits = fc.array(
  fc.record({
    kind: fc.constantFrom('type', 'chip', 'copy', 'cut', 'paste', 'paste', 'copy elsewhere'),
    ends: fc.tuple(fc.nat(), fc.nat()),
    text,
    chip: fc.constantFrom(...CHIPS),
  }),
  { maxLength: 30, size: 'max' },
);

test('typing, copying, cutting and pasting keep every chip with its choices, and no padding', () => {
  fc.assert(
    fc.property(edits, (steps) => {
      let [state, clipboard] = [slotStateOf(NO_TEXT), newClipboard()];
      let [expected, copied]: [TextPart[], TextPart[]] = [[], []];
      for (const { kind, ends, text: typed, chip } of steps) {
        const [from, to] = ends.map((end) => end % (expected.length + 1)).toSorted((a, b) => a - b);
        const [slot, span] = [{ ...contentOf(state), isQuoted: false }, [from, to] as const];
        const visible = typed.replaceAll(PADDING, '');
        const apply = (change: object, added: TextPart[]) => {
          state = state.update(change).state;
          expected = expected.toSpliced(from, to - from, ...added);
        };
        if (kind === 'copy' || kind === 'cut') {
          copySpan(clipboard, slot, span, VALUE.nameOf);
          copied = expected.slice(from, to);
        }
        if (kind === 'copy elsewhere')
          [clipboard, copied] = [newClipboard(typed), unitsOf([visible.trim()])];
        if (kind === 'cut') apply(replacementOf(state, spliced(slot, span)), []);
        if (kind === 'chip') apply(replacementOf(state, spliced(slot, span, chip)), [chip]);
        if (kind === 'type') apply({ changes: { from, to, insert: typed } }, unitsOf([visible]));
        if (kind === 'paste')
          apply(replacementOf(state, pasteInto(clipboard, slot, span, VALUE).slot), copied);
        expect(unitsOf(partsOf(contentOf(state)))).toEqual(expected);
      }
    }),
    { numRuns: cases(300) },
  );
});

test('a change that spans a chip keeps it, and a typed chip character is dropped', () => {
  const state = slotStateOf({ text: `a${CHIP}b`, chips: [ID] });
  const changes = { from: 0, to: 3, insert: `あ${CHIP}b${CHIP}` };
  expect(contentOf(state.update({ changes }).state)).toEqual({ text: `あ${CHIP}b`, chips: [ID] });
});

function pasted(value: object | string, target: Partial<PasteTarget>) {
  const [clipboard, slot] = [newClipboard(), textOfValue(value, 'value')];
  copySpan(clipboard, slot, [0, slot.text.length], VALUE.nameOf);
  const into = { ...VALUE, ...target };
  const result = valueOfText(pasteInto(clipboard, NO_TEXT, [0, 0], into).slot, into.mode);
  return { plain: clipboard.getData('text/plain'), result };
}

test('other programs get a chip as its name in braces', () => {
  const key = { $text: ['order:', ID] };
  expect(pasted(key, { mode: 'text' })).toEqual({ plain: 'order:{id}', result: key });
});

test.each<[object | string, Partial<PasteTarget>, unknown]>([
  ['17', {}, '17'],
  [{ $text: [ID] }, {}, { $text: [ID] }],
  [{ $text: ['a\n', ID] }, { mode: 'text' }, { $text: ['a ', ID] }],
  [{ $secret: 'PAY' }, { takes: () => false }, '{PAY}'],
  [{ $text: ['a', CHIPS[1]] }, { mode: 'field', isBare: true }, { $field: 'request.total' }],
])('%j pasted into %j gives %j', (value, target, expected) => {
  expect(pasted(value, target).result).toEqual(expected);
});
