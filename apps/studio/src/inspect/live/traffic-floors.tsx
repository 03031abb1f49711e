/** The lower floors in Live: the followed key and two more, in each cache and in the store. */
import type { DagTraffic, TrafficKey } from '@stormglass/contract';
import { keyAddress, workerAddress } from '../../base/address/addresses.ts';
import { coversVector, isSameVector } from '../../base/clock-glyph/vector-order.ts';
import type { CacheContents, HeldKey } from '../../base/dag-picture/floors.ts';
import { valuesOf } from '../../base/dag-picture/run-floors.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { isSampled, readsOf, shareText } from './figures.ts';
import { prefixOf, storeText } from './key-versions.ts';
import styles from './Live.module.css';

const OTHER_KEYS = 2;

type Held = TrafficKey['caches'][number];

/** The store is asked before the caches, so a cache may also be ahead of it. */
function standingOf({ version, behind = 0 }: Held, store: TrafficKey['store']) {
  if (store === undefined) return undefined;
  if (isSameVector(version, store.version)) return 'same as the store';
  if (coversVector(version, store.version)) return undefined;
  return (
    <b className={styles['behind']}>{behind > 0 && countText(behind, 'write')} behind the store</b>
  );
}

export function floorsOfTraffic(
  traffic: DagTraffic,
  followed: TrafficKey | undefined,
  hasLinks: boolean,
) {
  const others = traffic.keys.filter((key) => key !== followed).slice(0, OTHER_KEYS);
  const keys = followed === undefined ? [] : [followed, ...others];
  const prefix = prefixOf(traffic.keys);
  const nameOf = ({ key }: TrafficKey) => <code>{key.slice(prefix.length)}</code>;

  const heldOf = (of: TrafficKey, worker: string): HeldKey => {
    const row = { name: of.key, label: nameOf(of) };
    const cached = of.caches.find((cache) => cache.worker === worker);
    if (cached === undefined)
      return {
        ...row,
        value: traffic.silentWorkers?.includes(worker) ? 'no answer' : 'not here',
      };
    const { preview, version, siblings = 1, shares, behind = 0 } = cached;
    const shown = { ...row, ...valuesOf(preview) };
    if (of === followed)
      return {
        ...shown,
        version: { version, siblings, shares, holder: worker, stored: of.store?.version },
        note: standingOf(cached, of.store),
      };
    return {
      ...shown,
      ...(siblings > 1 && { mark: 'siblings' }),
      ...(behind > 0 && {
        mark: 'stale',
        label: (
          <>
            {row.label} · {behind.toLocaleString('en')} behind
          </>
        ),
      }),
    };
  };
  const caches = (traffic.caches ?? []).map(({ worker, machine, ...counts }): CacheContents => {
    const { hits, all } = readsOf([counts]);
    const none = traffic.judged > 0 ? 'no reads' : undefined;
    return {
      worker,
      machine,
      href: hasLinks ? workerAddress(worker) : undefined,
      summary: all === 0 ? none : `${isSampled(traffic) ? '≈' : ''}${shareText(hits, all)} hits`,
      held: keys.map((key) => heldOf(key, worker)),
    };
  });
  const store = keys.map((of): HeldKey => {
    const { key, lostUpdates } = of;
    const { version, siblings = 1, shares, preview } = of.store ?? {};
    const absence = storeText(of);
    const lost =
      lostUpdates > 0 && `${isSampled(traffic) ? '≈' : ''}${countText(lostUpdates, 'update')} lost`;
    return {
      name: key,
      label: nameOf(of),
      href: hasLinks ? keyAddress(key) : undefined,
      tone: lostUpdates > 0 ? 'bad' : undefined,
      note: lost ? <b>{lost}</b> : of !== followed && siblings > 1 && `${siblings} siblings`,
      ...valuesOf(absence ?? preview),
      version:
        of === followed ? version && { version, siblings, shares, holder: 'store' } : undefined,
    };
  });
  return { caches, store, prefix };
}
