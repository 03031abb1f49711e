/**
 * Deep equality of JSON values, in which the order of an object's fields does not matter.
 */
import { canonicalJson } from '@stormglass/core';

/** JSON has no sets and maps, and would make all of them equal. */
const textOf = (value: unknown): string =>
  canonicalJson(
    value instanceof Set || value instanceof Map ? [...value].map(textOf).toSorted() : value,
  );

export const same = (first: unknown, ...others: readonly unknown[]): boolean =>
  others.every((other) => other === first || textOf(other) === textOf(first));
