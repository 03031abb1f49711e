/**
 * Addresses of roles: `<role>` or `<role>/<id>`.
 */
import type { CacheId, ExecutorId, StorageId } from '@stormglass/core';

export type Address = string;

export const SCHEDULER: Address = 'scheduler';
export const CLIENT: Address = 'client';
export const MEMBERSHIP: Address = 'membership';
export const cacheAddress = (cache: CacheId): Address => `cache/${cache}`;
export const executorAddress = (executor: ExecutorId): Address => `executor/${executor}`;
export const storageAddress = (storage: StorageId): Address => `storage/${storage}`;

/** Splits an address at its first slash. `id` is empty for a role that exists once, such as the scheduler. */
export function parseAddress(address: Address): { readonly role: string; readonly id: string } {
  const slash = address.indexOf('/');
  if (slash === -1) return { role: address, id: '' };
  return { role: address.slice(0, slash), id: address.slice(slash + 1) };
}
