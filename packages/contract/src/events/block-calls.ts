/** Tells the events of the studio's blocks from those of users' code, by the function that a call has run. */
import { parseJsonText } from '@stormglass/core';
import * as z from 'zod';
import type { RuntimeEvent } from './runtime-event.ts';

/** A number follows the name if a function with other code has it. */
const stemOf = (name: string): string => name.replace(/\d+$/u, '');

/** A test of whether the call at a path has run one of the block functions with these names. */
export function blockCallTest(
  events: readonly RuntimeEvent[],
  functions: readonly string[],
): (path: string | undefined) => boolean {
  const paths = new Set(
    events.flatMap((event) =>
      event.kind === 'function.started' && functions.includes(stemOf(event.function))
        ? event.node
        : [],
    ),
  );
  // The trace omits the starts of a long list's items, which run the function of their node.
  return (path = '') => paths.has(path) || paths.has(path.replace(/\[\d+\]$/u, ''));
}

const returnedError = z.object({ name: z.string(), message: z.string() });

/**
 * The error of an item of a *For each* that has failed after one of its requests took effect. Its call
 * returns the error, so that what it has done is committed. @param result the beginning of that call's result
 */
export function returnedErrorOf(result = ''): z.infer<typeof returnedError> | undefined {
  const parsed = parseJsonText(/^\{"error":(\{.*?\}),"done":/u.exec(result)?.[1] ?? '');
  return parsed.ok ? returnedError.safeParse(parsed.value).data : undefined;
}

/** The first and the last node of a *For each*. They use no keys but those of *Only new items*. */
export const CLAIMING_BLOCKS = ['blockList', 'blockCount'];

/** The keys in which *Only new items* remembers its items. */
export function claimKeysOf(events: readonly RuntimeEvent[]): ReadonlySet<string> {
  const isOfBox = blockCallTest(events, CLAIMING_BLOCKS);
  return new Set(
    events.flatMap((event) =>
      event.kind === 'cache.write' && isOfBox(event.node) ? event.key : [],
    ),
  );
}
