/**
 * Keeps the machines' copies of a shared table equal to the controller's original.
 *
 * A machine fetches the whole table when it starts. The controller then sends each change, and repeats it
 * until the machine has answered or ended, so a broken link loses nothing. A machine fetches the table again
 * when a change does not follow its version, as the first one of a new controller does not.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { type MachineId, must } from '@stormglass/core';
import { CONTROLLER, type MachineView } from '@stormglass/runtime';
import * as z from 'zod';
import { ignoreUnreachable, type Machines, PEER_RETRY_MS } from '@stormglass/control';

/** A cluster that speaks an older protocol has no entries, and machines that know no tables. */
const FIRST_PROTOCOL = 19;

/** Records in their stored form; `null` removes one. */
export type StoredChanges = readonly (readonly [key: string, bytes: Uint8Array | null])[];

const update = z.object({
  /** The controller's term, and the number of changes within it. */
  term: z.number(),
  count: z.number(),
  changes: z.array(z.tuple([z.string(), z.instanceof(Uint8Array).nullable()])),
});
type Version = Omit<z.infer<typeof update>, 'changes'>;

const isLater = (a: Version, b: Version): boolean =>
  a.term === b.term ? a.count > b.count : a.term > b.term;

const fetchTopicOf = (table: string): string => `table.${table}.fetch`;
const changeTopicOf = (table: string): string => `table.${table}.change`;

const knowsTables = (machines: Machines): boolean => machines.view().protocol >= FIRST_PROTOCOL;

/** The controller's side. */
export class TablePublisher {
  readonly #machines: Machines;
  readonly #table: string;
  readonly #term: number;
  readonly #stopServing: () => void;
  /** The machines that have asked for the table in this term. */
  readonly #fetchers = new Set<string>();
  #count = 0;
  #isClosed = false;

  /** @param whole all records, with every change that was published */
  constructor(machines: Machines, table: string, whole: () => StoredChanges) {
    this.#machines = machines;
    this.#table = table;
    this.#term = must(machines.view().holders.get(CONTROLLER), 'this is the controller').term;
    this.#stopServing = machines.peers.serve(fetchTopicOf(table), (_body, from) => {
      this.#fetchers.add(this.#lifeOf(from));
      return this.#updateOf(whole());
    });
  }

  /** Resolves when each machine has applied the changes, or has ended. Publish one at a time. */
  async publish(changes: StoredChanges): Promise<void> {
    if (!knowsTables(this.#machines)) return;
    this.#count += 1;
    const body = this.#updateOf(changes);
    // One that joins may lack a link for long, and gets these changes with its first copy.
    const followers = this.#machines
      .view()
      .machines.filter(
        ({ id, state }) => state !== 'joining' || this.#fetchers.has(this.#lifeOf(id)),
      );
    await Promise.all(followers.map((member) => this.#deliver(member, body)));
  }

  close(): void {
    this.#isClosed = true;
    this.#stopServing();
  }

  #lifeOf(machine: MachineId): string {
    const member = this.#machines.view().machines.find(({ id }) => id === machine);
    return `${machine}.${member?.incarnation}`;
  }

  #updateOf(changes: StoredChanges): object {
    return { term: this.#term, count: this.#count, changes };
  }

  async #deliver({ id, incarnation }: MachineView, body: object): Promise<void> {
    const { view, peers } = this.#machines;
    const isMember = (): boolean =>
      view().machines.some((one) => one.id === id && one.incarnation === incarnation);
    while (!this.#isClosed && isMember()) {
      const call = peers.call(id, changeTopicOf(this.#table), body);
      if ((await call.catch(ignoreUnreachable)) === true) return;
      await sleep(PEER_RETRY_MS, undefined, { ref: false });
    }
  }
}

/** A machine's side. It answers the controller for as long as its links are open. */
export class TableFollower {
  readonly #machines: Machines;
  readonly #table: string;
  readonly #apply: (changes: StoredChanges, isWhole: boolean) => void;
  #version: Version = { term: -1, count: 0 };
  #isClosed = false;

  constructor(
    machines: Machines,
    table: string,
    apply: (changes: StoredChanges, isWhole: boolean) => void,
  ) {
    this.#machines = machines;
    this.#table = table;
    this.#apply = apply;
    machines.peers.serve(changeTopicOf(table), (body, from) =>
      this.#follow(update.parse(body), from),
    );
  }

  /** Tries until the first copy is applied. */
  async start(): Promise<void> {
    if (!knowsTables(this.#machines)) this.#apply([], true);
    else {
      while (!this.#isClosed && this.#version.term < 0) {
        const controller = this.#machines.controller();
        if (controller !== undefined && (await this.#fetch(controller))) return;
        await sleep(PEER_RETRY_MS, undefined, { ref: false });
      }
    }
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Resolves to whether the copy has these changes. */
  async #follow({ changes, ...version }: z.infer<typeof update>, from: MachineId) {
    const { term, count } = this.#version;
    if (!isLater(version, this.#version)) return true;
    if (version.term !== term || version.count !== count + 1) return this.#fetch(from);
    this.#version = version;
    this.#apply(changes, false);
    return true;
  }

  async #fetch(from: MachineId): Promise<boolean> {
    const call = this.#machines.peers.call(from, fetchTopicOf(this.#table), null);
    const answer = await call.catch(ignoreUnreachable);
    if (answer === undefined) return false;
    const { changes, ...version } = update.parse(answer);
    if (isLater(version, this.#version)) {
      this.#version = version;
      this.#apply(changes, true);
    }
    return true;
  }
}
