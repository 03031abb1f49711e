/**
 * Bytes in base64 as readable text. Each byte outside printable ASCII is escaped by itself, as in a URL, so
 * the texts of two parts can be concatenated even if a character is split between them. Line feeds stay.
 */
export const escapedBytesOf = (base64: string): string =>
  atob(base64).replaceAll(
    /[^\n -$&-~]/gu,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
