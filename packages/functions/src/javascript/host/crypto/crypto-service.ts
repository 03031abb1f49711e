/**
 * The host's side of Web Crypto and of `node:crypto`.
 */
import type { Allowance } from '../allowance.ts';
import { refusePlaceholders } from '../placeholder-refusal.ts';
import { nodeOperations } from './node-operations.ts';
import { hashOperations } from './running-hashes.ts';
import { subtleOperations } from './subtle-operations.ts';

type Operation = (allowance: Allowance, ...values: never[]) => unknown;

const operations: ReadonlyMap<unknown, Operation> = new Map<string, Operation>([
  ...Object.entries(subtleOperations).map(([name, one]) => [`subtle.${name}`, one] as const),
  ...Object.entries(nodeOperations).map(([name, one]) => [`node.${name}`, one] as const),
  ...Object.entries(hashOperations).map(([name, one]) => [`hash.${name}`, one] as const),
]);

export function computeWithCrypto(
  allowance: Allowance,
  name: unknown,
  ...values: readonly unknown[]
): unknown {
  const operation = operations.get(name);
  if (operation === undefined) throw new TypeError(`There is no operation ${String(name)}.`);
  refusePlaceholders(values);
  return Reflect.apply(operation, undefined, [allowance, ...values]);
}
