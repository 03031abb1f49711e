/**
 * The `/s/:space` before an address. A page stays in one space, so the router's paths and those of
 * `addresses.ts` leave it out, and going to another space loads the page anew.
 */
const PREFIX = /^\/s\/(?<space>[^/]+)/u;

/** `undefined` stands for one's own space. */
export const spaceOfPath = (path: string): string | undefined =>
  PREFIX.exec(path)?.groups?.['space'];

export const spacePrefix = (space: string | undefined): string =>
  space === undefined ? '' : `/s/${space}`;

export const withoutSpace = (path: string): string => path.replace(PREFIX, '') || '/';

/** The whole address in this page's space, for navigation that bypasses the router. */
export const inThisSpace = (address: string): string =>
  spacePrefix(spaceOfPath(location.pathname)) + address;
