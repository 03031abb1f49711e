/** Recognises typed text that is probably meant as something else. Pure. */

/** The zero-width space, which editors insert for their caret and which then gets copied unseen. */
export const PADDING = '\u200B';

const OBJECT_START = /^\s*\{\s*(?:["'“”„‘’]|\/[/*]|[\p{L}_$][\p{L}\d_$]*\s*:)/u;
const LIST_START = /^\s*\[\s*(?:[[{"'“”„‘’]|\/[/*]|(?:-?[\d.]+|true|false|null)\s*(?:,|\]\s*$))/u;

/** Whether the text begins like a JSON object or list with content. `[urgent] Call` and `{id}` do not. */
export const looksLikeJson = (text: string): boolean =>
  OBJECT_START.test(text) || LIST_START.test(text);
