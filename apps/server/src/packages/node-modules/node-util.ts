/**
 * `node:util` in an artifact: the library, and the web's classes for text.
 */
import library from 'util/';

/** @public The build of an artifact requires this by its path. */
export const standIn = { ...library, TextDecoder, TextEncoder };
