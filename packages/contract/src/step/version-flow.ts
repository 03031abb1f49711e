/**
 * The causes that follow a version: from a write to storage, on to caches, and into reads.
 */
import type { EventRecord } from '../events/runtime-event.ts';
import { coversVersion, type VersionVector } from '../values/version-vector.ts';
import type { ReadRecord, RecordOf, WriteRecord } from '../views/run-view.ts';
import { Multimap } from './multimap.ts';
import { savedBy } from './replicas.ts';

type Merge = RecordOf<'storage.merged'>;
type Update = RecordOf<'cache.update'>;
type Indexed<Record> = { readonly index: number; readonly record: Record };

/** Tags identify a state across a restart of the cluster, which compacts version vectors. */
const hasSameTag = (received: ReadRecord | Update, merge: Merge): boolean =>
  'etag' in received && received.etag !== undefined && received.etag === merge.etag;

/** Whether the version is proof that this merge had happened. */
function stemsFrom(received: ReadRecord | Update, merge: Merge): boolean {
  const { version } = received;
  const { relation, incoming, after } = merge;
  if (relation === 'equal') return false;
  if (relation !== 'dominated')
    return hasSameTag(received, merge) || coversVersion(version, incoming);
  // A write that lost at storage lives on in its writer's cache until the winner arrives.
  return (
    coversVersion(version, incoming) &&
    coversVersion(incoming, version) &&
    !coversVersion(version, after)
  );
}

export class VersionFlow {
  /** By run and key. */
  readonly #writes = new Multimap<Indexed<WriteRecord>>();
  /** By key. */
  readonly #merges = new Multimap<Indexed<Merge>>();
  /** By key, the gossip that has reached its owner, with the version after it. */
  readonly #gossipToOwner = new Multimap<Indexed<VersionVector>>();
  /** The versions after merges and gossip, by storage node and key. */
  readonly #saved = new Multimap<Indexed<VersionVector>>();
  /** Pushes, by worker and key. */
  readonly #updates = new Multimap<Indexed<Update>>();
  readonly #dropped: ReadonlySet<EventRecord>;

  /** @param dropped the writes that nothing stems from */
  constructor(dropped: ReadonlySet<EventRecord>) {
    this.#dropped = dropped;
  }

  causesOf(record: EventRecord, index: number): readonly (number | undefined)[] {
    switch (record.kind) {
      case 'cache.write':
        if (!this.#dropped.has(record))
          this.#writes.add(`${record.invocation} ${record.key}`, { index, record });
        return [];
      case 'storage.merged': {
        const before = this.#save(`${record.storage} ${record.key}`, record.after, index);
        this.#merges.add(record.key, { index, record });
        return [...this.#writesIn(record.incoming, record.invocation, record.key), before];
      }
      case 'storage.gossip':
        return this.#gossip(record, index);
      case 'cache.update': {
        if (record.via !== undefined) return [this.#mergeBehind(record)];
        const place = `${record.worker} ${record.key}`;
        const before = this.#updates.get(place).at(-1);
        this.#updates.add(place, { index, record });
        return [this.#ownersStateBehind(record), before?.index];
      }
      case 'cluster.changed':
        if (record.change !== 'worker-crashed') return [];
        for (const [place, [first]] of this.#updates.byName)
          if (first?.record.worker === record.id) this.#updates.byName.delete(place);
        return [];
      case 'cache.read':
        return this.#sourcesOf(record);
      default:
        return [];
    }
  }

  /** Returns the index of the node's previous change of the key. */
  #save(place: string, version: VersionVector, index: number): number | undefined {
    const before = this.#saved.get(place).at(-1);
    this.#saved.add(place, { index, record: version });
    return before?.index;
  }

  #gossip(gossip: RecordOf<'storage.gossip'>, index: number): readonly (number | undefined)[] {
    const saved = savedBy(gossip);
    if (saved === undefined) return [];
    const { key, place, version } = saved;
    const [sent = version] = Object.values(gossip.sent ?? {});
    // The sender may have changed since. A delta names only a part of the state that it stems from.
    const states = this.#saved.get(`${gossip.from} ${key}`);
    const source = states.find(({ record }) => coversVersion(record, sent));
    if (place === gossip.replicas?.[0]) this.#gossipToOwner.add(key, { index, record: version });
    return [source?.index, this.#save(`${place} ${key}`, version, index)];
  }

  /** Pushes and fetches come from the owner, which has a replica's write only by gossip. */
  #ownersStateBehind(received: ReadRecord | Update): number | undefined {
    const merge = this.#mergeBehind(received);
    const gossip = this.#gossipToOwner
      .get(received.key)
      .findLast(({ record }) => coversVersion(received.version, record));
    return gossip !== undefined && gossip.index > (merge ?? -1) ? gossip.index : merge;
  }

  /** The last write of each node that `version` covers, from the newest attempt that has any. */
  #writesIn(version: VersionVector, invocation: string | undefined, key: string): number[] {
    const writes = this.#writes
      .get(`${invocation} ${key}`)
      .filter(({ record }) => coversVersion(version, record.version));
    const attempt = writes.reduce((newest, { record }) => Math.max(newest, record.attempt), 0);
    const ofAttempt = writes.filter(({ record }) => record.attempt === attempt);
    return [...new Map(ofAttempt.map(({ record, index }) => [record.node, index])).values()];
  }

  #mergeBehind(received: ReadRecord | Update): number | undefined {
    return this.#merges.get(received.key).findLast(({ record }) => stemsFrom(received, record))
      ?.index;
  }

  #sourcesOf(read: ReadRecord): readonly (number | undefined)[] {
    const { key, version, outcome } = read;
    if (read.rule === 'session/own-write') return [];
    const early = (read.commitsAfter ?? []).flatMap((run) => this.#writesIn(version, run, key));
    const merge = this.#mergeBehind(read);
    if (outcome === 'miss') return [...early, this.#ownersStateBehind(read)];
    const update = this.#updates
      .get(`${outcome === 'hit' ? read.worker : read.from} ${key}`)
      .findLast(({ record }) => coversVersion(version, record.version));
    // A cache also gets versions without a push: from a commit, or by fetching for someone else.
    const isPushed = update !== undefined && this.#mergeBehind(update.record) === merge;
    return [...early, update?.index, isPushed ? undefined : merge];
  }
}
