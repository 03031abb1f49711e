/**
 * Operands of `cloud.merge`. User code holds opaque frozen handles; the contents stay in a private
 * table.
 */
import type { MergeOperand } from '@stormglass/core';
import { freeze, privateTable } from './primordials.ts';

/** A lattice kind and its content: one number, a list of elements, or alternating names and values. */
export interface Operand {
  readonly kind: MergeOperand['kind'];
  readonly texts: readonly (number | string)[];
}

const operands = privateTable<Operand>();

export function makeOperand(kind: Operand['kind'], texts: readonly (number | string)[]): object {
  const operand = freeze({ __proto__: null, kind });
  operands.set(operand, { kind, texts });
  return operand;
}

export function operandOf(value: unknown): Operand | undefined {
  return operands.get(value);
}
