/**
 * The path below which a reverse proxy serves this server, such as `/stormglass`; empty at the root. The
 * studio's addresses leave it out, and get it where they meet the browser.
 */

/** The server links every page to the icon at its root. A packed lesson has none. */
const icon = globalThis.document?.querySelector<HTMLLinkElement>('link[href$="favicon.svg"]');
const isIconRelative = icon?.getAttribute('href')?.startsWith('.') === true;
// A relative link would point elsewhere after the first navigation.
icon?.setAttribute('href', icon.href);

export const BASE_PATH = icon ? new URL('.', icon.href).pathname.slice(0, -1) : '';

/** The server makes its links relative only if the proxy does not name the path. */
export const IS_BASE_UNKNOWN_TO_SERVER = BASE_PATH !== '' && isIconRelative;

/** For `<a>`, `location`, `history` and `fetch`. The router's `Link` and `navigate` add it themselves. */
export const withBase = (address: string): string => BASE_PATH + address;

/** @param path as `location.pathname` has it */
export const withoutBase = (path: string): string => path.slice(BASE_PATH.length) || '/';

/** The server's address as this page has it, without a last slash. */
export const serverUrl = (): string => location.origin + BASE_PATH;
