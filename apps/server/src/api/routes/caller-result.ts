/**
 * Gives the caller of an accepted run its result with the credentials that the run's record masks.
 */
import type { PersonDetail } from '@stormglass/contract';
import type { RunRecord } from '@stormglass/control';
import { actorOf } from '../../access/sign-ins.ts';
import type { ServerContext } from './server-context.ts';

/** Tells the owner, each named token and each invited person apart. */
export const callerIdOf = (caller: PersonDetail): string =>
  JSON.stringify([actorOf(caller), caller.role === 'owner' ? undefined : caller.person]);

/** The same run, unless this caller has started it. */
export function withResultFor(
  { invocations }: ServerContext,
  run: RunRecord,
  caller: PersonDetail,
): RunRecord {
  const { sealedResult } = run;
  const whole = sealedResult && invocations.masking.unsealResult(sealedResult, callerIdOf(caller));
  return whole ? { ...run, output: [whole] } : run;
}
