/** The lower floors in Live: the followed key and two more, in each cache and in the store. */
import type { DagTraffic, TrafficKey, TrafficVersion } from '@stormglass/contract';
import { keyAddress, workerAddress } from '../../base/address/addresses.ts';
import { VectorChips } from '../../base/clock-glyph/VectorChips.tsx';
import type { CacheCard, HeldKey, StoreTile } from '../../base/picture/floors.ts';
import { ShortValue } from '../../base/picture/run-floors.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { isSampled, readsOf, shareText } from './figures.ts';
import {
  leadingSiblingsOf,
  prefixOf,
  siblingsText,
  storedOf,
  storeText,
  vectorsOf,
} from './key-versions.ts';

const OTHER_KEYS = 2;

const valueOf = (preview: string | undefined) =>
  preview !== undefined && <ShortValue preview={preview} />;
const words = (text: string) => <span data-long>{text}</span>;

export function floorsOfTraffic(
  traffic: DagTraffic,
  followed: TrafficKey | undefined,
  hasLinks: boolean,
) {
  const others = traffic.keys.filter((key) => key !== followed).slice(0, OTHER_KEYS);
  const keys = followed === undefined ? [] : [followed, ...others];
  const prefix = prefixOf(traffic.keys);
  const vectors = followed && vectorsOf(followed);
  const nameOf = ({ key }: TrafficKey) => <code>{key.slice(prefix.length)}</code>;
  const vectorOf = (of: TrafficKey, held: TrafficVersion | undefined) =>
    of === followed &&
    held && <VectorChips version={held.version} writer={held.write?.worker} vectors={vectors} />;

  const heldOf = (of: TrafficKey, worker: string): HeldKey => {
    const row = { key: of.key, name: of.key.slice(prefix.length), label: nameOf(of) };
    const cached = of.caches.find((cache) => cache.worker === worker);
    if (cached === undefined)
      return {
        ...row,
        value: words(traffic.silentWorkers?.includes(worker) ? 'no answer' : 'not here'),
      };
    const { preview, behind = 0 } = cached;
    const held = of.versions?.filter(({ caches }) => caches.includes(worker)) ?? [];
    return {
      ...row,
      ...(held.length > 1 && { mark: 'siblings' }),
      ...(behind > 0 && {
        mark: 'stale',
        label: (
          <>
            {row.label} · {behind.toLocaleString('en')} behind
          </>
        ),
      }),
      value: valueOf(preview),
      // Of several siblings, the one that a get returns.
      vector: vectorOf(of, held.findLast((one) => one.preview === preview) ?? held.at(-1)),
    };
  };
  const caches = (traffic.caches ?? []).map(({ worker, machine, ...counts }): CacheCard => {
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
  const store = keys.map((of): StoreTile => {
    const { key, lostUpdates } = of;
    const stored = storedOf(of);
    const shown = of === followed ? leadingSiblingsOf(stored, of.store?.preview) : [];
    const absence = storeText(of);
    const lost =
      lostUpdates > 0 && `${isSampled(traffic) ? '≈' : ''}${countText(lostUpdates, 'update')} lost`;
    return {
      key,
      label: nameOf(of),
      href: hasLinks ? keyAddress(key) : undefined,
      isBad: lostUpdates > 0,
      note: siblingsText(stored) ?? lost,
      values:
        shown.length > 0
          ? shown.map((one) => ({ value: valueOf(one.preview), vector: vectorOf(of, one) }))
          : [{ value: absence === undefined ? valueOf(of.store?.preview) : words(absence) }],
    };
  });
  return { caches, store, prefix };
}
