/**
 * Collects replaced values that are too long for a preview. A batch covers one second and has a fixed
 * size, so the cost does not grow with the load.
 */
import { VALUE_PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import { type Capsule, encodedBytes, etagOf, isDeleted, type Key } from '@stormglass/core';
import { keyStateText } from './key-state-text.ts';
import type { PastValue } from './past-values.ts';

const BATCH_MS = 1_000;
const BATCH_BYTES_MAX = 1024 * 1024;
const VALUE_BYTES_MAX = 256 * 1024;
/** Each value counts as at least this size, which limits the number of rows. */
const ROW_BYTES_MIN = 2 * 1024;

/** Sets and maps are not measured, since that would visit all their members. */
const mayExceedPreview = (capsule: Capsule): boolean =>
  capsule.kind === 'register'
    ? capsule.writes.some(({ value }) => (value?.length ?? 0) > VALUE_PREVIEW_LENGTH_MAX)
    : (capsule.kind === 'set' || capsule.kind === 'map') && !isDeleted(capsule);

export class PastValueBatch {
  readonly #save: (values: readonly PastValue[]) => void;
  #replaced: (readonly [Key, Capsule])[] = [];
  #bytes = 0;

  constructor(save: (values: readonly PastValue[]) => void) {
    this.#save = save;
  }

  add(key: Key, capsule: Capsule): void {
    if (this.#bytes >= BATCH_BYTES_MAX || !mayExceedPreview(capsule)) return;
    const bytes = encodedBytes(capsule);
    // A large set or map is charged although it is dropped, because measuring it took time.
    if (bytes > VALUE_BYTES_MAX && capsule.kind === 'register') return;
    if (this.#bytes === 0) setTimeout(() => this.#endBatch(), BATCH_MS).unref();
    if (bytes <= VALUE_BYTES_MAX) this.#replaced.push([key, capsule]);
    this.#bytes += Math.min(Math.max(bytes, ROW_BYTES_MIN), VALUE_BYTES_MAX);
  }

  #endBatch(): void {
    this.#bytes = 0;
    this.flush();
  }

  flush(): void {
    const values = this.#replaced.map(([key, capsule]) => ({
      key,
      etag: etagOf(capsule),
      text: keyStateText(key, capsule),
    }));
    this.#replaced = [];
    if (values.length > 0) this.#save(values);
  }
}
