/**
 * `node:util` in an artifact: the library, and the web's classes for text.
 */
import library from 'util/';

export const standIn = { ...library, TextDecoder, TextEncoder };
