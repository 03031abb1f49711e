/**
 * The texts that may be tokens, until their user decides. A form has only an id for each, so no draft, undo
 * history or export ever holds one. They are gone after a reload.
 */
import type { Chip } from '../../base/document/form-values.ts';

interface Held {
  /** Such as `Authorization`. */
  readonly place: string;
  readonly value: string;
}

const held = new Map<string, Held>();

export const heldToken = (id: string): Held | undefined => held.get(id);

export function holdToken({ place, value }: Held): Chip {
  const [id = Math.random().toString(36).slice(2)] =
    [...held].find(([, one]) => one.value === value) ?? [];
  held.set(id, { place, value });
  return { $token: id };
}

/** Its start tells two tokens apart, and gives nothing away to somebody who looks on. */
export const tokenStart = (value: string): string =>
  `${value.slice(0, Math.min(7, value.length / 3))}…`;

const declined = new Set<string>();

/** The user has said that it is no secret, or the form had it already. */
export const declineToken = (value: string): void => void declined.add(value);

export const isDeclined = (value: string): boolean => declined.has(value);
