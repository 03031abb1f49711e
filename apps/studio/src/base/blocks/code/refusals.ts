/** Judges the body of a response by the block's settings. */
import { reasonInBody, refusalInBody } from '@stormglass/core';
import type { AnswerRules } from '../../document/forms.ts';
import { memberAt } from './read-as.ts';

// The service's reason, if the body is a refusal.
export function refusalIn(body: unknown, { acceptsRefusals, failsIf }: AnswerRules) {
  if (isStatedRefusal(body, failsIf)) return reasonInBody(body);
  return acceptsRefusals === true ? undefined : refusalInBody(body);
}

function isStatedRefusal(body: unknown, failsIf: AnswerRules['failsIf']): boolean {
  if (failsIf === undefined || failsIf.field.length === 0) return false;
  const value = memberAt(body, failsIf.field) ?? null;
  const text = typeof value === 'string' ? value : JSON.stringify(value);
  return failsIf.is === ''
    ? !['', 'null', 'false', '0', '[]', '{}'].includes(text)
    : text === failsIf.is;
}
