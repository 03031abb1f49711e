/** Finds the parts of a form that would run, but hardly as they are meant. Pure. */
import { parseJsonText } from '@stormglass/core';
import { FIXED_KEY_EFFECT, fixedKeyOfForm } from '../../base/document/fixed-key.ts';
import { chipsOf, leavesOf, type TextPart } from '../../base/document/form-values.ts';
import { type Form, slotsOf } from '../../base/document/forms.ts';
import { bodyKindOf } from './message-body.ts';
import { textPartsOf } from '../pasting/tokens.ts';

export interface Warning {
  /** The name or the text that it is about. It begins the sentence. */
  readonly subject?: string;
  readonly text: string;
}

/** A field in such a text would not be escaped, and the whole would not be sent as JSON. */
function isJsonByHand(parts: readonly TextPart[]): boolean {
  const text = parts.map((part) => (typeof part === 'string' ? part : '0')).join('');
  return (
    /^\s*(?:\{\s*"|\[\s*[[{"])/u.test(text) || (/^\s*\[.*,/u.test(text) && parseJsonText(text).ok)
  );
}

function requestWarnings(form: Extract<Form, { block: 'request' }>): Warning[] {
  const { method, url, body } = form;
  const [first, second] = textPartsOf(url) ?? chipsOf(url);
  const isInHost =
    typeof first === 'object' ||
    (second !== undefined && !/^(?:\w+:\/\/)?[^/?#]*[^/?#:][/?#]/u.test(first ?? ''));
  const fixed = fixedKeyOfForm(form);
  return [
    isInHost && {
      text: 'A field or a secret cannot be a part of the host. Type the host and a / before it.',
    },
    body !== undefined &&
      /^(?:GET|HEAD)$/u.test(method) && {
        text: `A ${method} has no body. Choose another method, or None for the body.`,
      },
    fixed !== undefined && {
      subject: fixed,
      text: `${FIXED_KEY_EFFECT} Put this run’s key or a field in its place.`,
    },
  ].filter((one) => one !== false);
}

export function warningsOf(form: Form): Warning[] {
  const leaves = slotsOf(form).flatMap(({ value }) =>
    [...leavesOf(value)].map(({ shape }) => shape),
  );
  const texts = leaves.flatMap((shape) => {
    if (shape.kind === 'text') return shape.parts.filter((part) => typeof part === 'string');
    return shape.kind === 'plain' && typeof shape.value === 'string' ? shape.value : [];
  });
  const braced = texts.map((text) => /\$?\{\{?\s*[\w.]+\s*\}\}?/u.exec(text)?.[0]).find(Boolean);
  const isText = 'body' in form && bodyKindOf(form) === 'text';
  const byHand = leaves.some((shape) => shape.kind === 'text' && isJsonByHand(shape.parts));
  return [
    ...(form.block === 'request' ? requestWarnings(form) : []),
    braced !== undefined && {
      subject: braced,
      text: 'is only text, and the same in every run. For a value of the run, put a field in its place.',
    },
    byHand && {
      text: `A field stands inside typed JSON, ${isText ? 'where its quotes are not escaped' : 'so all of that is one text'}. Make it an object or a list, and put the field into a row.`,
    },
  ].filter((one) => one !== false);
}
