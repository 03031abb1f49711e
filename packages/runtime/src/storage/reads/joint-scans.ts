/**
 * Answers a `storage.scan` that names further nodes, with one page for all of them. It asks each node of this
 * machine, and one node of each other machine for all that are there. That node divides its share again if
 * some have moved meanwhile, so the page is whole even where the holders are known wrongly.
 */
import type { StorageId } from '@stormglass/core';
import { NameScans } from '../../messaging/name-scans.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { HolderOf } from '../replicas/place-replicas.ts';

interface JointScansOptions {
  readonly id: StorageId;
  readonly address: Address;
  readonly incarnation: number;
  readonly ports: Ports;
  /** Absent without an engine. */
  readonly holderOf: HolderOf | undefined;
}

export class JointScans {
  readonly scans: NameScans;
  readonly #options: JointScansOptions;
  /** Scans in progress, by sender and request number. */
  readonly #underWay = new Set<string>();

  constructor(options: JointScansOptions) {
    this.#options = options;
    this.scans = new NameScans(options.ports, options.address, options.incarnation);
  }

  onScan({ from, request, prefix, after, limit, moreNodes = [] }: MessageOf<'storage.scan'>): void {
    const { id, address, ports } = this.#options;
    // Ignore a retry: the parts are repeated from here.
    const messageId = `${from} ${request}`;
    if (this.#underWay.has(messageId)) return;
    this.#underWay.add(messageId);
    this.scans.scan(this.#byMachine([id, ...moreNodes]), { prefix, after, limit }, (page) => {
      this.#underWay.delete(messageId);
      // The sender's own time-out has come first.
      if (page === undefined) return;
      ports.transport.send(from, {
        type: 'storage.scan-result',
        request,
        from: address,
        entries: [],
        names: page.entries.map(([key, epoch]) => [key, epoch]),
        complete: page.complete,
      });
    });
  }

  /** A node of this machine, or of none, is a group of its own. */
  #byMachine(nodes: readonly StorageId[]): readonly (readonly StorageId[])[] {
    const { id, holderOf } = this.#options;
    const self = holderOf?.(id)?.machine;
    return [...Map.groupBy(nodes, (node) => holderOf?.(node)?.machine)].flatMap(([machine, held]) =>
      machine === undefined || machine === self ? held.map((node) => [node]) : [held],
    );
  }
}
