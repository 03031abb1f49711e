/**
 * Whether a key reaches the server unchanged as part of a path. Browsers and proxies decode, merge or refuse
 * slashes, dots and escapes there, so other keys are named in the query.
 */
export const isPathSafeKey = (key: string): boolean => /^[\p{L}\p{N}_:@-]+$/u.test(key);

/** The path of a route's twin, which takes the key in the query as `name`. */
export const pathWithoutKey = (path: string): string =>
  path.replace('/keys/{key...}', '/key').replace('/{key...}', '');
