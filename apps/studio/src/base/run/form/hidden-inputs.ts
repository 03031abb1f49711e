/** Recognises what the history puts in the place of secrets, credentials and bodies that it must not keep. */

/** The JSON text of an argument of an endpoint with `keepBodies: false`. It is never sent as an input. */
export const NOT_KEPT = '"[not kept]"';

const MASK = /\[(?:masked|secret [^\]\s]+)\]/u;

/** Whether the history has left out or masked any part of this JSON text. */
export const hasHiddenPart = (json: string): boolean => json.includes(NOT_KEPT) || MASK.test(json);

/** A warning if the text has a mask, which a repeated request would send in place of the real value. */
export function maskWarning(text: string): string | undefined {
  const [mask] = MASK.exec(text) ?? [];
  return (
    mask && `The history has hidden a part. ${mask} is sent as it stands, unless you replace it.`
  );
}
