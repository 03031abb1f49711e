/**
 * Follows keys for the watches on this machine (docs/internals/protocol.md#watches). Storage only reports
 * that a key has changed. The key is then read from its owner, one read at a time, so the states arrive in
 * order without comparing versions. No values are kept.
 */
import {
  type Capsule,
  type EncodedValue,
  etagOfValue,
  type Key,
  localName,
  type StorageId,
  valueOf,
} from '@stormglass/core';
import { WATCH_PAUSE, WATCH_RENEW_MS } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import { CLIENT, parseAddress, storageAddress } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { collectionText, isLargeCollection } from '../turns/collection-texts.ts';
import { Pieces } from '../turns/pieces.ts';

/** A committed state of a key. All listeners get the same object. */
export interface KeyState {
  /** The key's name within its space. */
  readonly key: Key;
  /** Absent if the key has no value. */
  readonly value: EncodedValue | undefined;
  /** The capsule as storage returned it. Absent for a key that was never written. */
  readonly capsule: Capsule | undefined;
}

/** Neither method is called before `watch` has returned. */
export interface WatchListener {
  readonly onState: (state: KeyState) => void;
  /** Called when storage cannot serve one of the keys. The listener should end its watch. */
  readonly onFailure: () => void;
}

interface WatchedKeysOptions {
  readonly ports: Ports;
  readonly ownerOf: (key: Key) => StorageId;
  /** Reads the key from its owner, and asks for a notice of its next change. */
  readonly read: (key: Key) => Promise<Capsule | undefined>;
}

interface WatchedKey {
  readonly key: Key;
  /** The listeners that have received the state identified by `tag`. */
  readonly current: Set<WatchListener>;
  /** The listeners without a state, each with the number of the first read that is new enough for it. */
  readonly joining: Map<WatchListener, number>;
  tag: string | undefined;
  reads: number;
  /** A read, or the pause after it, is in progress. */
  isBusy: boolean;
  /** The key may have changed since the last read began. */
  isStale: boolean;
  cancelPause: Cancel | undefined;
}

/** The watched keys of one storage node, and its last notice. */
interface Owner {
  readonly keys: Map<Key, WatchedKey>;
  /** Keys that are no longer watched. They are included in each renewal until a notice confirms them. */
  readonly dropped: Set<Key>;
  lease: number | undefined;
  serial: number;
}

/** The maximum number of keys that one renewal drops. */
const DROPPED_MAX = 10_000;

export class WatchedKeys {
  readonly #options: WatchedKeysOptions;
  readonly #pieces: Pieces;
  readonly #owners = new Map<StorageId, Owner>();
  #cancelRenewal: Cancel | undefined;

  constructor(options: WatchedKeysOptions) {
    this.#options = options;
    this.#pieces = new Pieces(options.ports.timers);
  }

  /**
   * Gives the listener a state of each key that is read after this call, and then newer ones, until the
   * returned function is called.
   * @param keys qualified and distinct
   */
  watch(keys: readonly Key[], listener: WatchListener): () => void {
    const entries = keys.map((key) => this.#entryOf(key));
    for (const entry of entries) {
      entry.joining.set(listener, entry.reads + 1);
      this.#refresh(entry);
    }
    this.#renewLater();
    return () => {
      for (const entry of entries.splice(0)) this.#leave(entry, listener);
    };
  }

  onNotice({ from, lease, serial, keys }: MessageOf<'watch-notice'>): void {
    const owner = this.#owners.get(parseAddress(from).id);
    if (owner === undefined) return;
    const isSameLease = lease === owner.lease;
    const hasMissed = !isSameLease || serial > owner.serial + Math.min(1, keys.length);
    owner.lease = lease;
    owner.serial = isSameLease ? Math.max(owner.serial, serial) : serial;
    for (const key of keys) owner.dropped.delete(key);
    for (const key of hasMissed ? [...owner.keys.keys()] : keys) {
      const entry = owner.keys.get(key);
      if (entry !== undefined) this.#refresh(entry);
    }
  }

  /** Call when the nodes have a new holder or a new link, since notices may have been lost. */
  onMoved(nodes: readonly StorageId[]): void {
    for (const [node, owner] of this.#owners) if (nodes.includes(node)) this.#renew(node, owner);
  }

  close(): void {
    this.#cancelRenewal?.();
    this.#pieces.close();
    for (const { keys } of this.#owners.values()) {
      for (const entry of keys.values()) {
        entry.cancelPause?.();
        entry.current.clear();
        entry.joining.clear();
      }
    }
    this.#owners.clear();
  }

  #entryOf(key: Key): WatchedKey {
    const node = this.#options.ownerOf(key);
    const owner = this.#owners.get(node) ?? {
      keys: new Map<Key, WatchedKey>(),
      dropped: new Set<Key>(),
      lease: undefined,
      serial: 0,
    };
    this.#owners.set(node, owner);
    const entry = owner.keys.get(key) ?? {
      key,
      current: new Set<WatchListener>(),
      joining: new Map<WatchListener, number>(),
      tag: undefined,
      reads: 0,
      isBusy: false,
      isStale: false,
      cancelPause: undefined,
    };
    owner.keys.set(key, entry);
    owner.dropped.delete(key);
    return entry;
  }

