import { type Capsule, type EncodedValue, valueOf } from '@stormglass/core';
import { nodeTimers } from '@stormglass/node';
import { collectionText, isLargeCollection } from '@stormglass/runtime';

/** The result of `valueOf`. Other requests are served while a large set or map is sorted. */
export async function valueInSlices(capsule: Capsule): Promise<EncodedValue | undefined> {
  if (!isLargeCollection(capsule)) return valueOf(capsule);
  const steps = collectionText(capsule);
  for (;;) {
    const next = steps.next();
    if (next.done === true) return next.value;
    await new Promise<void>((resolve) => nodeTimers.inLaterTurn(resolve));
  }
}
