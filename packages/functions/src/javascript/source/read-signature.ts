/**
 * Reads a function's ports from its parameters. A default value makes a port optional.
 */
import { fail, type Parameter, parameterTypes, type Result, succeed } from '@stormglass/core';
import type { Function as FunctionNode, Pattern } from 'acorn';
import { placeOf } from './parse-module.ts';

export interface Signature {
  readonly parameters: readonly Parameter[];
  readonly cloudPosition: number | undefined;
}

/** The parameter that receives the state API and is not a port. */
const CLOUD = 'cloud';

function refuse(pattern: Pattern): Result<never> {
  const detail =
    pattern.type === 'RestElement'
      ? 'A rest parameter has no port. Take one parameter that is an array, for example `(items) => …`.'
      : 'A destructured parameter has no name, so it cannot be a port. Name it, and ' +
        'destructure it in the body: `(point) => { const { x, y } = point … }`.';
  return fail({ type: 'unsupported-signature', detail, ...placeOf(pattern) });
}

/** An annotation of simple names, up to the parameter's default or its end. */
const ANNOTATION = /^\s*\??\s*:([\w\s|<>[\]]+)(?:[,)]|=(?!>))/u;

/** The type of a parameter that may otherwise only be `null` or `undefined`. */
function typeOf(afterName: string): Parameter['type'] {
  const annotation = ANNOTATION.exec(afterName.replaceAll(/\/\*[^]*?\*\/|\/\/.*/gu, ''))?.[1] ?? '';
  const [only, ...others] = annotation
    .replaceAll(/\breadonly\b|\s/gu, '')
    .replaceAll(/(?:Readonly)?Array<(\w+)>/gu, '$1[]')
    .split('|')
    .filter((member) => !['', 'null', 'undefined'].includes(member));
  return others.length === 0 ? parameterTypes.find((type) => type === only) : undefined;
}

/** `source` is the text before type erasure, where `name?: type` also marks a parameter as optional. */
export function readSignature(node: FunctionNode, source: string): Result<Signature> {
  const parameters: Parameter[] = [];
  let cloudPosition: number | undefined;
  for (const [position, pattern] of node.params.entries()) {
    const target = pattern.type === 'AssignmentPattern' ? pattern.left : pattern;
    if (target.type !== 'Identifier') return refuse(target);
    if (target.name === CLOUD) cloudPosition = position;
    else {
      const hasDefault = target !== pattern || /^\s*\?/u.test(source.slice(target.end));
      const type = typeOf(
        source.slice(target.end, node.params[position + 1]?.start ?? node.body.start),
      );
      parameters.push({ name: target.name, required: !hasDefault, ...(type && { type }) });
    }
  }
  return succeed({ parameters, cloudPosition });
}
