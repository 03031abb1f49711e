/**
 * A broken rule. Kind and key form its class, which shrinking preserves.
 */
import type { Key } from '@stormglass/core';

/** A class of the checkers, or what only the simulator can see. */
export type ViolationKind = 'crash' | 'two-histories' | 'counter' | (string & {});

export interface Violation {
  readonly kind: ViolationKind;
  /** Set if the violation concerns one key. */
  readonly key?: Key | undefined;
  /** Names invocations and versions. */
  readonly sentence: string;
}

export const isSameClass = (a: Violation, b: Violation): boolean =>
  a.kind === b.kind && a.key === b.key;
