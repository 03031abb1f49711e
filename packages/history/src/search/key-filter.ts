/**
 * The filters `read` and `wrote`, which only the events of a run can answer.
 */
import type { EventRecord } from '@stormglass/contract';
import type { RunFilter } from '@stormglass/control';
import type { InvocationId, Key } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { keyTerm } from '../store/block.ts';
import { type Access, eventsOfKeyIn, keyTextOf, type StoredEvent } from '../store/stored-events.ts';

export interface KeyFilter {
  readonly access: Access;
  /** A key may have an @ itself, so the whole text is tried as a key too. */
  readonly readings: readonly { readonly key: Key; readonly etag?: string | undefined }[];
}

const keyWithEtag = /^(?<key>.+)@"?(?<etag>[0-9a-z]{10})"?$/su;

function keyFilter(access: Access, text: string | undefined): readonly KeyFilter[] {
  if (text === undefined) return [];
  const { key, etag } = keyWithEtag.exec(text)?.groups ?? {};
  return [
    { access, readings: key === undefined ? [{ key: text }] : [{ key, etag }, { key: text }] },
  ];
}

/** Only committed writes count. A write that lost its merge matches the key, but no etag. */
export function isAccess(record: EventRecord, { access, readings }: KeyFilter): boolean {
  const isOf = (key: Key, etag: string | undefined): boolean =>
    readings.some(
      (reading) => reading.key === key && (reading.etag === undefined || reading.etag === etag),
    );
  if (access === 'read') return record.kind === 'cache.read' && isOf(record.key, record.etag);
  return (
    record.kind === 'storage.merged' &&
    isOf(record.key, record.etag === record.replaces ? undefined : record.etag)
  );
}

export const keyFiltersOf = ({ wrote, read }: RunFilter): readonly KeyFilter[] => [
  ...keyFilter('change', wrote),
  ...keyFilter('read', read),
];

/** The blocks that may have such an access, newest first. */
export function blocksWithKey(
  store: BlockStore,
  { access, readings }: KeyFilter,
  first: number,
  last: number,
): readonly number[] {
  const blocks = readings.flatMap(({ key }) => [
    ...store.withTerm(keyTerm(access, JSON.stringify(key)), first, last),
  ]);
  return [...new Set(blocks)].toSorted((a, b) => b - a);
}

/** The runs that have such an access among the events of the block. */
export function accessorsIn(
  store: BlockStore,
  block: number,
  filter: KeyFilter,
): readonly InvocationId[] {
  const { access, readings } = filter;
  return readings.flatMap(({ key, etag }) => {
    const keyText = JSON.stringify(key);
    if (!store.hasTerm(block, keyTerm(access, keyText))) return [];
    // Parsing is the main cost, and without an etag the kind and the key of an event tell enough.
    const isWanted = (event: StoredEvent): boolean =>
      etag === undefined
        ? (access === 'read' || event.kind === 'storage.merged') && keyTextOf(event) === keyText
        : event.text.includes(etag) && isAccess(event.record(), filter);
    return eventsOfKeyIn(store, block, access, key)
      .filter(isWanted)
      .flatMap(({ invocation }) => invocation ?? []);
  });
}
