/**
 * Reads all keys of a space that have a prefix, page by page, between the requests of others.
 */
import type { Capsule, Key } from '@stormglass/core';
import { turns } from '@stormglass/node';
import type { SpaceGateway } from '@stormglass/runtime';

const PAGE_SIZE = 50;

/** @param from the key after which to begin */
export async function* scanKeys(
  gateway: SpaceGateway,
  prefix: string,
  from?: Key,
): AsyncGenerator<readonly [Key, Capsule]> {
  let after = from;
  do {
    await turns.nextTurn();
    const { entries, complete } = await gateway.scan({ prefix, after, limit: PAGE_SIZE });
    yield* entries;
    after = complete ? undefined : entries.at(-1)?.[0];
  } while (after !== undefined);
}
