/**
 * A link to another process as the transport uses it: role messages with what this process knows of
 * events, and the events themselves on the link to the server.
 */
import type { EmittedEvent, TimedEvent } from '@stormglass/contract';
import type { RoleMessage } from '@stormglass/runtime';
import { type CausalKnowledge, type Causes, SentCauses } from '@stormglass/runtime';
import { writeEventLines } from './event-lines.ts';
import type { SocketLink } from './socket-link.ts';

export class RoleLink {
  readonly socket: SocketLink;
  readonly #told: SentCauses;

  constructor(socket: SocketLink, knowledge: CausalKnowledge) {
    this.socket = socket;
    this.#told = new SentCauses(knowledge);
  }

  sendMessage(to: string, message: RoleMessage): void {
    const causes = this.#told.next();
    this.socket.send(
      causes === undefined
        ? { type: 'message', to, message }
        : { type: 'message', to, message, causes },
    );
  }

  /** @returns how many characters they take */
  sendEvents(first: number, events: readonly TimedEvent<EmittedEvent>[]): number {
    const lines = writeEventLines(events);
    const causes = this.#told.next();
    this.socket.send({ type: 'events', first, count: events.length, lines, causes });
    return lines.length;
  }

  /**
   * A worker at the other end knows these. Not for a link to the server ({@link SentCauses.heard}).
   */
  heard(causes: Causes): void {
    this.#told.heard(causes);
  }
}
