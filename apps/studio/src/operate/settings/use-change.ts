import type { ApiResult } from '@stormglass/client';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';

/** Returns a function that awaits a change and reloads the page's lists. It resolves with the refusal. */
export function useChange(): (change: Promise<ApiResult<unknown>>) => Promise<string | undefined> {
  const backend = useBackend();
  return async (change) => {
    const response = await change;
    await reloadQueries(backend);
    if (response.ok) return undefined;
    // The advice to send the request again, and the place in the body, mean nothing in a form.
    const { detail, errors: [only, other] = [] } = response.problem;
    return only?.field.startsWith('/hosts/') === true && other === undefined
      ? `${only.message.charAt(0).toUpperCase()}${only.message.slice(1)}.`
      : detail;
  };
}
