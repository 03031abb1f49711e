/**
 * The durable directory of spaces. `class` and the personal spaces exist without being created: their
 * records are stored at their first use, and after a delete they start again empty.
 */
import { hasRole, type PersonDetail } from '@stormglass/contract';
import { MAIN_SPACE, type SpaceId } from '@stormglass/core';
import { ignoreRefusal, StoreRefusal } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { SpaceEraser } from './space-eraser.ts';
import type { SpaceLife } from './space-life.ts';
import {
  CLASS_SPACE,
  newRecord,
  RECORD_PREFIX,
  recordCodecOf,
  type SpaceRecord,
} from './space-record.ts';

const SHARED_SPACES_MAX = 1_000;
const ABANDONED_SPACES_MAX = 500;
const MAIN_RECORD: SpaceRecord = { id: MAIN_SPACE, name: MAIN_SPACE, kind: 'main', people: [] };

/** The people who are signed in. */
interface People {
  readonly find: (person: string) => PersonDetail | undefined;
  readonly invited: () => readonly PersonDetail[];
}

type MakeSpace<Space> = (record: SpaceRecord, isStored: boolean) => Space;

export class SpaceDirectory<Space extends SpaceLife<unknown>> {
  readonly main: Space;
  readonly #cluster: ControlCluster;
  readonly #people: People;
  readonly #makeSpace: MakeSpace<Space>;
  readonly #erasing = new AbortController();
  readonly #eraser: SpaceEraser;
  readonly #byName = new Map<string, Space>();
  readonly #listeners = new Set<() => void>();

  constructor(cluster: ControlCluster, people: People, makeSpace: MakeSpace<Space>) {
    this.main = makeSpace(MAIN_RECORD, true);
    this.#byName.set(MAIN_SPACE, this.main);
    this.#cluster = cluster;
    this.#people = people;
    this.#makeSpace = makeSpace;
    this.#eraser = new SpaceEraser(cluster.ports, this.#erasing.signal);
  }

