/** The versions that a run's reads and writes show, alike on the canvas, in Step and in the Lab. Pure. */
import type {
  Moment,
  ReadRecord,
  Timeline,
  VersionVector,
  WriteRecord,
} from '@stormglass/contract';
import {
  type ComparedVersion,
  shownText,
  siblingVersionOf,
} from '../../clock-glyph/compared-version.ts';

interface KeyVersions {
  readonly among: readonly VersionVector[];
  /** The version before each of the run's writes, by the written version. */
  readonly before: ReadonlyMap<string, VersionVector>;
  readonly isCounter: boolean;
}

/** A run may use one key thousands of times. */
const COMPARED_MAX = 50;
const SIBLINGS_NAMED_MAX = 3;

const identityOf = (version: VersionVector): string =>
  JSON.stringify(Object.entries(version).toSorted(([a], [b]) => a.localeCompare(b)));
const memo = new WeakMap<readonly Moment[], KeyVersions>();

function keyVersionsOf(timeline: Timeline | undefined, key: string): KeyVersions {
  const moments = timeline?.byKey.get(key) ?? [];
  const known = memo.get(moments);
  if (known !== undefined) return known;
  const own = moments
    .flatMap(({ isOwn, record }) =>
      isOwn && (record.kind === 'cache.read' || record.kind === 'cache.write') ? record : [],
    )
    .slice(0, COMPARED_MAX);
  const versions = {
    among: own.map(({ version }) => version),
    before: new Map(
      own.flatMap((access) =>
        access.kind === 'cache.write' ? [[identityOf(access.version), access.before ?? {}]] : [],
      ),
    ),
    isCounter: moments.some(({ record }) => 'lattice' in record && record.lattice === 'counter'),
  };
  memo.set(moments, versions);
  return versions;
}

/** A counter shows no vector: its entries count merges, and would be taken for its shares. */
export const isCounter = (timeline: Timeline | undefined, key: string): boolean =>
  keyVersionsOf(timeline, key).isCounter;

/** A version of the key as the run's screens show it; `undefined` for a counter. */
export function versionInRun(
  timeline: Timeline | undefined,
  key: string,
  version: VersionVector,
): ComparedVersion | undefined {
  const { among, before } = keyVersionsOf(timeline, key);
  return isCounter(timeline, key)
    ? undefined
    : { version, among, before: before.get(identityOf(version)) };
}

export function versionTextInRun(
  timeline: Timeline | undefined,
  key: string,
  version: VersionVector | undefined,
): string | undefined {
  const compared = version && versionInRun(timeline, key, version);
  return compared && shownText(compared);
}

/** A write shows its own entry, and a read of a few siblings that of each. */
export function versionsOfAccess(
  access: ReadRecord | WriteRecord,
  timeline?: Timeline,
): readonly ComparedVersion[] {
  const { key, version, lattice } = access;
  if (lattice === 'counter' || Object.keys(version).length === 0) return [];
  if (access.kind === 'cache.write') return [{ version, before: access.before ?? {} }];
  if (access.values !== undefined && access.siblings <= SIBLINGS_NAMED_MAX)
    return access.values.toSorted((a, b) => a.writer.localeCompare(b.writer)).map(siblingVersionOf);
  return [versionInRun(timeline, key, version) ?? []].flat();
}
