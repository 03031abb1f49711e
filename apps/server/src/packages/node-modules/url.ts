/**
 * `node:url` in an artifact: the library's `parse`, `format` and `resolve`, and the web's classes.
 */
import library from 'url/';

/** @public The build of an artifact requires this by its path. */
export const standIn = {
  ...library,
  URL,
  URLSearchParams,
  fileURLToPath: (url: string | URL): string => decodeURIComponent(new URL(url).pathname),
  pathToFileURL: (path: string): URL => new URL(encodeURI(path), 'file:///'),
};
