/**
 * The index from a run name to the unfinished accepted runs with that name. An entry is saved with its run,
 * and removed in the write that ends the run.
 */
import type { InvocationId } from '@stormglass/core';
import type { Store } from '@stormglass/runtime';
import type { AcceptedInvocation } from '../protocol/accepted-records.ts';
import { base64UrlOf, sha256Of } from '../service/digests.ts';
import { RECORDS } from '../tables/all-tables.ts';

const PAGE = 200;

/** Hashes the name, because it may be personal data and may contain any character. */
const prefixOf = (name: string): string =>
  `${RECORDS.runNames.prefix}${base64UrlOf(sha256Of(name).subarray(0, 18))}/`;

/** @param evenIfEnded includes the entry that remains if the disk refused to save the run's answer */
export const nameKeysOf = (
  { id, name, request }: AcceptedInvocation,
  evenIfEnded = false,
): string[] =>
  name === undefined || (request === undefined && !evenIfEnded) ? [] : [prefixOf(name) + id];

/** @param name sealed, as a run's record has it */
export async function* runsNamed(store: Store, name: string): AsyncGenerator<InvocationId> {
  const prefix = prefixOf(name);
  for (let after: string | undefined; ;) {
    const page = await store.scan({ prefix, after, limit: PAGE, isKnown: () => true });
    yield* page.map(({ key }) => key.slice(prefix.length));
    if (page.length === 0) return;
    after = page.at(-1)?.key;
  }
}
