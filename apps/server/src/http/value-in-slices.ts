import { type Capsule, type EncodedValue, valueOf } from '@stormglass/core';
import { turns } from '@stormglass/node';
import { collectionText, isLargeCollection } from '@stormglass/runtime';

/** The result of `valueOf`. Other requests are served while a large set or map is sorted. */
export async function valueInSlices(capsule: Capsule): Promise<EncodedValue | undefined> {
  return isLargeCollection(capsule) ? turns.finish(collectionText(capsule)) : valueOf(capsule);
}
