/** Fills the shared cards for a DAG's picture: with links, and with dialogs for what has no room. */
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { CacheCard, CopyRows, StoreTile } from '../caches-and-store/Cards.tsx';
import { VectorDialog } from '../clock-glyph/VectorDialog.tsx';
import { type CacheContents, cardTitleOf, type HeldKey } from './floors.ts';
import styles from './Picture.module.css';

/** The entries for which a row of a card, or a tile of a strip, has room. */
const ROW_ENTRIES_MAX = 2;

const linked = (href: string | undefined, text: ReactNode) =>
  href === undefined ? text : <Link href={href}>{text}</Link>;

const withLink = (held: HeldKey): HeldKey => ({
  ...held,
  label: linked(held.href, held.label ?? <code>{held.name}</code>),
});

/** A key's value and version in one line. */
const inOneLine = (held: HeldKey, entriesMax = ROW_ENTRIES_MAX): HeldKey => ({
  ...held,
  note: undefined,
  isLead: false,
  version: held.version && { ...held.version, entriesMax, isInline: true },
});

/** Counts the keys for which a card or the store's floor has no room, and opens them. */
export const MoreKeys = ({
  keys,
  title,
}: {
  readonly keys: readonly HeldKey[];
  readonly title: string;
}) =>
  keys.length > 0 && (
    <VectorDialog text={`${keys.length.toLocaleString('en')} more`} title={title}>
      <CopyRows rows={keys.map((held) => ({ ...withLink(held), isLead: true }))} />
    </VectorDialog>
  );

interface CacheProps {
  /** Several share a card. */
  readonly caches: readonly CacheContents[];
  readonly rows: number;
  readonly noKeys: string | undefined;
  readonly countsKeys: boolean;
}

function SharedCache({ caches, rows }: CacheProps) {
  const [worker = '', ...others] = caches.map((cache) => cache.worker);
  // A value needs the name of its key: once in the heading if all have the same, else in each row.
  const leads = rows > 0 ? caches.flatMap(({ held }) => held?.[0] ?? []) : [];
  const common = new Set(leads.map(({ name }) => name)).size === 1 ? leads[0] : undefined;
  const rowOf = ({
    worker: own,
    href,
    held: [lead = { name: '', value: '' }] = [],
  }: CacheContents) => ({
    ...inOneLine({ ...lead, version: lead.version && { ...lead.version, siblings: undefined } }, 0),
    label: (
      <>
        <b>{linked(href, own)}</b> {common === undefined && withLink(lead).label}
      </>
    ),
  });
  return (
    <CacheCard
      {...{ worker, others }}
      title={cardTitleOf(caches)}
      rows={rows > 0 ? caches.map(rowOf) : []}
    >
      <small className={styles['summary']}>
        {common ? withLink(common).label : `${caches.length} workers`}
      </small>
    </CacheCard>
  );
}

export function Cache(props: CacheProps) {
  const { caches, rows, noKeys, countsKeys } = props;
  const [only, second] = caches;
  if (only === undefined || second !== undefined) return <SharedCache {...props} />;
  const { worker, machine, href, summary, held } = only;
  return (
    <CacheCard
      worker={worker}
      title={
        <>
          {linked(href, cardTitleOf(caches))}
          {machine !== undefined && <small className={styles['summary']}> on {machine}</small>}
        </>
      }
      rows={held?.slice(0, rows).map((one, at) => (at === 0 ? one : inOneLine(one))) ?? []}
      empty={rows > 0 && held ? noKeys : undefined}
    >
      <small className={styles['summary']}>{summary}</small>
      {rows > 0 && countsKeys && (
        <MoreKeys keys={held?.slice(rows) ?? []} title={`More keys in the cache of ${worker}`} />
      )}
    </CacheCard>
  );
}

export const Tile = ({ tile, isStrip }: { readonly tile: HeldKey; readonly isStrip: boolean }) => (
  <StoreTile {...withLink(isStrip ? inOneLine(tile) : tile)} />
);
