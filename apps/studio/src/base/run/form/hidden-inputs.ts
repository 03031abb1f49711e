/** Recognises what the history puts in the place of secrets, credentials and bodies that it must not keep. */
import type { InvocationStatus } from '@stormglass/contract';

/** The JSON text of an argument of an endpoint with `keepBodies: false`. It is never sent as an input. */
export const NOT_KEPT = '"[not kept]"';

const MASK = /\[(?:masked|secret [^\]\s]+)\]/u;

/** A stored run may have only the text. */
export const lacksArguments = (run: Pick<InvocationStatus, 'arguments' | 'lacksArguments'>) =>
  run.lacksArguments ?? JSON.stringify(run.arguments ?? {}).includes(NOT_KEPT);

export const hasMask = (json: string): boolean => MASK.test(json);

/** Whether a value of a trace, which has no field for that, may be left out or masked in any part. */
export const hasHiddenPart = (json: string): boolean => json.includes(NOT_KEPT) || hasMask(json);

/** A warning if the text has a mask, which a repeated request would send in place of the real value. */
export function maskWarning(text: string): string | undefined {
  const [mask] = MASK.exec(text) ?? [];
  return (
    mask &&
    `The history masked part of this input. ${mask} is sent as it is, unless you replace it.`
  );
}
