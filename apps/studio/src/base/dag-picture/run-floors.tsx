/** The lower floors for one run: what each cache did for it, and the keys that it wrote or read. */
import {
  type NodeRun,
  outcomeCountsOf,
  type ReadRecord,
  type Timeline,
  type WriteRecord,
} from '@stormglass/contract';
import { Fragment } from 'react';
import { keyAddress, workerAddress } from '../address/addresses.ts';
import { Mark } from '../ui/Mark.tsx';
import type { MarkKind } from '../ui/mark-shapes.ts';
import { countText } from '../text/format-amount.ts';
import { shortValue } from '../text/short-value.ts';
import type { CacheContents, HeldKey } from './floors.ts';
import { writerOfWrite } from '../run/marks/access-versions.ts';
import { copyOf, versionAt } from '../run/marks/held-copies.ts';

type Access = ReadRecord | WriteRecord;

/** Empty unless the preview is a whole object. */
function fieldsOf(preview: string): readonly string[] {
  try {
    return preview.startsWith('{') ? Object.keys(JSON.parse(preview)) : [];
  } catch {
    return [];
  }
}

/** A long object shows the names of its fields. */
function shortTextOf(preview: string): string {
  const short = shortValue(preview);
  const fields = short.endsWith('…') ? fieldsOf(preview) : [];
  return fields.length > 0 ? shortValue(`{${fields.join(', ')}}`) : short;
}

/** A figure is printed large, and any other value small. */
export function ShortValue({ preview }: { readonly preview: string }) {
  const text = shortTextOf(preview);
  return (
    <span
      title={text === preview ? text : `${text}\n${preview}`}
      data-long={text.length > 8 || undefined}
    >
      {text}
    </span>
  );
}

/** With more siblings than this, a card shows only the value that a get returns. */
const VALUES_MAX = 3;

export const valuesOf = (previews: string | readonly string[] = []) => ({
  value: [previews].flat().map(shortTextOf).join(' | '),
  whole: [previews].flat().join(' | '),
});

const isEmpty = (version: object): boolean => Object.keys(version).length === 0;

const WORDS = [
  ['hit', 'hit'],
  ['miss', 'miss', 'misses'],
  ['upstream', 'upstream', 'upstream'],
  ['write', 'write'],
] as const;

function summaryOf(accesses: readonly Access[]) {
  const reads = accesses.filter((access) => access.kind === 'cache.read');
  const writes = accesses.filter((access) => access.kind === 'cache.write');
  const counts = outcomeCountsOf([{ reads, writes }]);
  return WORDS.filter(([kind]) => counts[kind] > 0).map(([kind, singular, plural]) => (
    <Fragment key={kind}>
      <Mark kind={kind} size={13} /> {countText(counts[kind], singular, plural)}{' '}
    </Fragment>
  ));
}

/** The last access to each key. Writes come first. */
const lastOfKeys = (accesses: readonly Access[]): Access[] =>
  [...Map.groupBy(accesses, ({ key }) => key).values()]
    .flatMap((ofKey) => ofKey.findLast(({ kind }) => kind === 'cache.write') ?? ofKey.at(-1) ?? [])
    .toSorted((a, b) => Number(b.kind === 'cache.write') - Number(a.kind === 'cache.write'));

/**
 * @param isCommitted whether the writes of a node are in the store, unless it has dropped them
 * @param timeline with it, each place has its own copy, and not only what the run got or put
 * @param claims the keys of *Only new items*
 */
export function floorsOfRun(
  nodes: readonly NodeRun[],
  isCommitted: (node: NodeRun) => boolean,
  timeline?: Timeline,
  claims: ReadonlySet<string> = new Set(),
) {
  const accesses = nodes
    .flatMap(({ reads, writes }) => [...reads, ...writes])
    .toSorted((a, b) => a.seq - b.seq);
  const open = new Set<Access>(
    nodes.flatMap<Access>((node) =>
      isCommitted(node) ? [...(node.uncommitted ?? [])] : node.writes,
    ),
  );
  const markOf = (access: Access): MarkKind => {
    if (access.kind === 'cache.read') return access.outcome;
    if (open.has(access)) return 'uncommitted';
    return access.operation === 'merge' ? 'merge' : 'write';
  };
  const lastStep = timeline?.moments.findLast(({ isOwn }) => isOwn)?.step ?? 0;
  /** @param place a worker, or `store` */
  const rowOf = (access: Access, place: string): HeldKey => {
    const { key } = access;
    const mark = markOf(access);
    const isWrite = access.kind === 'cache.write';
    // The preview of a merge is only its writer's share.
    const own = isWrite && access.operation === 'merge' ? undefined : access.preview;
    const held =
      timeline && mark !== 'uncommitted' ? versionAt(timeline, key, place, lastStep) : undefined;
    if (timeline === undefined || held === undefined) {
      const version = {
        version: access.version,
        writer: isWrite ? writerOfWrite(access) : undefined,
      };
      return {
        name: key,
        mark,
        ...valuesOf(own),
        version: isEmpty(access.version) ? undefined : version,
      };
    }
    const { preview, previews, siblings } = copyOf([timeline], key, held);
    const stored = place === 'store' ? undefined : versionAt(timeline, key, 'store', lastStep);
    return {
      name: key,
      mark,
      ...valuesOf(previews.length > 1 && previews.length <= VALUES_MAX ? previews : preview),
      version: isEmpty(held) ? undefined : { version: held, holder: place, siblings, stored },
    };
  };
  // The claim of a failed item is deleted again. Its row would suggest that the item is remembered.
  const isKept = (last: Access) =>
    last.kind !== 'cache.write' || last.operation !== 'delete' || !claims.has(last.key);
  const released = new Set(lastOfKeys(accesses).flatMap((last) => (isKept(last) ? [] : last.key)));
  const rowsOf = (some: readonly Access[]) =>
    lastOfKeys(some).filter(({ key }) => !released.has(key));
  const caches = [...Map.groupBy(accesses, ({ worker }) => worker)].map(
    ([worker, own]): CacheContents => ({
      worker,
      href: workerAddress(worker),
      summary: summaryOf(own),
      held: rowsOf(own).map((access) => rowOf(access, worker)),
    }),
  );
  const reached = accesses.filter((access) => ['write', 'merge', 'miss'].includes(markOf(access)));
  const store = rowsOf(reached).map((access): HeldKey => ({
    ...rowOf(access, 'store'),
    href: keyAddress(access.key),
  }));
  return { caches, store };
}
