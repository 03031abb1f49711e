/**
 * The prefixes whose keys produce a note when they change. They are stored in the node's own store, so they
 * apply from the first write of a term.
 */
import { type Failure, type Key, type SpaceId, unqualify } from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import type { Store } from '../../ports/store.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Watch } from '../../schemas/notes.ts';
import type { OutboxRecord } from '../records/outbox-record.ts';
import { WATCHES_PREFIX } from '../records/store-key.ts';
import type { GroupCommit, Saved } from '../values/group-commit.ts';

interface WatchesOptions {
  readonly store: Store;
  readonly codec: Codec<OutboxRecord>;
  readonly groupCommit: GroupCommit;
}

type Request = Pick<MessageOf<'storage.watch'>, 'space' | 'watches' | 'revision'>;
type Outcome = Pick<MessageOf<'storage.watch-result'>, 'revision' | 'isSet' | 'failure'>;

const NO_WATCHES: readonly Watch[] = [];

/**
 * Finds the watches of a key with one lookup per distinct prefix length, regardless of the number of watches.
 */
class PrefixIndex {
  readonly #byPrefix: ReadonlyMap<string, readonly Watch[]>;
  readonly #lengths: readonly number[];

  constructor(watches: readonly Watch[]) {
    this.#byPrefix = Map.groupBy(watches, ({ prefix }) => prefix);
    this.#lengths = [...new Set(watches.map(({ prefix }) => prefix.length))];
  }

  of(name: string): readonly Watch[] {
    let watches = NO_WATCHES;
    for (const length of this.#lengths) {
      const found = length > name.length ? undefined : this.#byPrefix.get(name.slice(0, length));
      if (found !== undefined) watches = [...watches, ...found];
    }
    return watches;
  }
}

export class Watches {
  readonly #options: WatchesOptions;
  readonly #revisions = new Map<SpaceId, number>();
  /** Only the spaces that have a watch. */
  readonly #indexes = new Map<SpaceId, PrefixIndex>();
  /** For each space whose watches are being saved, the requests that are waiting for that save. */
  readonly #saving = new Map<SpaceId, (() => void)[]>();

  constructor(options: WatchesOptions) {
    this.#options = options;
  }

  /** A damaged record counts as absent. The store reports it, and the controller's next start replaces it. */
  async load(): Promise<void> {
    const { store, codec } = this.#options;
    const range = { prefix: WATCHES_PREFIX, limit: Number.MAX_SAFE_INTEGER };
    for (const { key, bytes } of await store.scan({ ...range, onDamaged: () => undefined })) {
      const record = codec.decode(bytes);
      if (record.kind === 'watches')
        this.#apply(key.slice(WATCHES_PREFIX.length), record.watches, record.revision);
    }
  }

  /** The watches of a qualified key. A trigger that is being changed may have two. */
  of(key: Key): readonly Watch[] {
    if (this.#indexes.size === 0) return NO_WATCHES;
    const { space, name } = unqualify(key);
    return this.#indexes.get(space)?.of(name) ?? NO_WATCHES;
  }

  set(request: Request, then: (outcome: Outcome) => void): void {
    const { codec, groupCommit } = this.#options;
    const { space, watches } = request;
    const waiting = this.#saving.get(space);
    if (waiting !== undefined) {
      waiting.push(() => this.set(request, then));
      return;
    }
    const before = this.#revisions.get(space) ?? 0;
    // Write no record until a key trigger exists.
    const isNeverWatched = before === 0 && watches.length === 0;
    if (isNeverWatched || before !== request.revision) {
      then({ revision: before, isSet: isNeverWatched });
      return;
    }
    const revision = before + 1;
    const bytes = codec.encode({ kind: 'watches', revision, watches });
    this.#saving.set(space, []);
    groupCommit.save([], [{ key: WATCHES_PREFIX + space, bytes }], (failure?: Failure) => {
      const others = this.#saving.get(space) ?? [];
      this.#saving.delete(space);
      if (failure === undefined) this.#apply(space, watches, revision);
      then(failure ? { revision: before, isSet: false, failure } : { revision, isSet: true });
      for (const next of others) next();
    });
  }

  clear(space: SpaceId, done: Saved): void {
    if (!this.#revisions.has(space) && !this.#saving.has(space)) {
      done();
      return;
    }
    this.#options.groupCommit.remove([WATCHES_PREFIX + space], (failure) => {
      if (failure === undefined) {
        this.#revisions.delete(space);
        this.#indexes.delete(space);
      }
      done(failure);
    });
  }

  #apply(space: SpaceId, watches: readonly Watch[], revision: number): void {
    this.#revisions.set(space, revision);
    if (watches.length === 0) this.#indexes.delete(space);
    else this.#indexes.set(space, new PrefixIndex(watches));
  }
}
