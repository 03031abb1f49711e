/** The versions that a run's reads and writes show, alike on the canvas, in Step and in the Lab. Pure. */
import type {
  EventRecord,
  Moment,
  ReadRecord,
  Timeline,
  VersionVector,
  WriteRecord,
} from '@stormglass/contract';
import { type ShownVersion, writeName, writerAfter } from '@stormglass/core';
import { fittedText } from '../../clock-glyph/clock-entries.ts';

interface KeyVersions {
  /** The writers of the versions that the trace shows to be single writes. */
  readonly writers: ReadonlyMap<string, string | undefined>;
  readonly isCounter: boolean;
}

const SIBLINGS_NAMED_MAX = 3;
/** A label in a drawing has no bold entry, so it names a write whose vector has several. */
const LABEL_ROOM = 10;
const UNNAMED_LABEL_ROOM = 24;

const identityOf = (version: VersionVector): string =>
  JSON.stringify(Object.entries(version).toSorted(([a], [b]) => (a < b ? -1 : 1)));
const memo = new WeakMap<readonly Moment[], KeyVersions>();

/** The cache's copy `before` may lack writes that the session had read elsewhere. */
export const writerOfWrite = ({ version, before = {}, worker }: WriteRecord): string =>
  writerAfter(version, [before]) ?? worker;

function writesIn(record: EventRecord): readonly ShownVersion[] {
  if (record.kind === 'cache.write')
    return [{ version: record.version, writer: writerOfWrite(record) }];
  if (record.kind === 'storage.merged')
    return [
      { version: record.incoming, writer: writerAfter(record.incoming, [record.before ?? {}]) },
    ];
  return record.kind === 'cache.read' ? (record.values ?? []) : [];
}

function keyVersionsOf(timeline: Timeline | undefined, key: string): KeyVersions {
  const moments = timeline?.byKey.get(key) ?? [];
  const known = memo.get(moments);
  if (known !== undefined) return known;
  const writes = moments.flatMap(({ record }) => writesIn(record));
  const versions = {
    writers: new Map(
      writes.flatMap(({ version, writer }) => (writer ? [[identityOf(version), writer]] : [])),
    ),
    isCounter: moments.some(({ record }) => 'lattice' in record && record.lattice === 'counter'),
  };
  memo.set(moments, versions);
  return versions;
}

/** A counter shows no vector: its entries count merges, and would be taken for its shares. */
export const isCounter = (timeline: Timeline | undefined, key: string): boolean =>
  keyVersionsOf(timeline, key).isCounter;

/** A version of the key with its writer, if the trace tells it; `undefined` for a counter. */
export function versionInRun(
  timeline: Timeline | undefined,
  key: string,
  version: VersionVector,
): ShownVersion | undefined {
  if (isCounter(timeline, key)) return undefined;
  return { version, writer: keyVersionsOf(timeline, key).writers.get(identityOf(version)) };
}

/** A version as the label of an edge or a lane. */
export const labelOfVersion = (shown: ShownVersion): string =>
  fittedText(shown, writeName(shown) === undefined ? UNNAMED_LABEL_ROOM : LABEL_ROOM);

export function versionTextInRun(
  timeline: Timeline | undefined,
  key: string,
  version: VersionVector | undefined,
): string | undefined {
  const shown = version && versionInRun(timeline, key, version);
  const label = shown && labelOfVersion(shown);
  // Beside a value, the number of a vector's entries would read as a part of it.
  return label !== undefined && /^\d/u.test(label) ? undefined : label;
}

/** The version of a write or a read; for a read of a few siblings, that of each. */
export function versionsOfAccess(
  access: ReadRecord | WriteRecord,
  timeline?: Timeline,
): readonly ShownVersion[] {
  const { key, version, lattice } = access;
  if (lattice === 'counter' || Object.keys(version).length === 0) return [];
  if (access.kind === 'cache.write') return [{ version, writer: writerOfWrite(access) }];
  if (access.values !== undefined && access.siblings <= SIBLINGS_NAMED_MAX)
    return access.values
      .toSorted((a, b) => a.writer.localeCompare(b.writer))
      .map((sibling) => ({ version: sibling.version, writer: sibling.writer }));
  return [versionInRun(timeline, key, version) ?? []].flat();
}
