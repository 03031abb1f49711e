/**
 * Asks groups of storage nodes for their user keys in a range, with one request for each group.
 */
import type { MachineId, StorageId } from '@stormglass/core';
import { ENGINE_STORE_TIMEOUT_MS, REQUEST_RETRY_MS } from '../limits.ts';
import type { Ports } from '../ports/ports.ts';
import type { Cancel } from '../ports/timers.ts';
import { type Address, storageAddress } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import { Requests } from './requests.ts';
import { type KeyRange, mergeAnswers, type ScannedKeys } from './scan-answers.ts';

type ScanResult = MessageOf<'storage.scan-result'>;

/**
 * Groups of storage nodes. The request goes to each group's first node, which replies for the whole group.
 */
export type NodeGroups = readonly (readonly StorageId[])[];

/**
 * Groups the nodes of each remote machine together. Each local node, and each node without a holder, forms
 * its own group.
 */
export const groupsByMachine = (
  nodes: readonly StorageId[],
  self: MachineId | undefined,
  machineOf: (node: StorageId) => MachineId | undefined,
): NodeGroups =>
  [...Map.groupBy(nodes, machineOf)].flatMap(([machine, held]) =>
    machine === undefined || machine === self ? held.map((node) => [node]) : [held],
  );

/** One page of qualified keys with their epochs. */
export const namesOf = (answers: readonly ScanResult[], limit: number): ScannedKeys<number> =>
  mergeAnswers(
    answers.map(({ names = [], complete }) => ({ entries: names, complete })),
    limit,
  );

export class ScanRequests {
  readonly #from: Address;
  readonly #requests: Requests<ScanResult>;

  constructor(ports: Ports, from: Address, incarnation: number) {
    this.#from = from;
    this.#requests = new Requests(ports, incarnation);
  }

  /** @param then receives `undefined` if a group did not reply in time */
  scan(
    groups: NodeGroups,
    query: KeyRange & Pick<MessageOf<'storage.scan'>, 'isNamesOnly' | 'omitsEpochs' | 'positions'>,
    then: (answers: readonly ScanResult[] | undefined) => void,
  ): Cancel {
    const requests: number[] = [];
    const cancel = (): void => {
      for (const request of requests) this.#requests.cancel(request);
    };
    const answers: ScanResult[] = [];
    const onReply = (answer: ScanResult): void => {
      if (answers.push(answer) === groups.length) then(answers);
    };
    const onTimeout = (): void => {
      cancel();
      then(undefined);
    };
    for (const [node = '', ...moreNodes] of groups) {
      const request = this.#requests.nextNumber();
      requests.push(request);
      this.#requests.send(
        storageAddress(node),
        {
          type: 'storage.scan',
          request,
          from: this.#from,
          keyspace: 'user',
          ...query,
          ...(moreNodes.length > 0 && { moreNodes }),
        },
        onReply,
        { retryMs: REQUEST_RETRY_MS, timeoutMs: ENGINE_STORE_TIMEOUT_MS, onTimeout },
      );
    }
    return cancel;
  }

  resend(nodes: readonly StorageId[]): void {
    this.#requests.resend(nodes);
  }

  onScanResult(message: ScanResult): void {
    this.#requests.onReply(message.request, message);
  }

  close(): void {
    this.#requests.close();
  }
}
