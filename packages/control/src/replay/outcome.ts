/**
 * The outcome of a pass: all that somebody outside the run could notice. Reads and logs are no part of it.
 */
import { valueOfText } from '@stormglass/contract';
import { canonicalJson, type MergeOperand } from '@stormglass/core';
import type { InvocationAnswer } from '@stormglass/runtime';
import type { Write } from './effects.ts';
import type { Pass } from './pass.ts';

const unordered = (values: readonly unknown[]): readonly string[] =>
  values.map(canonicalJson).toSorted();

/** Two merges of 1 leave a counter as one merge of 2 does. */
function joined(merges: readonly Write[]): unknown {
  const operands = merges.map(({ value = '' }): MergeOperand => JSON.parse(value));
  const of = <Kind extends MergeOperand['kind']>(kind: Kind) =>
    operands.filter(
      (operand): operand is Extract<MergeOperand, { kind: Kind }> => operand.kind === kind,
    );
  return {
    kinds: [...new Set(operands.map(({ kind }) => kind))].toSorted(),
    add: of('counter').reduce((sum, { add }) => sum + add, 0),
    max: of('max').reduce((largest, { max }) => Math.max(largest, max), -Infinity),
    elements: [...new Set(of('set').flatMap(({ elements }) => elements))].toSorted(),
    fields: Object.fromEntries(
      of('map').flatMap(({ fields }) => fields.map(([name, text]) => [name, valueOfText(text)])),
    ),
  };
}

function finalOf(writes: readonly Write[]): unknown {
  const {
    merge: merges = [],
    put = [],
    delete: deletes = [],
  } = Object.groupBy(writes, ({ operation }) => operation);
  const replacements = [...put, ...deletes].map(({ operation, value, lifetime }) => [
    operation,
    valueOfText(value),
    lifetime,
  ]);
  return { replacements: [...new Set(unordered(replacements))], merges: joined(merges) };
}

function resultOf({ results, failure }: InvocationAnswer): unknown {
  const { type, error, detail } = failure ?? {};
  const values = [...results].map(([sink, value]) => [sink, valueOfText(value)] as const);
  return {
    error: failure && {
      type,
      ...(error ? { name: error.name, message: error.message, code: error.code } : { detail }),
    },
    // A caller gets the result of a single sink without its name.
    result: values.length === 1 ? values[0]?.[1] : Object.fromEntries(values),
  };
}

export function outcomeOf(pass: Pass, answer: InvocationAnswer): unknown {
  const { writes, deferred } = pass.effects.left(
    answer.failure === undefined ? (answer.receipts ?? []) : undefined,
  );
  return {
    result: resultOf(answer),
    stream: pass.chunks.join(''),
    writes: Object.fromEntries(Array.from(writes, ([key, final]) => [key, finalOf(final)])),
    deferred: unordered(
      deferred.map(({ request }) => ({
        ...request,
        arguments: Object.entries(request.arguments)
          .map(([name, text]) => canonicalJson([name, valueOfText(text)]))
          .toSorted(),
      })),
    ),
    sent: pass.sent.toSorted(),
    waits: pass.facts.flatMap(({ kind, node }) => (kind === 'answer' ? node : [])).toSorted(),
    handler: answer.failure && pass.code.onFailure,
  };
}
