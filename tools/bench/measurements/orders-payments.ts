/** A payment service on loopback that answers as Stripe does, and keeps a ledger. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

export const PAYMENT_MS = 100;

interface Payment {
  readonly id: string;
  readonly cents: number;
}

/** It ignores idempotency keys, so that a request which is sent twice shows as a second payment. */
export class MockPayments {
  readonly #byOrder = new Map<string, readonly Payment[]>();
  readonly #server = createServer((request, response) => void this.#answer(request, response));
  #count = 0;

  static async start(): Promise<MockPayments> {
    const payments = new MockPayments();
    await once(payments.#server.listen(0, '127.0.0.1'), 'listening');
    return payments;
  }

  get port(): number {
    const address = this.#server.address();
    return typeof address === 'object' ? (address?.port ?? 0) : 0;
  }

  of(order: string): readonly Payment[] {
    return this.#byOrder.get(order) ?? [];
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const form = new URLSearchParams(await text(request));
    await sleep(PAYMENT_MS);
    this.#count += 1;
    const order = form.get('metadata[order]') ?? '';
    const payment = { id: `pi_${this.#count}`, cents: Number(form.get('amount')) };
    this.#byOrder.set(order, [...this.of(order), payment]);
    response.writeHead(200, { 'content-type': 'application/json' });
    response.end(JSON.stringify({ id: payment.id, object: 'payment_intent', status: 'succeeded' }));
  }
}
