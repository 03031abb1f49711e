/**
 * The hosts to which the functions of a space may send requests.
 */
import { Table, type TableCluster, TABLES } from '@stormglass/control';
import { type Failure, type Result, succeed } from '@stormglass/core';

/** One record, because the list has an order and is replaced whole. */
const KEY = 'list';

export class OutboundHosts {
  readonly #table: Table<string[]>;

  constructor(cluster: TableCluster) {
    this.#table = new Table(cluster, TABLES.outboundHosts);
  }

  follow(signal: AbortSignal): void {
    this.#table.follow(signal);
  }

  lead(term: AbortSignal): Promise<void> {
    return this.#table.lead(term);
  }

  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  whenCurrent(): Promise<Failure | undefined> {
    return this.#table.whenCurrent();
  }

  all(): readonly string[] {
    return this.#table.get(KEY) ?? [];
  }

  /** @param hosts normal entries */
  replace(hosts: readonly string[]): Promise<Result<undefined>> {
    return this.#table.change(() => succeed([[KEY, hosts.length === 0 ? undefined : [...hosts]]]));
  }
}
