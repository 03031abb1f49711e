/**
 * Turns the text of a large value into the form that a function host hands to a function most cheaply.
 */
import type { EncodedValue, Key } from '@stormglass/core';

/**
 * A value in a function host's own form. Roles only store it and pass it on, always together with its text.
 */
export interface DecodedValue {
  /** The memory that the form takes, without the value's text. */
  readonly bytes: number;
  /** Frees that memory. A host that is given the value afterwards uses its text. */
  readonly release: () => void;
}

/** Returns `undefined` for a value whose text is its cheapest form. */
export type ValueDecoder = (text: EncodedValue) => DecodedValue | undefined;

/** The decoded form that the worker's cache keeps of a value that was just read from this key. */
export type DecodedValueOf = (key: Key, text: EncodedValue) => DecodedValue | undefined;

/** The decoded forms of a list of values, in the same order as their texts. */
export type DecodedValues = readonly (DecodedValue | undefined)[];
