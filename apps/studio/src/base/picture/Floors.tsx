/** The cards of the caches, and the tiles of the store. */
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { Mark } from '../run/marks/Mark.tsx';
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

const Value = ({ value, vector }: Pick<HeldKey, 'value' | 'vector'>) => (
  <span className={styles['version']}>
    <span className={styles['value']}>{value}</span>
    {vector}
  </span>
);

interface CacheProps {
  readonly caches: readonly CacheCard[];
  readonly rows: number;
  readonly noKeys: string | undefined;
}

export function Cache({ caches, rows, noKeys }: CacheProps) {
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
              {lead && <Value value={lead.value} />}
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
            <KeyName of={held} />
            <Value value={held.value} vector={held.vector} />
          </div>
        ))}
    </li>
  );
}

export function Tile({ tile, isStrip }: { readonly tile: StoreTile; readonly isStrip: boolean }) {
  const { key, href, note, isBad, values } = tile;
  return (
    <li
      className={styles['tile']}
      data-key={key}
      data-bad={isBad === true || undefined}
      data-vectors={values.filter(({ vector }) => Boolean(vector)).length || undefined}
      data-testid={`stored-${key}`}
    >
      <div className={styles['heading']}>
        <Named href={href}>
          <KeyName of={tile} />
        </Named>
        {!isStrip && Boolean(note) && <b className={styles['summary']}>{note}</b>}
      </div>
      <div className={styles['values']}>
        {values.map(({ value, vector }, at) => (
          <Value key={at} value={value} vector={!isStrip && vector} />
        ))}
      </div>
    </li>
  );
}
