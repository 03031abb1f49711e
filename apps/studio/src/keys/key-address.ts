/** The address of a key's page. */
import type { Key } from '@stormglass/core';
import { queryText } from '../api/query.ts';

/** With `etag` the page opens at that version. */
export const keyAddress = (key: Key, etag?: string): string =>
  `/keys/${encodeURIComponent(key)}${queryText({ version: etag })}`;
