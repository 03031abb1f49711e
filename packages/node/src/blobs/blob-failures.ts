/**
 * The refusals of the disk and of the engine, as the user of a blob hears of them.
 */
import { fail, type Failure, type Result } from '@stormglass/core';
import { EngineFailure, StoreRefusal } from '@stormglass/runtime';
import { systemCodeOf } from '../whole-entries.ts';

export const diskFull: Failure = {
  type: 'storage-full',
  detail: "The server's disk has no room for this file. Free some space in DATA_DIR.",
};

/** For `catch`. Throws a bug again. */
export function failureOfBlobs(error: unknown): Result<never> {
  if (error instanceof StoreRefusal) return fail(error.failure);
  if (error instanceof EngineFailure)
    return fail({ type: 'unavailable', detail: `The database did not answer (${error.message}).` });
  const code = systemCodeOf(error);
  if (code === 'ENOSPC' || code === 'EDQUOT') return fail(diskFull);
  return fail({
    type: 'unavailable',
    detail: `The folder of the functions' files cannot be used (${code}).`,
  });
}
