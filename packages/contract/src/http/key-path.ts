/**
 * Whether a key reaches the server unchanged as part of a path. Browsers and proxies decode, merge or refuse
 * slashes, dots and escapes there, so other keys are named in the query.
 */
export const isPathSafeKey = (key: string): boolean => /^[\p{L}\p{N}_:@-]+$/u.test(key);
