/**
 * The ids of notes, which are also those of their runs. Unlike other ids of runs, they hold no time.
 */
import type { InvocationId } from '@stormglass/core';
import murmurhash from 'murmurhash';

const RADIX = 36;
const PART_LENGTH = 6;
const SEEDS = [1, 2, 3];

/** The same text always gives the same id, of 93 bits. */
export const noteIdOf = (text: string): InvocationId =>
  `s${SEEDS.map((seed) =>
    (murmurhash.v3(text, seed) % RADIX ** PART_LENGTH).toString(RADIX).padStart(PART_LENGTH, '0'),
  ).join('')}`;

export const isNoteId = (id: string): boolean => /^s[\da-z]{18}$/u.test(id);
