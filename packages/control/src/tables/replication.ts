/**
 * Keeps the machines' copies of a table equal to the controller's records.
 *
 * A machine fetches the whole table when it starts. The controller then sends each change, and resends it
 * until the machine acknowledges it or leaves, so a broken link loses nothing. A machine fetches the table
 * again when a change does not directly follow its version, as happens with a new controller's first change.
 */
import { type MachineId, must } from '@stormglass/core';
import { CONTROLLER, type MachineView } from '@stormglass/runtime';
import type { Machines } from '../ports/machines.ts';
import { type StoredChanges, type TableUpdate, topicsOfTable } from '../protocol/table-topics.ts';
import { repeat, type Scope } from '../service/repeat.ts';

type Version = Omit<TableUpdate, 'changes'>;

const isLater = (a: Version, b: Version): boolean =>
  a.term === b.term ? a.count > b.count : a.term > b.term;

interface Records {
  /** All records, with every change that was published. */
  readonly whole: () => StoredChanges;
  readonly apply: (changes: StoredChanges, isWhole: boolean) => void;
}

export class Replication {
  readonly #machines: Machines;
  readonly #timers: Scope['timers'];
  readonly #topics: ReturnType<typeof topicsOfTable>;
  readonly #records: Records;
  #version: Version = { term: -1, count: 0 };
  /** Set once this machine becomes the leader. */
  #term: AbortSignal | undefined;
  /** The machines that have asked for the table in this term. */
  readonly #fetchers = new Set<string>();

  constructor(machines: Machines, timers: Scope['timers'], table: string, records: Records) {
    this.#machines = machines;
    this.#timers = timers;
    this.#topics = topicsOfTable(table);
    this.#records = records;
  }

  /**
   * Retries until the first copy is applied. The machine keeps acknowledging changes for as long as its links
   * are open, because a change waits for every member.
   */
  async follow(signal: AbortSignal): Promise<void> {
    this.#machines.calls.serve(this.#topics.change, (update, from) => this.#take(update, from));
    // The controller loads the table itself. It needs the changes only once it has handed over.
    if (this.#machines.controller() === this.#machines.self) return;
    await repeat({ timers: this.#timers, signal }, async () => {
      const controller = this.#machines.controller();
      if (this.#version.term < 0 && controller !== undefined) await this.#fetch(controller);
      return this.#version.term < 0 ? undefined : true;
    });
  }

  /** Call in the same event-loop turn in which the table applies the store's records. */
  lead(signal: AbortSignal): void {
    const holder = must(this.#machines.view().holders.get(CONTROLLER), 'this is the controller');
    this.#version = { term: holder.term, count: 0 };
    this.#term = signal;
    const answer = (_request: null, from: MachineId): TableUpdate => {
      this.#fetchers.add(this.#lifeOf(from));
      return { ...this.#version, changes: this.#records.whole() };
    };
    this.#machines.calls.serve(this.#topics.fetch, answer, signal);
  }

  /** Resolves when each machine has applied the changes, or has ended. Publish one at a time. */
  async publish(changes: StoredChanges): Promise<void> {
    this.#version = { term: this.#version.term, count: this.#version.count + 1 };
    const update = { ...this.#version, changes };
    // Skip a joining machine that has not fetched yet. It may have no link for a long time, and its first
    // fetch includes these changes.
    const followers = this.#machines
      .view()
      .machines.filter(
        ({ id, state }) => state !== 'joining' || this.#fetchers.has(this.#lifeOf(id)),
      );
    await Promise.all(followers.map((member) => this.#deliver(member, update)));
  }

  #lifeOf(machine: MachineId): string {
    const member = this.#machines.view().machines.find(({ id }) => id === machine);
    return `${machine}.${member?.incarnation}`;
  }

  async #deliver({ id, incarnation }: MachineView, update: TableUpdate): Promise<void> {
    const machines = this.#machines;
    const scope = { timers: this.#timers, signal: must(this.#term, 'this machine leads') };
    await repeat(scope, async () => {
      const members = machines.view().machines;
      if (!members.some((member) => member.id === id && member.incarnation === incarnation))
        return true;
      const hasIt = await machines.calls.call(id, this.#topics.change, update);
      // Never retry for this machine: its copy is this object, and a local call cannot be lost.
      return hasIt === true || id === machines.self ? true : undefined;
    });
  }

  /** Resolves to whether the copy has these changes. */
  async #take({ changes, ...version }: TableUpdate, from: MachineId): Promise<boolean> {
    const { term, count } = this.#version;
    if (!isLater(version, this.#version)) return true;
    if (version.term !== term || version.count !== count + 1) return this.#fetch(from);
    this.#version = version;
    this.#records.apply(changes, false);
    return true;
  }

  async #fetch(from: MachineId): Promise<boolean> {
    const answer = await this.#machines.calls.call(from, this.#topics.fetch, null);
    if (answer === undefined) return false;
    const { changes, ...version } = answer;
    if (isLater(version, this.#version)) {
      this.#version = version;
      this.#records.apply(changes, true);
    }
    return true;
  }
}
