/** The form of `onFailure` of a DAG or a function: its texts, and their parsing. Pure. */
import { type OnFailure, parseCondition } from '@stormglass/core';

export interface HandlerForm {
  readonly handlerKind: 'function' | 'dag';
  readonly handler: string;
  readonly handlerWhen: string;
}

export const handlerFormOf = (onFailure: OnFailure | undefined): HandlerForm => ({
  handlerKind: onFailure?.dag === undefined ? 'function' : 'dag',
  handler: onFailure?.dag ?? onFailure?.function ?? '',
  handlerWhen: onFailure?.when ?? '',
});

/** The field, `null` for none, or a sentence that says what to correct. */
export function onFailureOf(form: HandlerForm): OnFailure | null | string {
  const [name, when] = [form.handler.trim(), form.handlerWhen.trim()];
  if (name === '') return when === '' ? null : 'Name the handler, or clear its condition.';
  if (when === '') return { [form.handlerKind]: name };
  const parsed = parseCondition(when);
  if (!parsed.ok) return `${parsed.reason}.`;
  if (parsed.condition.about !== 'error') return "The handler's condition must test error.";
  return { [form.handlerKind]: name, when };
}