  #leave(entry: WatchedKey, listener: WatchListener): void {
    entry.current.delete(listener);
    entry.joining.delete(listener);
    if (isWatched(entry)) return;
    entry.cancelPause?.();
    const owner = this.#owners.get(this.#options.ownerOf(entry.key));
    owner?.keys.delete(entry.key);
    owner?.dropped.add(entry.key);
  }

  #refresh(entry: WatchedKey): void {
    entry.isStale = entry.isBusy;
    if (entry.isBusy) return;
    entry.isBusy = true;
    entry.reads += 1;
    this.#options.read(entry.key).then(
      (capsule) => this.#onRead(entry, capsule),
      () => {
        for (const listener of [...entry.current, ...entry.joining.keys()]) listener.onFailure();
        this.#pause(entry, 0);
      },
    );
  }

  #onRead(entry: WatchedKey, capsule: Capsule | undefined): void {
    const tag = etagOfValue(capsule);
    const key = localName(entry.key);
    const show = (value: EncodedValue | undefined): void =>
      this.#show(entry, tag, { key, value, capsule });
    if (!isWatched(entry) || (tag === entry.tag && entry.joining.size === 0)) this.#pause(entry, 0);
    else if (capsule !== undefined && isLargeCollection(capsule))
      this.#pieces.run(collectionText(capsule), show);
    else show(capsule && valueOf(capsule));
  }

  #show(entry: WatchedKey, tag: string | undefined, state: KeyState): void {
    const { current, joining } = entry;
    if (tag !== entry.tag) for (const listener of current) listener.onState(state);
    entry.tag = tag;
    for (const [listener, firstRead] of joining) {
      if (firstRead > entry.reads) continue;
      joining.delete(listener);
      current.add(listener);
      listener.onState(state);
    }
    this.#pause(entry, state.value?.length ?? 0);
  }

  /**
   * Pauses between reads to limit the work for a busy key. All changes during the pause are delivered as one
   * state.
   */
  #pause(entry: WatchedKey, length: number): void {
    if (!isWatched(entry)) return;
    const { minMs, charactersPerMs, listenersPerMs } = WATCH_PAUSE;
    const pauseMs = minMs + length / charactersPerMs + entry.current.size / listenersPerMs;
    entry.cancelPause = this.#options.ports.timers.after(pauseMs, () => {
      entry.isBusy = false;
      entry.cancelPause = undefined;
      if (entry.isStale) this.#refresh(entry);
    });
  }

  #renewLater(): void {
    if (this.#owners.size === 0) return;
    this.#cancelRenewal ??= this.#options.ports.timers.after(WATCH_RENEW_MS, () => {
      this.#cancelRenewal = undefined;
      for (const [node, owner] of this.#owners) {
        // If this last renewal is lost, the lease simply expires.
        if (owner.keys.size === 0) this.#owners.delete(node);
        this.#renew(node, owner);
      }
      this.#renewLater();
    });
  }

  #renew(node: StorageId, owner: Owner): void {
    const dropped = owner.dropped.values().take(DROPPED_MAX).toArray();
    const message = { type: 'storage.renew-watch', from: CLIENT, dropped } as const;
    this.#options.ports.transport.send(storageAddress(node), message);
  }
}

const isWatched = ({ current, joining }: WatchedKey): boolean => current.size + joining.size > 0;
