/**
 * The hosts to which the functions of a space may send requests.
 */
import { type Failure, type Result, succeed } from '@stormglass/core';
import * as z from 'zod';
import { SharedTable, type TableDependencies } from '../cluster/shared-table.ts';

const TABLE = { name: 'outbound-hosts', title: 'Outbound hosts', schema: z.array(z.string()) };
/** One record, because the list has an order and is replaced whole. */
const KEY = 'list';

export class OutboundHosts {
  readonly #table: SharedTable<string[]>;

  constructor(deps: TableDependencies) {
    this.#table = new SharedTable(deps, TABLE);
  }

  load(): Promise<void> {
    return this.#table.load();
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

  close(): void {
    this.#table.close();
  }
}
