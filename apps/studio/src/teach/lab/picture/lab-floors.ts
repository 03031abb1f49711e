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
import type { CopyVersion } from '../../../base/clock-glyph/Copy.tsx';
import { isSameVector, joinOf } from '../../../base/clock-glyph/vector-order.ts';
import { isTagged } from '../../../base/clock-glyph/version-graph.ts';
import { writerOfWrite } from '../../../base/run/marks/access-versions.ts';
import type { MarkKind } from '../../../base/ui/mark-shapes.ts';
import { isRead } from '../play/cells.ts';
import { letterOf } from '../play/actors.ts';

export interface Held {
  readonly label: string;
  readonly mark?: MarkKind | undefined;
  readonly preview: string;
  /** Absent for a key that never had a value. */
  readonly shown: CopyVersion | undefined;
}

export interface ComparedRow extends ShownVersion {
  readonly name: string;
  /** For a run that has a letter: the index of its badge. */
  readonly badge?: number | undefined;
  readonly preview: string;
}

/** The versions that the step compares. */
export interface LabComparison {
  readonly kind: 'race' | 'stale';
  readonly rows: readonly ComparedRow[];
  /** The run or node that has read the rows as siblings, and its put after that. */
  readonly reader?: string | undefined;
  readonly put?: ComparedRow | undefined;
  /** The workers whose caches stand beside it. */
  readonly workers: readonly string[];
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
    readonly held: Held;
  }[];
  readonly comparison: LabComparison | undefined;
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

/** The last read of the key, if it got siblings and nobody but its own run has written the key since. */
function siblingReadOf(
  { accesses, records }: PlayResult,
  key: string,
  writes: readonly LabAccess[],
) {
  const read = accesses.findLast((access) => access.key === key && isRead(access));
  const record = records[(read?.seq ?? 0) - 1];
  const values = (record?.kind === 'cache.read' && record.values) || [];
  if (
    read === undefined ||
    !isSameVector(joinOf(values.map(({ version }) => version)), read.version) ||
    values.length < 2
  )
    return undefined;
  const later = writes.filter((write) => accesses.indexOf(write) > accesses.indexOf(read));
  const isOwn = ({ run, operation }: LabAccess) => run === read.run && operation === 'put';
  return later.every(isOwn) ? { read, values, put: later.at(-1) } : undefined;
}

export function floorsOf(
  { workers, storages, level }: Experiment,
  play: PlayResult,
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
  const copyOf = (version: VersionVector, holder: string, siblings: number) =>
    Object.keys(version).length === 0
      ? undefined
      : {
          version,
          holder,
          siblings,
          stacksTime: levelTraits[level].isCausal,
          stored: holder === 'store' ? undefined : stored?.version,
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
        ? 'from the start'
        : 'its copy';
    return {
      label,
      mark: write && 'write',
      preview: previewOfCopy(copy),
      shown: copyOf(copy.version, copy.place, copy.siblings),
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
      shown: writeOf(play, write),
    }));
    return {
      worker,
      rows: copy ? [...rows, heldOf(copy)] : rows,
      isStale: copy !== undefined && isBehind(copy),
    };
  });

  const siblings = (stored?.siblings ?? []).map((value) => JSON.stringify(value));
  const storedWrite = stored && writerOf(stored.version);
  const replicas = storages.flatMap((node) => copies.find(({ place }) => place === node) ?? []);
  const tiles =
    replicas.length > 1
      ? replicas.map((copy, at) => ({
          replica: copy.place,
          note: isBehind(copy) ? 'behind' : at === 0 ? 'owner' : 'up to date',
          isSplit: false,
          held: heldOf(copy),
        }))
      : [
          {
            note: storedWrite ? `from ${nameOf(storedWrite)}` : '',
            isSplit: siblings.length > 1,
            held: {
              label: '',
              preview:
                siblings.length > 2 ? `${siblings.length} values` : siblings.join(' | ') || 'none',
              shown: stored && copyOf(stored.version, 'store', siblings.length),
            },
          },
        ];

  const rowOf = (write: LabAccess): ComparedRow => ({
    ...writeOf(play, write),
    name: nameOf(write),
    badge: play.runs.length > 1 ? play.runs.findIndex(({ name }) => name === write.run) : undefined,
    preview: previewOfWrite(write),
  });
  const comparisonOf = (): LabComparison | undefined => {
    const joined = siblingReadOf(play, key, writes);
    if (joined !== undefined) {
      const rows = joined.values
        .toSorted((a, b) => a.timestamp - b.timestamp)
        .map(({ version, writer, preview = '' }) => {
          const write = writerOf(version);
          return write ? rowOf(write) : { version, writer, preview, name: 'another write' };
        });
      const { read, put } = joined;
      return {
        kind: 'race',
        rows,
        reader: nameOf(read),
        put: put && rowOf(put),
        workers: [read.worker],
      };
    }
    const race = raceOf(play, writes);
    if (race)
      return { kind: 'race', rows: race.map(rowOf), workers: race.map(({ worker }) => worker) };
    const stale = copies.find((copy) =>
      caches.some(({ worker, isStale }) => isStale && worker === copy.place),
    );
    if (stale === undefined || stored === undefined || workers.length > 2) return undefined;
    const newest = siblings.length > 1 ? `${siblings.length} values` : (siblings[0] ?? 'none');
    const rows = [
      { name: stale.place, version: stale.version, preview: previewOfCopy(stale) },
      { name: 'the store', version: stored.version, preview: newest },
    ];
    return { kind: 'stale', rows, workers: [stale.place] };
  };
  return { caches, tiles, comparison: comparisonOf() };
}
