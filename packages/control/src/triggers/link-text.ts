/**
 * Finds the signatures of resume links in a string, by their shape alone.
 */
import { RESUME_SEGMENT } from './path-pattern.ts';

/** Matches a slash that is plain, escaped in JSON text, or percent-encoded inside another URL. */
const SLASH = String.raw`(?:\\*/|%(?:25)*2[Ff])`;
const RUN_ID = String.raw`(?:i[\da-z]{13,14}|s[\da-z]{18})(?:-[\w-]{1,70})?`;
const LINK_TO_SIGNATURE = new RegExp(
  String.raw`(${RESUME_SEGMENT}${SLASH}${RUN_ID}${SLASH}[\w-]{1,2000}${SLASH})[\w-]{1,22}`,
  'gu',
);

/**
 * Masks every signature, including one that a preview has truncated. It does not check whether a signature is
 * valid, because a response that echoes its request could then confirm a guess one character at a time.
 */
export const maskLinks = (text: string): string =>
  text.includes(RESUME_SEGMENT) ? text.replaceAll(LINK_TO_SIGNATURE, '$1[masked]') : text;
