/**
 * Fake ports for testing one role: messages and events are recorded, and the test advances time.
 */
import { publicEventOf, type RuntimeEvent } from '@stormglass/contract';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import type { Ports } from '../ports/ports.ts';
import type { Random } from '../ports/random.ts';

interface Wake {
  readonly atMs: number;
  readonly wake: () => void;
}

const fixedRandom: Random = { next: () => 0.5, fork: () => fixedRandom };

export class RoleStage {
  readonly sent: { readonly to: string; readonly message: RoleMessage }[] = [];
  readonly emitted: RuntimeEvent[] = [];
  /** Unread bytes on the link to each address. */
  readonly backlogs = new Map<string, number>();
  #nowMs = 0;
  readonly #wakes = new Set<Wake>();

  readonly ports: Ports = {
    clock: { nowUs: () => this.#nowMs * 1_000, wallMs: () => 1_767_225_600_000 + this.#nowMs },
    timers: {
      after: (delayMs, wake) => {
        const entry = { atMs: this.#nowMs + delayMs, wake };
        this.#wakes.add(entry);
        return () => this.#wakes.delete(entry);
      },
      inLaterTurn: (step) => void this.ports.timers.after(0, step),
      // In a test, the event-loop turn ends when the test awaits something.
      atTurnEnd: (step) => void Promise.resolve().then(step),
    },
    random: fixedRandom,
    transport: {
      send: (to, message) => this.sent.push({ to, message }),
      backlogBytes: (to) => this.backlogs.get(to) ?? 0,
      isTransferring: () => this.backlogs.size > 0,
    },
    events: { emit: (event) => this.emitted.push(publicEventOf(event)), isListening: () => true },
  };

  /** Advances time and runs the timers that are due, in order. */
  advance(ms: number): void {
    this.#nowMs += ms;
    const due = [...this.#wakes]
      .filter(({ atMs }) => atMs <= this.#nowMs)
      .toSorted((a, b) => a.atMs - b.atMs);
    for (const entry of due) if (this.#wakes.delete(entry)) entry.wake();
  }

  /** Takes the messages of one type sent since the last call, oldest first. */
  take<Type extends RoleMessage['type']>(type: Type): MessageOf<Type>[] {
    const taken: MessageOf<Type>[] = [];
    const others = this.sent.filter(({ message }) => {
      if (!isOfType(message, type)) return true;
      taken.push(message);
      return false;
    });
    this.sent.splice(0, this.sent.length, ...others);
    return taken;
  }
}

const isOfType = <Type extends RoleMessage['type']>(
  message: RoleMessage,
  type: Type,
): message is MessageOf<Type> => message.type === type;
