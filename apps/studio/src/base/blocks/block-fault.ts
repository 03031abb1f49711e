/** Finds the row of a block's form at which it has failed. Pure. */
import { type InvocationStatus, thrownError } from '@stormglass/contract';
import { LOOKS } from './looks.ts';
import type { Row } from './parts.ts';
import type { BlockSentence } from './sentence.ts';

/** The `code` with which a block refuses a field. The error's cause has the field's name. */
const BAD_FIELD = 'bad-field';

/** Whether a block has refused a field, which a retry seldom fixes. */
export const hasBadField = ({ error }: InvocationStatus): boolean =>
  thrownError.safeParse(error?.['error']).data?.code === BAD_FIELD;

interface Thrown {
  readonly code?: string | undefined;
  readonly cause?: { readonly message: string } | undefined;
}

interface Fault {
  readonly row: Row;
  /** The field is the caller's, so a retry has it again. A key or a service may give another one. */
  readonly isOfInput: boolean;
}

/**
 * The field that the block has refused, or else the first that the run lacked.
 * `undefined` if no field is at fault.
 */
export function faultOf({ rows }: BlockSentence, thrown: Thrown | undefined): Fault | undefined {
  const name = thrown?.code === BAD_FIELD ? thrown.cause?.message : undefined;
  const faults = rows.flatMap((row) =>
    row.parts.flatMap((part) =>
      part.kind === 'field' &&
      (name === undefined ? part.got === 'missing' : (part.ref ?? part.text) === name)
        ? { row, isOfInput: part.look === undefined || part.look === LOOKS.receive }
        : [],
    ),
  );
  return faults[0];
}
