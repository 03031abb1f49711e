/**
 * Takes from a page and its workers the built-ins that Safari 16 lacks.
 */
import type { Page } from '@playwright/test';

const REMOVAL = `{
  const newer = [
    [Object.getPrototypeOf(Object.getPrototypeOf([].values())),
      'map filter take drop flatMap reduce toArray forEach some every find'],
    [Set.prototype,
      'union intersection difference symmetricDifference isSubsetOf isSupersetOf isDisjointFrom'],
    [String.prototype, 'isWellFormed toWellFormed'],
    [Map, 'groupBy'], [Object, 'groupBy'], [Array, 'fromAsync'], [Promise, 'withResolvers try'],
    [Map.prototype, 'getOrInsert getOrInsertComputed'], [RegExp, 'escape'], [Error, 'isError'],
    [Uint8Array, 'fromBase64 fromHex'], [Uint8Array.prototype, 'toBase64 toHex'],
    [URL, 'canParse parse'], [AbortSignal, 'any'], [globalThis, 'Iterator requestIdleCallback'],
    [globalThis.Element?.prototype ?? {}, 'checkVisibility'],
  ];
  for (const [owner, names] of newer) for (const name of names.split(' ')) delete owner[name];
}`;

/** No init script runs in a worker, so the removal is put before the script of each blob. */
export async function makeOldPhone(page: Page): Promise<Page> {
  await page.addInitScript(`${REMOVAL}
    globalThis.Blob = class extends Blob {
      constructor(parts, options) {
        const isScript = options?.type === 'text/javascript';
        super(isScript ? [${JSON.stringify(REMOVAL)}, ...parts] : parts, options);
      }
    };`);
  return page;
}
