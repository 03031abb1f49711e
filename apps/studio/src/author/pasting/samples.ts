/** Remembers which texts came with a pasted command or pasted JSON. A field replaces such a text. */
import { hashOfText } from '@stormglass/core';
import { type FormValue, leavesOf } from '../../base/document/form-values.ts';
import { browserStorage } from '../../base/storage/safe-storage.ts';

const KEY = 'stormglass.samples';
const SAMPLES_MAX = 500;

/** Only hashes are stored, since a text may be somebody's data. */
const hashOf = (text: string): string => hashOfText(text).toString(36);

const stored = (): string[] => browserStorage.getItem(KEY)?.split(' ') ?? [];

export const isSample = (text: string): boolean => stored().includes(hashOf(text));

export function noteSamples(pasted: FormValue): void {
  const added = [...leavesOf(pasted)].flatMap(({ shape }) =>
    shape.kind === 'plain' && typeof shape.value === 'string' ? hashOf(shape.value) : [],
  );
  browserStorage.setItem(
    KEY,
    [...new Set([...added, ...stored()])].slice(0, SAMPLES_MAX).join(' '),
  );
}

/** The user has typed this text. */
export function forgetSample(text: string): void {
  if (!isSample(text)) return;
  const others = stored().filter((one) => one !== hashOf(text));
  browserStorage.setItem(KEY, others.join(' '));
}
