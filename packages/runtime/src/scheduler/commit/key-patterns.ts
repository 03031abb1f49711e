/**
 * Key patterns, which let the conflicts at `scores:red` predict the lock of `scores:blue` for a run whose
 * argument `room` is "blue" (docs/internals/commits.md#predicted-locks).
 */
import { isKey, isRangeName, type Key, localName } from '@stormglass/core';
import type { Invocation } from '../state/invocation.ts';

/**
 * A key template, in which words that matched an argument's value are replaced by a reference to that
 * argument.
 */
export interface KeyPattern {
  /** The fixed prefix. It includes the space's prefix, so no argument can produce a key in another space. */
  readonly start: string;
  readonly parts: readonly (string | { readonly argument: string })[];
}

/** The arguments of a run that are a single word or integer, by node and parameter. */
export type ArgumentWords = ReadonlyMap<string, string>;

const WORD = /([\p{L}\p{N}_-]+)/u;
const JSON_OF_WORD = /^"?([\p{L}\p{N}_-]+)"?$/u;
const JSON_LENGTH_MAX = 66;

export function argumentWordsOf({ request }: Invocation): ArgumentWords {
  const words = new Map<string, string>();
  for (const [node, parameters] of request.arguments) {
    for (const [name, argument] of parameters) {
      if ('ref' in argument || argument.value.length > JSON_LENGTH_MAX) continue;
      const word = JSON_OF_WORD.exec(argument.value)?.[1];
      if (word !== undefined) words.set(`${node}\n${name}`, word);
    }
  }
  return words;
}

/**
 * Derives a pattern from a key. The pattern is the literal key if the key names a range, or if none of its
 * words matches an argument.
 */
export function patternOf(key: Key, words: ArgumentWords): KeyPattern {
  if (isRangeName(key) || words.size === 0) return { start: key, parts: [] };
  const name = localName(key);
  const parts = name.split(WORD).map((part) => {
    const argument = words.entries().find(([, word]) => word === part)?.[0];
    return argument === undefined ? part : { argument };
  });
  return { start: key.slice(0, key.length - name.length), parts };
}

/**
 * Fills in a pattern with a run's arguments. `undefined` if an argument is missing or the key is too long.
 */
export function keyOfPattern(pattern: KeyPattern, words: ArgumentWords): Key | undefined {
  if (pattern.parts.length === 0) return pattern.start;
  let name = '';
  for (const part of pattern.parts) {
    const text = typeof part === 'string' ? part : words.get(part.argument);
    if (text === undefined) return undefined;
    name += text;
  }
  return isKey(name) ? pattern.start + name : undefined;
}
