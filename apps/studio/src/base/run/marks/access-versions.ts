/** The versions that a run's reads and writes show, alike on the canvas, in Step and in the Lab. Pure. */
import type {
  EventRecord,
  Moment,
  ReadRecord,
  Timeline,
  VersionVector,
  WriteRecord,
} from '@stormglass/contract';
import { type ShownVersion, writerAfter } from '@stormglass/core';
import {
  identityOf,
  smallText,
  type SmallVectors,
  smallVectorsOf,
} from '../../clock-glyph/small-vectors.ts';

/** A run's timeline, with that of a run on the same screen, whose versions share the numbers. */
export type ShownTimeline = Timeline & { readonly beside?: Timeline };

interface KeyVersions {
  /** The writers of the versions that the trace shows to be single writes. */
  readonly writers: ReadonlyMap<string, string | undefined>;
  readonly isCounter: boolean;
  /** Those that matter most come last. */
  readonly all: readonly ShownVersion[];
  readonly vectors: SmallVectors;
}

const SIBLINGS_NAMED_MAX = 3;
/** A label in a drawing has no filled entry, so it names a write whose vector has several. */
const LABEL_ROOM = 10;
const UNNAMED_LABEL_ROOM = 24;
/** With more versions than this, numbering all of them anew at each step would be slow. */
const RENUMBERED_MAX = 200;

const memo = new WeakMap<Timeline, Map<string, KeyVersions>>();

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

function versionsIn({ record, version = {} }: Moment): readonly VersionVector[] {
  const weighed =
    'rule' in record ? [record.required, ...record.held.map((candidate) => candidate.version)] : [];
  const siblings = 'values' in record ? record.values?.map((value) => value.version) : [];
  return [...weighed, version, ...(siblings ?? [])].filter((one) => one !== undefined);
}

const isCommit = ({ record }: Moment): boolean => record.kind === 'storage.merged';

function findVersions(timelines: readonly Timeline[], key: string): KeyVersions {
  const moments = timelines.flatMap(({ byKey }) => byKey.get(key) ?? []);
  const writers = new Map(
    moments
      .flatMap(({ record }) => writesIn(record))
      .flatMap(({ version, writer }) => (writer ? [[identityOf(version), writer]] : [])),
  );
  const own = moments.filter(({ isOwn }) => isOwn);
  const others = moments.filter(({ isOwn, step }) => !isOwn && step >= 0);
  const mattering = [...others, ...own.filter(isCommit), ...own.filter((one) => !isCommit(one))];
  // Beside each other, two runs show single writes only if those are their own.
  const isTwo = timelines.length > 1;
  const written = new Set(
    own.flatMap((one) => (one.record.kind === 'cache.write' ? identityOf(one.record.version) : [])),
  );
  const all = [
    ...timelines
      .flatMap(({ before }) => before.get(key) ?? [])
      .flatMap(({ place, version }) => (isTwo && place.startsWith('w') ? [] : [version])),
    ...(isTwo
      ? mattering.flatMap((access) =>
          access.version && (access.isOwn || isCommit(access)) ? [access.version] : [],
        )
      : mattering.flatMap(versionsIn)),
  ]
    .filter((version) => Object.keys(version).length > 0)
    .map((version) => {
      const identity = identityOf(version);
      return {
        version,
        writer: isTwo && !written.has(identity) ? undefined : writers.get(identity),
      };
    });
  return {
    writers,
    isCounter: moments.some(({ record }) => 'lattice' in record && record.lattice === 'counter'),
    all,
    vectors: smallVectorsOf(all),
  };
}

function keyVersionsOf(timeline: ShownTimeline | undefined, key: string): KeyVersions {
  if (timeline === undefined) return findVersions([], key);
  const byKey = memo.get(timeline) ?? new Map<string, KeyVersions>();
  // Both runs must put the versions into the same order.
  const runs = [timeline, timeline.beside ?? []]
    .flat()
    .toSorted((a, b) => (a.ownRecords[0]?.seq ?? 0) - (b.ownRecords[0]?.seq ?? 0));
  const versions = byKey.get(key) ?? findVersions(runs, key);
  memo.set(timeline, byKey.set(key, versions));
  return versions;
}

/** A counter shows no vector: its entries count merges, and would be taken for its shares. */
const isCounter = (timeline: Timeline | undefined, key: string): boolean =>
  keyVersionsOf(timeline, key).isCounter;

/**
 * The numbers of the key's versions in a run. They stay the same from step to step.
 * @param needed versions that are shown now. If the run's numbers lack one, they are made anew.
 */
export function vectorsInRun(
  timeline: Timeline | undefined,
  key: string,
  needed: readonly ShownVersion[] = [],
): SmallVectors {
  const { all, vectors } = keyVersionsOf(timeline, key);
  const present = needed.filter(({ version }) => Object.keys(version).length > 0);
  if (present.every(({ version }) => vectors.countsOf(version))) return vectors;
  const selected = present.map(({ version }) => version);
  return smallVectorsOf(
    [...(all.length > RENUMBERED_MAX ? [] : all), ...present.toReversed()],
    selected,
  );
}

/** A version of the key with its writer, if the trace tells it; `undefined` for a counter. */
export function versionInRun(
  timeline: Timeline | undefined,
  key: string,
  version: VersionVector,
): ShownVersion | undefined {
  if (isCounter(timeline, key)) return undefined;
  return { version, writer: keyVersionsOf(timeline, key).writers.get(identityOf(version)) };
}

/** A version as the label of a node, an edge or a lane: its whole vector, or else its own entry as `w1·2`. */
export function labelOfVersion(
  timeline: Timeline | undefined,
  key: string,
  shown: ShownVersion,
  vectors = vectorsInRun(timeline, key, timeline === undefined ? [shown] : []),
): string | undefined {
  const [text, own] = [smallText(vectors, shown.version), vectors.ownOf(shown)];
  const [column, count] = [vectors.columns[own], vectors.countsOf(shown.version)?.[own]];
  if (text === undefined || text.length <= (column ? LABEL_ROOM : UNNAMED_LABEL_ROOM)) return text;
  return column && `${column.name}·${count}`;
}

export function versionTextInRun(
  timeline: Timeline | undefined,
  key: string,
  version: VersionVector | undefined,
): string | undefined {
  const shown = version && versionInRun(timeline, key, version);
  return shown && labelOfVersion(timeline, key, shown);
}

/** For `explainRead`: writes the versions of a read as the screen around the sentence does. */
export function showVersionsOf(timeline: Timeline | undefined, read: ReadRecord) {
  const named = [
    read.version,
    read.required ?? {},
    ...read.held.map(({ version = {} }) => version),
  ];
  const vectors = vectorsInRun(
    timeline,
    read.key,
    named.map((version) => ({ version })),
  );
  return (version: VersionVector): string => smallText(vectors, version) ?? 'another version';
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
