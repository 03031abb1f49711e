/**
 * Finds the signatures of resume links in a string, by their shape alone.
 */
import { RESUME_SEGMENT } from './path-pattern.ts';

/** A slash as a path has it, escaped in JSON text, or percent-encoded in another address. */
const SLASH = String.raw`(?:\\*/|%(?:25)*2[Ff])`;
const RUN_ID = String.raw`(?:i[\da-z]{13,14}|s[\da-z]{18})(?:-[\w-]{1,70})?`;
const LINK_TO_SIGNATURE = new RegExp(
  String.raw`(${RESUME_SEGMENT}${SLASH}${RUN_ID}${SLASH}[\w-]{1,2000}${SLASH})[\w-]{1,22}`,
  'gu',
);

/**
 * Masks each signature, also one that a preview has cut short. It does not ask whether a signature is right:
 * an answer that repeats its request would then confirm a guess, one character at a time.
 */
export const maskLinks = (text: string): string =>
  text.includes(RESUME_SEGMENT) ? text.replaceAll(LINK_TO_SIGNATURE, '$1[masked]') : text;
