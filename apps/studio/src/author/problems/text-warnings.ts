/** Finds the texts in any block's form that would run, but hardly as they are meant. Pure. */
import { parseJsonText } from '@stormglass/core';
import { leavesOf, type TextPart } from '../../base/document/form-values.ts';
import { type Form, slotsOf } from '../../base/document/forms.ts';
import { bodyKindOf } from '../drawing/message-body.ts';
import type { Finding } from '../drawing/finding.ts';

/** A field in such a text would not be escaped, and the whole would not be sent as JSON. */
function isJsonByHand(parts: readonly TextPart[]): boolean {
  const text = parts.map((part) => (typeof part === 'string' ? part : '0')).join('');
  return (
    /^\s*(?:\{\s*"|\[\s*[[{"])/u.test(text) || (/^\s*\[.*,/u.test(text) && parseJsonText(text).ok)
  );
}

export function textWarningsOf(form: Form): Finding[] {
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
  const warnings: Finding[] = [];
  if (braced !== undefined)
    warnings.push({
      severity: 'warning',
      kind: 'braces',
      headline: [
        `\`${braced}\` is only text, and the same in every run.`,
        'For a value of the run, put a field in its place.',
      ],
    });
  if (byHand)
    warnings.push({
      severity: 'warning',
      kind: 'typed-json',
      headline: [
        `A field stands inside typed JSON, ${isText ? 'where its quotes are not escaped' : 'so all of that is one text'}.`,
        'Make it an object or a list, and put the field into a row.',
      ],
    });
  return warnings;
}
