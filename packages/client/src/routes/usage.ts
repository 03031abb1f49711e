/** `/api/v1/usage`. */
import { getUsageRoute, type KeyUsage } from '@stormglass/contract';
import { type Call, callWithQuery } from '../http/calls.ts';

/** The keys and bytes below a prefix. An answer with a `cursor` has counted only a part of them. */
export const getUsage: Call<
  [query?: { readonly prefix?: string | undefined; readonly cursor?: string | undefined }],
  KeyUsage
> = callWithQuery(getUsageRoute);
