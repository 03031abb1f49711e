/** Finds the race that made a run at Serializable start again. Pure. */
import { coversVersion, type Timeline } from '@stormglass/contract';
import { type InvocationId, type Key, levelTraits } from '@stormglass/core';

export interface PreventedRace {
  /** The attempt whose commit was refused. */
  readonly attempt: number;
  readonly key: Key;
  /** The run whose write of the key that attempt had missed. */
  readonly other: InvocationId;
}

/** `undefined` if the trace names no other run, or if a weaker level would refuse the commit too. */
export function preventedRaceOf({ ownRecords, byKey }: Timeline): PreventedRace | undefined {
  const started = ownRecords.find((record) => record.kind === 'invocation.started');
  const refusal = ownRecords.find((record) => record.kind === 'commit.refused');
  if (!started || !refusal || !levelTraits[started.consistency].validatesAll) return undefined;
  const { invocation, attempt, key } = refusal;
  const reads = ownRecords
    .filter((record) => record.kind === 'cache.read')
    .filter((read) => read.key === key);
  const refused = reads.find((read) => read.attempt === attempt);
  const again = reads.find((read) => read.attempt > attempt);
  if (refused === undefined || again === undefined || refused.validated === true) return undefined;
  const missed = byKey
    .get(key)
    ?.map(({ record }) => record)
    .filter((record) => record.kind === 'storage.merged')
    .find(
      (merge) =>
        (merge.invocation ?? invocation) !== invocation &&
        !coversVersion(refused.version, merge.incoming) &&
        coversVersion(again.version, merge.incoming),
    );
  return missed?.invocation === undefined ? undefined : { attempt, key, other: missed.invocation };
}
