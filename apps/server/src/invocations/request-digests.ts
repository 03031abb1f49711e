/**
 * Digests of the parts of a request, to tell whether another request has the same key.
 */
import { createHash } from 'node:crypto';
import { canonicalJson } from '@stormglass/core';

/** Of a value as it came in a body. */
export const digestOf = (value: unknown): string =>
  createHash('sha256').update(canonicalJson(value)).digest('base64url');

/** @param fields digests of the fields of the body */
export const requestDigests = (
  path: string,
  fields: ReadonlyMap<string, string>,
): Map<string, string> => new Map([['path', digestOf(path)], ...fields]);
