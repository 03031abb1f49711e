/**
 * The steps of clients that declare and query indexes. Each index has the whole values of the keys under
 * {@link ROWS}, which are texts.
 */
import type { QueryMethod } from '@stormglass/core';

export const ROWS = 'row/';
export const FIRST_INDEX = 'first';
/** Begins the names of the runs that use those keys. */
export const ROWS_RUN = 'rows';

export interface QueryOptions {
  readonly index?: string;
  readonly prefix?: string;
  readonly where?: { readonly $value: { readonly gte: string; readonly lt?: string } };
  readonly order?: 'asc' | 'desc';
  readonly limit: number;
}

export type QueryStep =
  | { readonly do: 'put-index' | 'delete-index'; readonly name: string }
  /** `options` is JSON text. */
  | { readonly do: 'query'; readonly query: QueryMethod; readonly options: string };
