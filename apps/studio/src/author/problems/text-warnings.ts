/** Finds the texts in any block's form that would run, but hardly as they are meant. Pure. */
import { parseJsonText } from '@stormglass/core';
import { ORDERED_FORMS, orderedOf } from '../../base/blocks/code/order.ts';
import { numberOf, shortText } from '../../base/blocks/code/read-as.ts';
import { leavesOf, type Shape, type TextPart } from '../../base/document/form-values.ts';
import { type Form, type SlotPath, slotsOf } from '../../base/document/forms.ts';
import type { Finding } from '../drawing/finding.ts';
import { bodyKindOf } from '../drawing/message-body.ts';
import { looksLikeJson, PADDING } from '../drawing/typed-text.ts';

interface SlotText {
  readonly form: Form;
  readonly at: SlotPath;
  /** With `0` in place of each chip. */
  readonly text: string;
  /** The typed parts. */
  readonly literals: readonly string[];
  readonly hasChips: boolean;
}

type Check = (slot: SlotText) => Finding['headline'] | undefined;

/** The slots whose text must equal another text exactly: keys, names of runs, and compared values. */
const MATCHED_SLOTS = new Set(['key', 'prefix', 'by', 'name', 'item', 'conditions']);

const isMatched = ({ at: [slot = ''] }: SlotText): boolean => MATCHED_SLOTS.has(slot);

/** Whether the slot is in a body or header that is not JSON, where JSON can only be typed as text. */
function isOutsideJson({ form, at: [slot] }: SlotText): boolean {
  if (slot !== 'body' || !('body' in form)) return slot === 'headers';
  return ['text', 'form', 'multipart'].includes(bodyKindOf(form));
}

/** `{id}`, `{{ id }}`, `${id}`, and a copied chip such as `{start day}`. */
const BRACED = /\$?\{\{?(?:\s*[\p{L}\d_.-]+\s*|\p{L}[\p{L}\d_.-]*(?: [\p{L}\d_.-]+)+)\}\}?/u;

const bracedName: Check = ({ literals }) => {
  const braced = literals.map((literal) => BRACED.exec(literal)?.[0]).find(Boolean);
  if (braced === undefined) return undefined;
  return [
    `\`${braced}\` is only text, and the same in every run.`,
    'For a value of the run, put a field in its place.',
  ];
};

const fieldInJson: Check = (slot) => {
  if (!slot.hasChips || !looksLikeJson(slot.text) || /^\s*\[0\]\s*$/u.test(slot.text))
    return undefined;
  return isOutsideJson(slot)
    ? [
        'A field is inside typed JSON, where it cannot be escaped.',
        'A quote in its value would break or change that JSON. Send a JSON body if the service takes one, or build the text in a function.',
      ]
    : [
        'A field is inside typed JSON, so the whole value is treated as text.',
        'Make it an object or a list, and put the field into a row.',
      ];
};

const jsonAsText: Check = (slot) => {
  const { text, hasChips } = slot;
  if (hasChips || !looksLikeJson(text) || isOutsideJson(slot)) return undefined;
  const parsed = parseJsonText(text);
  // Pasted JSON can have JSON in a string on purpose, as the arguments of a tool call do.
  if (parsed.ok && slot.at.length > 1 && text.trim() === text) return undefined;
  return parsed.ok || parsed.cause !== 'syntax'
    ? [
        'This looks like JSON, but it is kept as plain text.',
        'For an object or a list, clear the field and paste the JSON again.',
      ]
    : [
        'This looks like JSON, but it is not valid, so it is kept as plain text.',
        `It ${parsed.reason}`,
      ];
};

const QUOTED_LENGTH_MAX = 40;
const QUOTED = /^\s*(?:"[^"]*"|'.*'|`.*`|[“”„][^“”]*[“”]|[‘’‚].*[‘’]|[«»].*[«»]|「.*」)\s*$/su;

const quotedValue: Check = ({ at, text, hasChips }) => {
  // HTTP itself quotes some values, such as an ETag.
  if (!QUOTED.test(text) || (at[0] === 'headers' && text.startsWith('"'))) return undefined;
  const shown =
    hasChips || text.includes('`') || text.length > QUOTED_LENGTH_MAX
      ? 'this text'
      : `\`${text.trim()}\``;
  return [`The quotes are part of ${shown}.`, 'Remove them, unless the value really has them.'];
};

const outerSpace: Check = (slot) => {
  const { form, at, text } = slot;
  // A search for a part of a text may well include a space.
  const test = 'conditions' in form ? form.conditions[Number(at[1])]?.test : undefined;
  if (!isMatched(slot) || text.trim() === text || (test === 'contains' && text.trim() === ''))
    return undefined;
  const subject = at[0] === 'key' || at[0] === 'prefix' ? `The ${at[0]}` : 'A value';
  return [
    `${subject} ${text.trimEnd() === text ? 'begins' : 'ends'} with a space.`,
    'It will not match the same text without the space.',
  ];
};

const padding: Check = ({ text }) =>
  text.includes(PADDING)
    ? [
        'The text contains an invisible character, U+200B.',
        'Its field shows it as a red dot. Delete it.',
      ]
    : undefined;

const wideDigits: Check = ({ text, hasChips }) =>
  !hasChips && /[０-９]/u.test(text) && numberOf(text.normalize('NFKC')) !== undefined
    ? [
        `\`${shortText(text)}\` has full-width digits, so it is text.`,
        `For a number, type \`${text.normalize('NFKC')}\`.`,
      ]
    : undefined;

const unordered: Check = ({ form, at, text, hasChips }) => {
  const isCondition = 'conditions' in form && at[0] === 'conditions';
  const test = isCondition ? form.conditions[Number(at[1])]?.test : undefined;
  if (hasChips || !/^[<>]/u.test(test ?? '') || (orderedOf(text) ?? numberOf(text)) !== undefined)
    return undefined;
  return [
    `\`${shortText(text)}\` is not a number, a day or a time.`,
    `${ORDERED_FORMS.replaceAll(/\d[\w.:+-]+/gu, '`$&`')}.`,
  ];
};

/** By the kind under which a dismissal is saved. */
const CHECKS: Readonly<Record<string, Check>> = {
  braces: bracedName,
  'typed-json': fieldInJson,
  'json-as-text': jsonAsText,
  quotes: quotedValue,
  'outer-space': outerSpace,
  invisible: padding,
  'wide-digits': wideDigits,
  unordered,
};

function textPartsIn(shape: Shape): readonly TextPart[] {
  if (shape.kind === 'text') return shape.parts;
  return shape.kind === 'plain' && typeof shape.value === 'string' ? [shape.value] : [];
}

export function textWarningsOf(form: Form): Finding[] {
  const slots = slotsOf(form)
    .flatMap(({ value, at }) => [...leavesOf(value, at)])
    .flatMap(({ shape, at }): SlotText | [] => {
      const parts = textPartsIn(shape);
      const literals = parts.filter((part) => typeof part === 'string');
      const text = parts.map((part) => (typeof part === 'string' ? part : '0')).join('');
      return text === ''
        ? []
        : { form, at, text, literals, hasChips: literals.length < parts.length };
    });
  return Object.entries(CHECKS).flatMap(([kind, check]) =>
    slots
      .flatMap((slot): Finding | [] => {
        const headline = check(slot);
        return headline ? { severity: 'warning', kind, row: slot.at.join('.'), headline } : [];
      })
      .slice(0, 1),
  );
}
