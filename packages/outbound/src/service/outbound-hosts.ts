/**
 * The hosts to which the functions of a space may send requests.
 */
import { Table, type TableCluster, TABLES } from '@stormglass/control';
import { type Failure, type Result, succeed } from '@stormglass/core';

/** One record, because the list has an order and is replaced whole. */
const KEY = 'list';
const HARMLESS_KEY = 'harmless';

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

  /** The entries of the hosts at which a request changes nothing that matters. */
  harmless(): readonly string[] {
    // The stored flags may name a host that has been removed.
    return (this.#table.get(HARMLESS_KEY) ?? []).filter((entry) => this.all().includes(entry));
  }

  /**
   * @param hosts normal entries
   * @param harmless some of them. If absent, each host that stays keeps its flag
   */
  replace(hosts: readonly string[], harmless?: readonly string[]): Promise<Result<undefined>> {
    return this.#table.change(() => {
      const flagged = hosts.filter((entry) => (harmless ?? this.harmless()).includes(entry));
      return succeed([
        [KEY, hosts.length === 0 ? undefined : [...hosts]],
        [HARMLESS_KEY, flagged.length === 0 ? undefined : flagged],
      ]);
    });
  }
}
