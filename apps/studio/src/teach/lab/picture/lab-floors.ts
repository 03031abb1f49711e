/** One key's copies in the caches and the store after a step of the Lab, and the verdict on them. Pure. */
import { compareVersions, coversVersion, type VersionVector } from '@stormglass/contract';
import {
  type Experiment,
  isKeptAttempt,
  type LabAccess,
  type LabCopy,
  type PlayResult,
} from '@stormglass/contract/lab';
import { levelTraits, type ShownVersion } from '@stormglass/core';
import { type SmallVectors, smallVectorsOf } from '../../../base/clock-glyph/small-vectors.ts';
import { isTagged } from '../../../base/clock-glyph/version-graph.ts';
import { writerOfWrite } from '../../../base/run/marks/access-versions.ts';
import type { MarkKind } from '../../../base/run/marks/mark-shapes.ts';
import { staleVerdict, verdictOf, type VerdictWords } from '../../../base/step-picture/verdict.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { isRead } from '../play/cells.ts';
import { letterOf } from '../play/actors.ts';

export interface Held {
  readonly label: string;
  readonly mark?: MarkKind | undefined;
  readonly preview: string;
  /** Absent where a vector would mislead: for a lattice, or a key that never had a value. */
  readonly shown: ShownVersion | undefined;
}

export interface KeyFloors {
  readonly caches: readonly {
    readonly worker: string;
    readonly rows: readonly Held[];
    readonly isStale: boolean;
  }[];
  /** One tile for the store, or one for each replica. */
  readonly tiles: readonly {
    readonly replica?: string;
    readonly note: string;
    readonly isSplit: boolean;
    readonly values: readonly Held[];
  }[];
  readonly verdict: (VerdictWords & { readonly workers: readonly string[] }) | undefined;
  readonly vectors: SmallVectors;
}

export const previewOfCopy = ({ preview = 'none', siblings }: LabCopy): string =>
  siblings > 1 ? `${siblings} values` : preview;

const previewOfWrite = ({ operation, value }: LabAccess): string => {
  if (operation === 'delete') return 'none';
  return `${operation === 'merge' && typeof value === 'number' && value >= 0 ? '+' : ''}${JSON.stringify(value)}`;
};

const isSame = (a: VersionVector, b: VersionVector): boolean => compareVersions(a, b) === 'same';

function writeOf({ records }: PlayResult, { version, seq = 0, worker }: LabAccess): ShownVersion {
  const record = records[seq - 1];
  return { version, writer: record?.kind === 'cache.write' ? writerOfWrite(record) : worker };
}

/** The writes of the key that no restart or failure has discarded. */
const writesOf = ({ accesses, runs }: PlayResult, key: string): LabAccess[] =>
  accesses.filter((access) => {
    const run = runs.find(({ name }) => name === access.run);
    const isKept =
      access.flushedStep !== undefined ||
      (run !== undefined && run.status !== 'failed' && isKeptAttempt(run, access));
    return access.key === key && !isRead(access) && access.isDropped !== true && isKept;
  });

/** The newest put, and another that it knows nothing of. */
function raceOf(
  { accesses }: PlayResult,
  writes: readonly LabAccess[],
): [LabAccess, LabAccess] | undefined {
  const last = writes.at(-1);
  if (last === undefined || last.operation === 'merge') return undefined;
  const hasMissed = (write: LabAccess, other: LabAccess): boolean => {
    const read = accesses
      .slice(0, accesses.indexOf(write))
      .findLast(
        (access) =>
          isRead(access) &&
          access.key === write.key &&
          access.run === write.run &&
          access.attempt === write.attempt,
      );
    return read !== undefined && !coversVersion(read.version, other.version);
  };
  const rival = writes.findLast((write) =>
    isTagged(last.version)
      ? (write.run !== last.run || write.node !== last.node) &&
        hasMissed(write, last) &&
        hasMissed(last, write)
      : compareVersions(write.version, last.version) === 'concurrent',
  );
  return rival && [rival, last];
}

