/** The secrets of the space. */
import { listSecrets } from '@stormglass/client';
import type { SecretDetail } from '@stormglass/contract';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';

/** `undefined` until they have loaded, and for whoever may not list them. */
export function useSecrets(isNeeded = true): readonly SecretDetail[] | undefined {
  const backend = useBackend();
  return useRequest<readonly SecretDetail[]>(['secrets of blocks', isNeeded], async () =>
    isNeeded ? listSecrets(backend) : { ok: true, value: [] },
  ).value;
}
