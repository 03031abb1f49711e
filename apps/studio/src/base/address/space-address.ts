/**
 * The `/s/:space` before an address. A page stays in one space, so the router's paths and those of
 * `addresses.ts` leave it out, and going to another space reloads the page.
 */
import { withBase, withoutBase } from './base-path.ts';

const PREFIX = /^\/s\/(?<space>[^/]+)/u;

/** `undefined` stands for one's own space. */
export const spaceOfPath = (path: string): string | undefined =>
  PREFIX.exec(withoutBase(path))?.groups?.['space'];

/** The start of the browser's path in a space, base path included. */
export const spacePrefix = (space: string | undefined): string =>
  withBase(space === undefined ? '' : `/s/${space}`);

/** The router's path for a path of the browser. */
export const withoutSpace = (path: string): string => withoutBase(path).replace(PREFIX, '') || '/';

/** The whole address in this page's space, for navigation that bypasses the router. */
export const inThisSpace = (address: string): string =>
  spacePrefix(spaceOfPath(location.pathname)) + address;
