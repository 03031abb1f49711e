/** The versions that a run's reads and writes show, alike on the canvas, in Step and in the Lab. Pure. */
import type {
  EventRecord,
  ReadRecord,
  Timeline,
  VersionVector,
  WriteRecord,
} from '@stormglass/contract';
import { type ShownVersion, versionText, writerAfter } from '@stormglass/core';
import { countsOf, identityOf, nowFor } from '../../clock-glyph/vector-columns.ts';
import { countText } from '../../text/format-amount.ts';

const SIBLINGS_NAMED_MAX = 3;
/** The characters of a label in a drawing. */
const LABEL_LENGTH_MAX = 16;

/** The cache's copy `before` may lack writes that the session had read elsewhere. */
export const writerOfWrite = ({ version, before = {}, worker }: WriteRecord): string =>
  writerAfter(version, [before]) ?? worker;

function writesIn(record: EventRecord): readonly ShownVersion[] {
  if (record.kind === 'cache.write')
    return [{ version: record.version, writer: writerOfWrite(record) }];
  if (record.kind === 'storage.merged')
    return [
      ...(record.values ?? []),
      { version: record.incoming, writer: writerAfter(record.incoming, [record.before ?? {}]) },
    ];
  return record.kind === 'cache.read' ? (record.values ?? []) : [];
}

/** By a key's accesses: the writers of the versions that the trace shows to be single writes. */
const writersByAccesses = new WeakMap<object, ReadonlyMap<string, string | undefined>>();

/** A version of the key with its writer, if the trace tells it. */
export function versionInRun(
  timeline: Timeline | undefined,
  key: string,
  version: VersionVector,
): ShownVersion {
  const accesses = timeline?.byKey.get(key) ?? [];
  const writers =
    writersByAccesses.get(accesses) ??
    new Map(
      accesses
        .flatMap(({ record }) => writesIn(record))
        .flatMap((write) => (write.writer ? [[identityOf(write.version), write.writer]] : [])),
    );
  writersByAccesses.set(accesses, writers);
  return { version, writer: writers.get(identityOf(version)) };
}

/** A version as the label of a node or a lane: its whole vector, or else the number of its entries. */
export function labelOfVersion(version: VersionVector): string {
  const text = versionText(version, [], nowFor(Object.values(version)));
  const { size } = countsOf(version);
  if (text.length <= LABEL_LENGTH_MAX) return text;
  return size > 1 ? countText(size, 'entry', 'entries') : '';
}

/** For `explainRead`, whose own sentences always give a time its date. */
export const showVersionsOf =
  ({ version, required = {}, held }: ReadRecord) =>
  (shown: VersionVector): string =>
    versionText(
      shown,
      [version, required, ...held.map((copy) => copy.version ?? {})],
      nowFor(Object.values(version)),
    );

/** The version of a write or a read; for a read of a few siblings, that of each. */
export function versionsOfAccess(
  access: ReadRecord | WriteRecord,
  timeline?: Timeline,
): readonly ShownVersion[] {
  const { key, version } = access;
  if (Object.keys(version).length === 0) return [];
  if (access.kind === 'cache.write') return [{ version, writer: writerOfWrite(access) }];
  if (access.values !== undefined && access.siblings <= SIBLINGS_NAMED_MAX)
    return access.values
      .toSorted((a, b) => a.writer.localeCompare(b.writer))
      .map((sibling) => ({ version: sibling.version, writer: sibling.writer }));
  return [versionInRun(timeline, key, version)];
}
