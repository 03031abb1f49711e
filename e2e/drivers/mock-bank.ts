/**
 * A bank on a loopback port. It books each POST in its ledger, once for each `Idempotency-Key`, and answers
 * with the entry's number. It answers a GET with one line, and never ends that body.
 */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';

export interface LedgerEntry {
  readonly path: string;
  readonly key: string;
  readonly body: unknown;
}

export class MockBank {
  readonly ledger: LedgerEntry[];
  /** The POSTs whose key was in the ledger already. */
  readonly repeats: LedgerEntry[] = [];
  readonly authorizations = new Set<string | undefined>();
  readonly #server = createServer((request, response) => void this.#serve(request, response));

  private constructor(ledger: readonly LedgerEntry[]) {
    this.ledger = [...ledger];
  }

  static async start(ledger: readonly LedgerEntry[] = []): Promise<MockBank> {
    const bank = new MockBank(ledger);
    await once(bank.#server.listen(0, '127.0.0.1'), 'listening');
    return bank;
  }

  get host(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Resolves with the entries of a path, when there are this many. */
  async untilBooked(path: string, count: number): Promise<readonly LedgerEntry[]> {
    while (this.entriesOf(path).length < count) await once(this.#server, 'booked');
    return this.entriesOf(path);
  }

  entriesOf(path: string): readonly LedgerEntry[] {
    return this.ledger.filter((entry) => entry.path === path);
  }

  [Symbol.dispose](): void {
    this.#server.close().closeAllConnections();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    if (request.method === 'GET') return void response.write(`${this.ledger.length} entries\n`);
    const { url: path = '', headers } = request;
    this.authorizations.add(headers.authorization);
    const key = String(headers['idempotency-key']);
    const entry = { path, key, body: await json(request) };
    (this.ledger.some((one) => one.key === key) ? this.repeats : this.ledger).push(entry);
    const number = this.ledger.findIndex((one) => one.key === key);
    response.end(JSON.stringify({ number }));
    this.#server.emit('booked');
  }
}
