/** Tells from a function's text whether a dry run of it may reach another service. Pure. */

/** A package, a file or a callee may send without a `fetch` in this text. */
const WAYS_OUT = /\b(?:fetch|import|require|invoke)\b|\bfrom\s*['"]/u;

export const maySend = (source: string): boolean => WAYS_OUT.test(source);
