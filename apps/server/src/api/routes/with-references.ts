/**
 * Merges a request's `references` into its `arguments`. An argument never names a key itself, because a
 * backend may pass its user's JSON on as one.
 */
import { type InvocationTarget, isRecord, isReference } from '@stormglass/control';
import { fail, type Result, succeed } from '@stormglass/core';

const entriesOf = (value: unknown) => (isRecord(value) ? Object.entries(value) : []);

/** Returns `values` itself if there are no references. */
function ofNode(values: unknown, references: unknown, node?: string): Result<unknown> {
  const refuse = (parameter: string, why: string) => {
    const detail = `The argument ${node === undefined ? '' : `${node}.`}${parameter} ${why}.`;
    return fail({ type: 'invalid-request', node, parameter, detail });
  };
  const own = entriesOf(values);
  for (const [parameter, value] of own)
    if (isReference(value))
      return refuse(
        parameter,
        'is {"$ref": …}. To pass the value of a key, name it in "references"',
      );
  if (references === undefined) return succeed(values);
  const added = entriesOf(references).map(([name, key]) => [name, { $ref: key }] as const);
  const [twice] = added.find(([name]) => own.some(([other]) => other === name)) ?? [];
  return twice === undefined
    ? succeed(Object.fromEntries([...own, ...added]))
    : refuse(twice, 'is in "references" too');
}

/** @param body as it was read, since a schema would drop an entry `__proto__` */
export function withReferences(kind: InvocationTarget['kind'], body: unknown): Result<unknown> {
  if (!isRecord(body)) return succeed(body);
  const { arguments: args, references } = body;
  const bodyWith = (all: unknown) => succeed(references ? { ...body, arguments: all } : body);
  if (kind === 'function') {
    const merged = ofNode(args, references);
    return merged.ok ? bodyWith(merged.value) : merged;
  }
  const [byNode, keysByNode] = [new Map(entriesOf(args)), new Map(entriesOf(references))];
  for (const node of new Set([...byNode.keys(), ...keysByNode.keys()])) {
    const merged = ofNode(byNode.get(node), keysByNode.get(node), node);
    if (!merged.ok) return merged;
    byNode.set(node, merged.value);
  }
  return references ? bodyWith(Object.fromEntries(byNode)) : succeed(body);
}
