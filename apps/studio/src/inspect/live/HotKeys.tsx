/** The most read keys, with their value and version in the store and in each cache. */
import type { DagTraffic } from '@stormglass/contract';
import { Link } from 'wouter';
import { keyAddress, workerAddress } from '../../base/address/addresses.ts';
import { Version } from '../../base/clock-glyph/Version.tsx';
import { shortValue } from '../../base/text/short-value.ts';
import { withBreaks } from '../../base/ui/with-breaks.tsx';
import { FigureLink } from './FigureLink.tsx';
import { type CacheCell, type HeldVersion, type KeyRow, keyTableOf } from './key-rows.ts';
import styles from './Live.module.css';

const CACHE_WORDS = { same: 'the same', absent: 'not cached', unknown: 'unknown' };
const STORE_WORDS = { absent: 'no value', unknown: 'unknown' };

function Held({ held: { preview, version } }: { readonly held: HeldVersion }) {
  return (
    <>
      {preview !== undefined && <b title={preview}>{shortValue(preview)}</b>}{' '}
      <Version version={version} />
    </>
  );
}

function Cache({ cell }: { readonly cell: CacheCell }) {
  if (cell.status !== 'differs')
    return <td data-status={cell.status}>{CACHE_WORDS[cell.status]}</td>;
  return (
    <td data-status={cell.behind > 0 ? 'behind' : 'differs'}>
      <span className={styles['held']}>
        <Held held={cell.held} />
        {cell.behind > 0 && <span> {cell.behind} behind</span>}
      </span>
    </td>
  );
}

function Row({ row: { key, reads, hasLostUpdates, store, caches } }: { readonly row: KeyRow }) {
  return (
    <tr data-testid={`live-key-${key}`}>
      <th scope="row" data-lost={hasLostUpdates || undefined}>
        <Link href={keyAddress(key)} className={styles['figure'] ?? ''}>
          <code>{withBreaks(key)}</code>
        </Link>
      </th>
      <td>
        <FigureLink figure={reads} />
      </td>
      {typeof store === 'string' ? (
        <td data-status={store}>{STORE_WORDS[store]}</td>
      ) : (
        <td>
          <Held held={store} />
        </td>
      )}
      {caches.map((cell) => (
        <Cache key={cell.worker} cell={cell} />
      ))}
    </tr>
  );
}

export function HotKeys({ traffic }: { readonly traffic: DagTraffic }) {
  const { workers, rows } = keyTableOf(traffic);
  return (
    <section className={styles['panel']} aria-label="Hottest keys" data-region>
      <header>
        <h2>Hottest keys</h2> value and version, now
      </header>
      {rows.length === 0 ? (
        <p className={styles['nothing']}>
          {traffic.judged === 0
            ? 'Only a traced run tells which keys it read.'
            : 'No counted run has read a key.'}
        </p>
      ) : (
        <div className={styles['scroller']}>
          <table className={styles['keys']} style={{ minWidth: 320 + 100 * workers.length }}>
            <thead>
              <tr>
                <th scope="col">Key</th>
                <th scope="col">Reads</th>
                <th scope="col">Store</th>
                {workers.map((worker) => (
                  <th key={worker} scope="col">
                    <FigureLink figure={{ text: `Cache ${worker}`, href: workerAddress(worker) }} />
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map((row) => (
                <Row key={row.key} row={row} />
              ))}
            </tbody>
          </table>
        </div>
      )}
    </section>
  );
}
