/**
 * Answers a `storage.scan` that names additional nodes, with one page for all of them. It queries each node
 * on this machine directly, and one node on each other machine on behalf of all nodes there. That node splits
 * its share again if some nodes have moved, so the page is complete even if this machine's view of the
 * holders is stale.
 */
import { parseQueryText, type StorageId } from '@stormglass/core';
import { memoryBytesOf } from '../../encoding/capsule-size.ts';
import { mergeAnswers } from '../../messaging/scan-answers.ts';
import { groupsByMachine, namesOf, ScanRequests } from '../../messaging/scan-requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { HolderOf } from '../replicas/place-replicas.ts';
import { RESULT_BYTES_MAX } from './scan-range.ts';
import { joinPositions } from '../../messaging/position-scans.ts';

type ScanResult = MessageOf<'storage.scan-result'>;
type Page = Pick<ScanResult, 'entries' | 'names' | 'found' | 'complete'>;

interface JointScansOptions {
  readonly id: StorageId;
  readonly address: Address;
  readonly incarnation: number;
  readonly ports: Ports;
  /** Finds the machine that holds a node. Absent on a single server. */
  readonly holderOf: HolderOf | undefined;
}

export class JointScans {
  readonly scans: ScanRequests;
  readonly #options: JointScansOptions;
  /** Scans in progress, by sender and request number. */
  readonly #inProgress = new Set<string>();

  constructor(options: JointScansOptions) {
    this.#options = options;
    this.scans = new ScanRequests(options.ports, options.address, options.incarnation);
  }

  onScan(message: MessageOf<'storage.scan'>): void {
    const {
      from,
      request,
      prefix,
      after,
      limit,
      isNamesOnly,
      omitsEpochs,
      positions,
      moreNodes = [],
    } = message;
    const { id, address, ports, holderOf } = this.#options;
    // Ignore a retry, because this node retries the sub-requests itself.
    const messageId = `${from} ${request}`;
    if (this.#inProgress.has(messageId)) return;
    this.#inProgress.add(messageId);
    const machineOf = (node: StorageId) => holderOf?.(node)?.machine;
    const groups = groupsByMachine([id, ...moreNodes], machineOf(id), machineOf);
    this.scans.scan(
      groups,
      { prefix, after, limit, isNamesOnly, omitsEpochs, positions },
      (answers) => {
        this.#inProgress.delete(messageId);
        // On a timeout, send nothing. The sender has either given up or will retry.
        if (answers === undefined) return;
        ports.transport.send(from, {
          type: 'storage.scan-result',
          request,
          from: address,
          ...pageOf(message, answers),
        });
      },
    );
  }
}

function pageOf(
  { limit, isNamesOnly, positions }: MessageOf<'storage.scan'>,
  answers: readonly ScanResult[],
): Page {
  if (positions === undefined)
    return (isNamesOnly === true ? pageOfNames : pageOfValues)(answers, limit);
  const query = parseQueryText(positions.method, positions.options);
  const found = joinPositions(answers, limit, query.ok && query.value.order === 'desc');
  return { entries: [], found, complete: true };
}

function pageOfNames(answers: readonly ScanResult[], limit: number): Page {
  const { entries, complete } = namesOf(answers, limit);
  return { entries: [], names: entries.map(([key, epoch]) => [key, epoch]), complete };
}

/**
 * Merges the replies into a page that is no larger than a single node's page, because it has to fit into a
 * frame.
 */
function pageOfValues(answers: readonly ScanResult[], limit: number): Page {
  const all = mergeAnswers(answers, limit);
  const entries: Page['entries'] = [];
  let bytes = 0;
  for (const [key, capsule] of all.entries) {
    if (bytes >= RESULT_BYTES_MAX) return { entries, complete: false };
    entries.push([key, capsule]);
    bytes += memoryBytesOf(capsule);
  }
  return { entries, complete: all.complete };
}