/** @param wholePlay its versions share the numbers, so that those stay from step to step */
export function floorsOf(
  { workers, storages, level }: Experiment,
  play: PlayResult,
  wholePlay: PlayResult,
  key: string,
): KeyFloors {
  const writes = writesOf(play, key);
  const stored = play.keys.find((candidate) => candidate.key === key);
  const copies = play.copies.filter((copy) => copy.key === key);
  const isLattice =
    (stored !== undefined && stored.kind !== 'register') ||
    writes.some(({ operation }) => operation === 'merge');
  const nameOf = ({ run, node }: LabAccess) => (play.runs.length > 1 ? letterOf(play, run) : node);
  const writerOf = (version: VersionVector) =>
    isLattice ? undefined : writes.findLast((write) => isSame(write.version, version));
  const shownOf = (version: VersionVector): ShownVersion | undefined => {
    const write = writerOf(version);
    if (isLattice || Object.keys(version).length === 0) return undefined;
    return write ? writeOf(play, write) : { version };
  };
  const isOpen = (write: LabAccess) =>
    write.flushedStep === undefined &&
    play.runs.some(({ name, status }) => name === write.run && status === 'running');
  const isFirst = (version: VersionVector) =>
    play.initial.some((one) => one.key === key && isSame(one.version, version));
  const isBehind = ({ version }: LabCopy) =>
    stored !== undefined && !coversVersion(version, stored.version);
  const heldOf = (copy: LabCopy): Held => {
    const write = copy.siblings > 1 ? undefined : writerOf(copy.version);
    const label = write
      ? `${nameOf(write)}’s, committed`
      : isFirst(copy.version)
        ? 'its copy from the start'
        : 'its copy';
    return {
      label,
      mark: copy.siblings > 1 ? 'siblings' : write && 'write',
      preview: previewOfCopy(copy),
      shown: shownOf(copy.version),
    };
  };

  const caches = workers.map((worker) => {
    const own = writes.filter((write) => write.worker === worker && isOpen(write));
    const open = [...new Map(own.map((one) => [nameOf(one), one])).values()].toReversed();
    const copy = copies.find(
      ({ place, version }) =>
        place === worker && open.every((one) => !isSame(one.version, version)),
    );
    const rows = open.map((write): Held => ({
      label: `${nameOf(write)}’s, not committed`,
      mark: 'uncommitted',
      preview: previewOfWrite(write),
      shown: shownOf(write.version),
    }));
    return {
      worker,
      rows: copy ? [...rows, heldOf(copy)] : rows,
      isStale: copy !== undefined && isBehind(copy),
    };
  });

  const unclaimed = writes.filter(
    (write) => !isOpen(write) && !isLattice && coversVersion(stored?.version ?? {}, write.version),
  );
  const siblings = (stored?.siblings ?? []).map((value) => {
    const preview = JSON.stringify(value);
    const at = unclaimed.findLastIndex((one) => previewOfWrite(one) === preview);
    const [write] = at === -1 ? [] : unclaimed.splice(at, 1);
    const version = stored?.siblings.length === 1 ? stored.version : write?.version;
    return { label: write ? nameOf(write) : '', preview, shown: version && shownOf(version) };
  });
  const writers = namesText([...new Set(siblings.map(({ label }) => label).filter(Boolean))]);
  const replicas = storages.flatMap((node) => copies.find(({ place }) => place === node) ?? []);
  const tiles =
    replicas.length > 1
      ? replicas.map((copy, at) => ({
          replica: copy.place,
          note: isBehind(copy) ? 'behind' : at === 0 ? 'owner' : 'up to date',
          isSplit: false,
          values: [heldOf(copy)],
        }))
      : [
          {
            note:
              siblings.length > 1
                ? `${siblings.length} concurrent values`
                : writers && `from ${writers}`,
            isSplit: siblings.length > 1,
            values:
              siblings.length > 0
                ? siblings.slice(0, 2)
                : [{ label: '', preview: 'none', shown: undefined }],
          },
        ];

  const onScreen = [
    ...caches.flatMap(({ rows }) => rows),
    ...tiles.flatMap(({ values }) => values),
  ].flatMap(({ shown }) => shown ?? []);
  const ofWholePlay = wholePlay.accesses
    .filter((access) => access.key === key)
    .map((access) => (isRead(access) ? { version: access.version } : writeOf(wholePlay, access)));
  const race = raceOf(play, writes);
  const vectors = smallVectorsOf(
    [...ofWholePlay, ...(race ?? []).map((one) => writeOf(play, one)), ...onScreen].filter(
      ({ version }) => Object.keys(version).length > 0,
    ),
    (race ?? onScreen).map(({ version }) => version),
    levelTraits[level].isCausal ? workers : [],
  );

  const stale = caches.find(({ isStale }) => isStale)?.worker;
  const fresh = workers.find((worker) =>
    copies.some((copy) => copy.place === worker && !isBehind(copy)),
  );
  const named = (write: LabAccess) => ({ name: nameOf(write), version: write.version });
  const ofRace = race && {
    ...verdictOf(
      {
        kind: isTagged(race[1].version) ? 'timestamps' : 'concurrent',
        pair: [named(race[0]), named(race[1])],
      },
      vectors,
    ),
    workers: race.map(({ worker }) => worker),
  };
  const ofStale =
    stale === undefined
      ? undefined
      : { ...staleVerdict(stale, fresh ?? 'the store'), workers: [stale, fresh ?? stale] };
  return { caches, tiles, vectors, verdict: ofRace ?? (workers.length > 2 ? undefined : ofStale) };
}
