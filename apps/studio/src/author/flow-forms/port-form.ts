/**
 * A port's form: its fixed value, and whether the node runs for each item that arrives there. Pure.
 */
import { dagBody } from '@stormglass/contract';
import { type DagNode, FLOW_LIMITS, hasDefault } from '@stormglass/core';
import { type NodeOptions, optionsOf } from '../../base/document/document.ts';
import { readTyped, typedText } from '../../base/run/form/invocation-form.ts';

export interface PortForm {
  readonly fixed: string;
  readonly isEach: boolean;
  readonly eachKey: string;
  readonly concurrency: string;
  readonly continueOnError: boolean;
}

export const portFormOf = (node: DagNode, port: string): PortForm => ({
  fixed: hasDefault(node, port) ? typedText(node.arguments?.[port]) : '',
  isEach: node.each === port,
  eachKey: node.eachKey ?? '',
  concurrency: node.concurrency?.toString() ?? '',
  continueOnError: node.continueOnError === true,
});

/** An empty text stands for the default, and has no error. */
export function countError(text: string, min: number, max: number): string | undefined {
  const isCount = /^\d+$/u.test(text.trim()) && Number(text) >= min && Number(text) <= max;
  return isCount || text.trim() === '' ? undefined : `A whole number from ${min} to ${max}.`;
}

export const countOf = (text: string): number | undefined =>
  text.trim() === '' ? undefined : Number(text);

function argumentsOf(node: DagNode, port: string, text: string): NodeOptions['arguments'] {
  const fixed = new Map(Object.entries(node.arguments ?? {}));
  const typed = readTyped(text);
  if (typed.kind === 'reference') fixed.set(port, { $ref: typed.key });
  else if ('value' in typed) fixed.set(port, typed.value);
  else fixed.delete(port);
  return Object.fromEntries(fixed);
}

const eachKeyError = (eachKey: string): string | undefined =>
  eachKey === '' ||
  dagBody.safeParse({ nodes: [{ id: 'a', function: 'f', each: 'x', eachKey }] }).success
    ? undefined
    : 'A field such as id or customer.id, or . for the item itself.';

export function portErrorsOf(node: DagNode, port: string, form: PortForm) {
  const { argumentsLengthMax: lengthMax, concurrencyMax } = FLOW_LIMITS;
  const typed = readTyped(form.fixed);
  const isLong = JSON.stringify(argumentsOf(node, port, form.fixed)).length > lengthMax;
  const lengthError = isLong
    ? `A node’s defaults can have at most ${lengthMax} characters.`
    : undefined;
  return {
    fixed: typed.kind === 'refused' ? typed.reason : lengthError,
    eachKey: form.isEach ? eachKeyError(form.eachKey.trim()) : undefined,
    concurrency: form.isEach ? countError(form.concurrency, 1, concurrencyMax) : undefined,
  };
}

/** A node has one `each`, so it moves here from another port. */
export function withPortForm(node: DagNode, port: string, form: PortForm): NodeOptions {
  const options = { ...optionsOf(node), arguments: argumentsOf(node, port, form.fixed) };
  if (!form.isEach && node.each !== port) return options;
  return {
    ...options,
    each: form.isEach ? port : undefined,
    eachKey: (form.isEach && form.eachKey.trim()) || undefined,
    concurrency: form.isEach ? countOf(form.concurrency) : undefined,
    continueOnError: (form.isEach && form.continueOnError) || undefined,
  };
}
