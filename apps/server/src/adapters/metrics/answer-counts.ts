/**
 * Counts the answers that leave this machine's ports, from an app, the router or the start-up.
 */
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';
import { counter, Counts } from './exposition.ts';

/** The statuses that alerts read exist from the start. */
const KNOWN = ['200', '429', '500', '503', '507'];
/** Probes and scrapes are no calls, and a 503 of `/readyz` refuses nobody. */
const REPORT = /^\/(?:healthz|readyz|metrics)\/?(?:\?|$)/u;
const LAMBDA = /^(?:\/s\/[^/]+)?\/2015-03-31\//u;

export class AnswerCounts {
  readonly #of = {
    api: new Counts('status', KNOWN),
    endpoint: new Counts('status', KNOWN),
    lambda: new Counts('status', KNOWN),
  };

  readonly #tunnels = new WeakSet<Duplex>();

  /** A request that comes through a tunnel is counted by the machine that its client reached. */
  leaveOut(tunnel: Duplex): void {
    this.#tunnels.add(tunnel);
  }

  watchApi(server: Server): void {
    this.#watch(server, ({ url = '', socket }) =>
      this.#tunnels.has(socket) || REPORT.test(url) ? undefined : this.#of.api,
    );
  }

  watchEndpoints(server: Server): void {
    this.#watch(server, ({ url = '' }) => (LAMBDA.test(url) ? this.#of.lambda : this.#of.endpoint));
  }

  read(): string {
    return counter(
      'stormglass_http_responses_total',
      'Answers to clients, by interface and status, without probes and scrapes.',
      Object.entries(this.#of).flatMap(([name, counts]) => counts.samples({ interface: name })),
    );
  }

  #watch(server: Server, countsOf: (request: IncomingMessage) => Counts | undefined): void {
    server.prependListener('request', (request, response) => {
      const counts = countsOf(request);
      if (counts === undefined) return;
      // Not `close`: a forwarded response has as many listeners for that as Node takes without a warning.
      response.on('finish', () => counts.add(String(response.statusCode)));
    });
  }
}
