/**
 * A secret and a function that uses it, for tests in which the data moves.
 */
import { putSecret, unwrap } from '@stormglass/client';
import type { ApiDriver } from './api-driver.ts';

export async function addSecret(api: ApiDriver): Promise<void> {
  await unwrap(putSecret(api.client, 'HOOK', { value: 'open sesame', hosts: [] }));
  const source =
    "export default async (cloud) => [cloud.secret('HOOK'), await cloud.hmac('HOOK', '')]";
  await api.putFunction('sign', source);
}

/** The secret's placeholder, and a signature that needs its value. */
export const useSecret = async (api: ApiDriver): Promise<unknown> =>
  (await api.invokeFunction('sign')).result;
