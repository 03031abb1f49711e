/** One key's state after a step of the Lab. Pure. */
import { coversVersion, type VersionVector } from '@stormglass/contract';
import type { Experiment, LabCopy, PlayResult } from '@stormglass/contract/lab';
import { type Held, type KeyState, keyStateOf } from '../../../base/caches-and-store/key-state.ts';
import { isSameVector } from '../../../base/clock-glyph/vector-order.ts';
import { accessesOfPlay } from '../play/key-accesses.ts';

export interface KeyFloors extends KeyState {
  /** The workers whose copies are behind the store. */
  readonly stale: readonly string[];
  /** One tile for the store, or one for each replica. */
  readonly tiles: readonly (Held & { readonly replica?: string })[];
}

export const previewOfCopy = ({ preview = 'none', siblings }: LabCopy): string =>
  siblings > 1 ? `${siblings} values` : preview;

export function floorsOf(
  { workers, storages }: Experiment,
  play: PlayResult,
  key: string,
): KeyFloors {
  const { version = {}, siblings = [] } = play.keys.find((stored) => stored.key === key) ?? {};
  const values = siblings.map((value) => JSON.stringify(value));
  const isFirst = (own: VersionVector) =>
    play.initial.some((one) => one.key === key && isSameVector(one.version, own));
  const copies = play.copies
    .filter((copy) => copy.key === key)
    .map((copy) => ({
      ...{ name: copy.place, holder: copy.place, version: copy.version, siblings: copy.siblings },
      preview: previewOfCopy(copy),
      ...(isFirst(copy.version) && { label: 'from the start' }),
    }));
  const isBehind = (copy: Held) => !coversVersion(copy.version, version);
  const store = { name: 'the store', holder: 'store', version, siblings: values.length };
  const state = keyStateOf(accessesOfPlay(play, key), [
    ...copies,
    { ...store, preview: values[0] },
  ]);
  const caches = new Map(workers.map((worker) => [worker, state.caches.get(worker) ?? []]));
  const stale = [...caches.values()].flat().filter((row) => row.holder && isBehind(row));
  const replicas = storages.flatMap((node) => copies.find(({ holder }) => holder === node) ?? []);
  const counted = `${values.length} values`;
  const tiles =
    replicas.length > 1
      ? replicas.map((copy, at) => ({
          ...copy,
          replica: copy.holder,
          label: isBehind(copy) ? 'behind' : at === 0 ? 'owner' : 'up to date',
        }))
      : [
          {
            ...store,
            label: state.stored?.name && `from ${state.stored.name}`,
            preview: values.length > 2 ? counted : values.join(' | ') || 'none',
          },
        ];
  const [behind] = workers.length > 2 ? [] : stale;
  const newest = { ...store, preview: values.length > 1 ? counted : (values[0] ?? 'none') };
  const comparison = state.comparison ?? (behind && { kind: 'stale', rows: [behind, newest] });
  return { ...state, caches, tiles, comparison, stale: stale.map(({ name }) => name) };
}
