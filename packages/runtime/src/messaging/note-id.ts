/**
 * The ids of notes (outbox entries). A note's id is also the id of the run that it starts. Unlike other run
 * ids, it contains no timestamp.
 */
import type { InvocationId } from '@stormglass/core';
import murmurhash from 'murmurhash';

const RADIX = 36;
const PART_LENGTH = 6;
const SEEDS = [1, 2, 3];

/** Derives a 93-bit id from a string. The same string always gives the same id. */
export const noteIdOf = (text: string): InvocationId =>
  `s${SEEDS.map((seed) =>
    (murmurhash.v3(text, seed) % RADIX ** PART_LENGTH).toString(RADIX).padStart(PART_LENGTH, '0'),
  ).join('')}`;

export const isNoteId = (id: string): boolean => /^s[\da-z]{18}$/u.test(id);
