/**
 * The version of some keys in the store and in each cache. Asking for them emits no event, and leaves the
 * caches and the keys' replicas as they are.
 */
import {
  coversVersion,
  sharesOf,
  siblingCountOf,
  toVersionVector,
  type TrafficKey,
  valuePreviewOf,
} from '@stormglass/contract';
import { etagOf, isDeleted, type Key, versionOf, type WorkerId } from '@stormglass/core';
import { ignoreRefusal } from '@stormglass/runtime';
import type { RunHistory } from '../service/history.ts';
import type { TrafficSources } from './traffic-sources.ts';
import { unlessSlow } from './unless-slow.ts';

type Places = Pick<TrafficKey, 'store' | 'silentStore' | 'caches' | 'versions' | 'join'>;

async function storedVersion(
  { gateway }: TrafficSources,
  key: Key,
): Promise<Omit<Places, 'caches'>> {
  const asked = gateway.get(key, 'any').then((capsule) => ({ capsule }), ignoreRefusal);
  const answer = await unlessSlow(asked);
  if (answer === undefined) return { silentStore: true };
  const { capsule } = answer;
  if (capsule === undefined || isDeleted(capsule)) return {};
  const version = toVersionVector(versionOf(capsule));
  return {
    store: {
      etag: etagOf(capsule),
      version,
      preview: valuePreviewOf(capsule),
      siblings: siblingCountOf(capsule),
      shares: sharesOf(capsule),
    },
  };
}

/** Asks the store first, so that a cache which lacks that version has really been behind. */
async function askPlaces(cluster: TrafficSources, workers: readonly WorkerId[], key: Key) {
  const { store, silentStore } = await storedVersion(cluster, key);
  const answers = await Promise.all(
    workers.map(async (worker) => ({ worker, answer: await cluster.gateway.peek(worker, key) })),
  );
  const caches = answers.flatMap(({ worker, answer }) =>
    answer?.held === undefined ? [] : [{ worker, ...answer.held }],
  );
  const silent = answers.filter(({ answer }) => answer === undefined).map(({ worker }) => worker);
  const cached = caches.map(({ etag }) => etag).filter((etag) => etag !== store?.etag);
  return { store, silentStore, caches, silent, query: { key, stored: store?.etag, cached } };
}

/** The places of each key, in the same order, and the workers that did not answer in time. */
export async function placesOfKeys(
  { cluster, history }: { readonly cluster: TrafficSources; readonly history: RunHistory },
  workers: readonly WorkerId[],
  keys: readonly Pick<TrafficKey, 'key' | 'lostUpdateRun'>[],
): Promise<{ readonly places: readonly Places[]; readonly silent: readonly WorkerId[] }> {
  const asked = await Promise.all(keys.map(({ key }) => askPlaces(cluster, workers, key)));
  if (keys.length > 0) await unlessSlow(cluster.whenLogged());
  const compared = asked.map(async ({ store, silentStore, caches, query }): Promise<Places> => {
    const states =
      query.cached.length === 0
        ? undefined
        : await history.reader()?.cachedStates(query, history.nowMs());
    return {
      store,
      silentStore,
      caches: caches.map((held) => {
        if (held.etag === store?.etag) return { ...held, preview: store.preview, behind: 0 };
        const { preview, behind } = states?.get(held.etag) ?? {};
        const isAhead = store !== undefined && coversVersion(held.version, store.version);
        return { ...held, preview, behind: isAhead ? 0 : behind };
      }),
    };
  });
  const places = await Promise.all(compared);
  const writes = await history.reader()?.newestWrites(
    places.map((place, at) => ({
      ...place,
      key: keys[at]?.key ?? '',
      lostUpdateRun: keys[at]?.lostUpdateRun,
    })),
  );
  return {
    places: places.map((place, at) => ({ ...place, ...writes?.[at] })),
    silent: [...new Set(asked.flatMap(({ silent }) => silent))],
  };
}