  /** Starts `main` and loads the other records. Interrupted deletes continue in the background. */
  async load(): Promise<void> {
    await this.main.resume();
    const range = { prefix: RECORD_PREFIX, limit: Number.MAX_SAFE_INTEGER };
    const stored = await this.#cluster.ownStore.scan(range);
    const codec = recordCodecOf(this.#cluster.ports);
    const spaces = stored.map(({ bytes }) => this.#makeSpace(codec.decode(bytes), true));
    const live = spaces.filter(({ record }) => record.isDeleted !== true);
    for (const space of live) this.#byName.set(space.record.name, space);
    await Promise.all(live.map((space) => space.resume().catch(ignoreRefusal)));
    for (const space of spaces) if (space.record.isDeleted === true) void this.#eraser.erase(space);
  }

  find(name: string): Space | undefined {
    const known = this.#byName.get(name);
    if (known !== undefined) return known;
    if (name === CLASS_SPACE) return this.#add({ name, kind: 'class' });
    const holder = this.#editors().find(({ space }) => space === name)?.person;
    return holder === undefined ? undefined : this.#add({ name, kind: 'personal', holder });
  }

  findById(id: SpaceId): Space | undefined {
    return this.#byName.values().find(({ record }) => record.id === id);
  }

  all(): readonly Space[] {
    const personal = this.#editors().map(({ space }) => space);
    const names = new Set([MAIN_SPACE, CLASS_SPACE, ...personal, ...this.#byName.keys()]);
    return [...names].flatMap((name) => this.find(name) ?? []);
  }

  /** Like {@link all}, without those that nobody has asked for yet. */
  known(): readonly Space[] {
    return [...this.#byName.values()];
  }

  /** Creates a shared space under a name that is free. */
  async create(name: string, fields: Partial<SpaceRecord>): Promise<Space> {
    if (this.all().filter(({ record }) => record.kind === 'shared').length >= SHARED_SPACES_MAX) {
      const detail =
        `This server has ${SHARED_SPACES_MAX.toLocaleString('en')} shared spaces, which is ` +
        'the limit. Delete some.';
      throw new StoreRefusal({ type: 'space-full', limit: 'spaces', detail });
    }
    // Set the holder now. Requests can find the space before it is stored, and its creator must have access
    // then.
    const space = this.#add({ name, kind: 'shared', holder: fields.holder });
    try {
      await space.update(fields);
    } catch (error) {
      this.#byName.delete(name);
      throw error;
    }
    return space;
  }

  async update(space: Space, change: Partial<SpaceRecord>): Promise<void> {
    await space.update(change);
    this.#notify();
  }

  /**
   * Deletes spaces. They are gone once the deletion mark is durable. If removing their data fails, it is
   * retried.
   */
  async delete(spaces: readonly Space[]): Promise<void> {
    const marked: Space[] = [];
    const outcomes = await Promise.allSettled(
      spaces.map(async (space) => {
        await space.update({ isDeleted: true });
        this.#byName.delete(space.record.name);
        marked.push(space);
      }),
    );
    this.#notify();
    await Promise.all(marked.map((space) => this.#eraser.erase(space)));
    // A space that another request has deleted meanwhile is not a failure.
    const failed = outcomes[spaces.findIndex(({ record }) => record.isDeleted !== true)];
    if (failed?.status === 'rejected') throw failed.reason;
  }

  /** Deletes every space but `main`. */
  readonly onClosed = (): Promise<void> =>
    this.delete([...this.#byName.values()].filter((space) => space !== this.main));

  /**
   * A personal space is abandoned when its last invited person leaves. Its work is kept for the owner until
   * the class closes. It is deleted immediately if it is empty, or if there are too many abandoned spaces.
   */
  readonly onPersonLeft = async ({ person, name }: PersonDetail): Promise<void> => {
    const isJoined = ({ record }: Space): boolean =>
      record.holder === person || record.people.includes(person);
    const joined = this.#personal().filter(isJoined);
    const usageOf = await this.#cluster.client.usageOfAll(joined.map(({ record }) => record.id));
    // List them again, because people may have been added or spaces deleted while waiting for storage.
    const personal = this.#personal();
    const abandoned = personal.filter(({ record }) =>
      this.peopleOf(record).every((id) => this.#people.find(id)?.role === 'owner'),
    );
    const unwanted = abandoned.filter((space) => {
      if (!joined.includes(space)) return false;
      const { functions, keys } = usageOf(space.record.id);
      return functions + keys === 0 || abandoned.length > ABANDONED_SPACES_MAX;
    });
    if (unwanted.length > 0) await this.delete(unwanted);
    // Keep the name as the title. It is deleted with the sign-in, and the owner has no other way to tell
    // whose work this is.
    const own = personal.find(({ record }) => record.holder === person);
    if (own !== undefined && own.record.title === undefined && !unwanted.includes(own))
      await own.update({ title: name }).catch(ignoreRefusal);
  };

  /** The ids of a space's people who are still in the class, its holder first. */
  peopleOf({ holder, people }: SpaceRecord): string[] {
    const ids = new Set(holder === undefined ? people : [holder, ...people]);
    return [...ids].filter((id) => this.#people.find(id) !== undefined);
  }

  /** Calls back when a space was deleted or its people have changed. */
  readonly onChange = (listener: () => void): void => {
    this.#listeners.add(listener);
  };

  async close(): Promise<void> {
    this.#erasing.abort();
    await Promise.all(Array.from(this.#byName.values(), (space) => space.close()));
  }

  #personal(): readonly Space[] {
    return [...this.#byName.values()].filter(({ record }) => record.kind === 'personal');
  }

  #editors(): readonly PersonDetail[] {
    return this.#people.invited().filter((person) => hasRole(person, 'edit'));
  }

  #add(fields: Parameters<typeof newRecord>[1]): Space {
    const record = newRecord(this.#cluster.ports, fields);
    const space = this.#makeSpace(record, false);
    this.#byName.set(record.name, space);
    return space;
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
