/** The cards of the caches, and the tiles of the store. */
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { Copy, Siblings } from '../clock-glyph/Copy.tsx';
import { FittedVector } from '../clock-glyph/FittedVector.tsx';
import { VectorDialog } from '../clock-glyph/VectorDialog.tsx';
import { Mark } from '../ui/Mark.tsx';
import { type CacheCard, cardTitleOf, type HeldKey, type StoreTile } from './floors.ts';
import styles from './Picture.module.css';

const Named = ({
  href,
  children,
}: {
  readonly href: string | undefined;
  readonly children: ReactNode;
}) => (href === undefined ? children : <Link href={href}>{children}</Link>);

function KeyName({ of: { key, label, mark } }: { readonly of: HeldKey }) {
  return (
    <>
      {mark !== undefined && <Mark kind={mark} size={13} isSpoken />}
      <span className={styles['key']} title={typeof label === 'string' ? `${key}: ${label}` : key}>
        {label ?? <code>{key}</code>}
      </span>
    </>
  );
}

/** The entries for which a row of a card, or a tile of a strip, has room. */
const ROW_ENTRIES_MAX = 2;

/** A key's value and version in one line. */
const Value = ({
  value,
  version,
  entriesMax = ROW_ENTRIES_MAX,
}: HeldKey & { entriesMax?: number }) => (
  <span className={styles['version']}>
    {version?.shares === undefined && <span className={styles['value']}>{value}</span>}
    <Siblings count={version?.siblings} isShort />
    {version && <FittedVector {...version} entriesMax={entriesMax} isInline />}
  </span>
);

const KeyCopy = ({ of, href }: { readonly of: HeldKey; readonly href?: string | undefined }) => (
  <Copy
    label={
      <span className={styles['label']}>
        <Named href={href}>
          <KeyName of={of} />
        </Named>
      </span>
    }
    value={<span className={styles['value']}>{of.value}</span>}
    version={of.version}
    note={of.note}
  />
);

/** Counts the keys for which a card or the store's floor has no room, and opens them. */
export function MoreKeys({
  keys,
  title,
}: {
  readonly keys: readonly StoreTile[];
  readonly title: string;
}) {
  return (
    keys.length > 0 && (
      <VectorDialog text={`${keys.length.toLocaleString('en')} more`} title={title}>
        <ul className={styles['listed']}>
          {keys.map((held) => (
            <li key={held.key} className={styles['held']} data-lead>
              <KeyCopy of={held} href={held.href} />
            </li>
          ))}
        </ul>
      </VectorDialog>
    )
  );
}

interface CacheProps {
  readonly caches: readonly CacheCard[];
  readonly rows: number;
  readonly noKeys: string | undefined;
  readonly countsKeys: boolean;
}

export function Cache({ caches, rows, noKeys, countsKeys }: CacheProps) {
  const [only, ...others] = caches;
  const isShared = others.length > 0;
  // A value needs the name of its key: once in the heading if all have the same, else in each row.
  const leads = isShared && rows > 0 ? caches.flatMap(({ held }) => held?.[0] ?? []) : [];
  const common = new Set(leads.map(({ key }) => key)).size === 1 ? leads[0] : undefined;
  const [noun, names] = cardTitleOf(caches).split(' of ');
  return (
    <li
      className={styles['cache']}
      data-workers={caches.map(({ worker }) => worker).join(' ')}
      data-current={caches.some(({ isCurrent }) => isCurrent) || undefined}
      data-testid={`cache-${only?.worker}`}
    >
      <div className={styles['heading']}>
        <b>
          <Named href={isShared ? undefined : only?.href}>
            <span>
              <span className={styles['noun']}>{noun} of </span>
              {names}
            </span>
          </Named>
          {!isShared && only?.machine !== undefined && <small> on {only.machine}</small>}
        </b>
        {common === undefined ? (
          <small className={styles['summary']}>
            {isShared ? `${caches.length} workers` : only?.summary}
          </small>
        ) : (
          <small className={styles['common']} title={common.key}>
            <code>{common.name ?? common.key}</code>
          </small>
        )}
        {!isShared && rows > 0 && countsKeys && (
          <MoreKeys
            keys={only?.held?.slice(rows) ?? []}
            title={`More keys in the cache of ${only?.worker}`}
          />
        )}
      </div>
      {isShared && rows > 0 && (
        <ul className={styles['workers']} tabIndex={0} aria-label={cardTitleOf(caches)}>
          {caches.map(({ worker, href, summary, held: [lead] = [] }) => (
            <li key={worker} className={styles['held']} data-key={lead?.key}>
              <b>
                <Named href={href}>{worker}</Named>
              </b>
              {lead && common === undefined ? (
                <KeyName of={lead} />
              ) : (
                <>
                  <small className={styles['summary']}>{summary}</small>
                  {lead?.mark !== undefined && <Mark kind={lead.mark} size={13} isSpoken />}
                </>
              )}
              {lead && (
                <Value
                  {...lead}
                  key={lead.key}
                  version={lead.version && { ...lead.version, siblings: undefined }}
                  entriesMax={0}
                />
              )}
            </li>
          ))}
        </ul>
      )}
      {!isShared && rows > 0 && only?.held?.length === 0 && (
        <p className={styles['empty']}>{noKeys}</p>
      )}
      {!isShared &&
        only?.held?.slice(0, rows).map((held, at) => (
          <div
            key={at}
            className={styles['held']}
            data-key={held.key}
            data-lead={at === 0 || undefined}
          >
            {at === 0 ? (
              <KeyCopy of={held} />
            ) : (
              <>
                <KeyName of={held} />
                <Value {...held} key={held.key} />
              </>
            )}
          </div>
        ))}
    </li>
  );
}

export function Tile({ tile, isStrip }: { readonly tile: StoreTile; readonly isStrip: boolean }) {
  const { key, href, isBad, version } = tile;
  return (
    <li
      className={styles['tile']}
      data-key={key}
      data-bad={isBad === true || undefined}
      data-versioned={version !== undefined || undefined}
      data-testid={`stored-${key}`}
    >
      {isStrip ? (
        <>
          <div className={styles['heading']}>
            <Named href={href}>
              <KeyName of={tile} />
            </Named>
          </div>
          <Value {...tile} key={key} />
        </>
      ) : (
        <KeyCopy of={tile} href={href} />
      )}
    </li>
  );
}
