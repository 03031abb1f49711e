/**
 * `MessageChannel` within one instance, the events that carry a message or an error, and `reportError`.
 */
import { report, timerGlobals } from './timers.ts';
import { cloneWith } from './web-clone.ts';
import { Event, EventTarget } from './web-events.ts';
import { label, provide } from './web-support.ts';

type Fields = Readonly<Record<string, unknown>>;

/** A class of events that have these fields, with these values by default. */
function eventWith(name: string, defaults: Fields) {
  const made = class extends Event {
    constructor(type: unknown, init: Fields = {}) {
      super(type, init);
      for (const [field, otherwise] of Object.entries(defaults)) {
        const value = init[field] === undefined ? otherwise : init[field];
        Object.defineProperty(this, field, { value, enumerable: true });
      }
    }
  };
  return Object.defineProperty(made, 'name', { value: name });
}

const MessageEvent = eventWith('MessageEvent', {
  data: null,
  origin: '',
  lastEventId: '',
  source: null,
  ports: Object.freeze([]),
});
const ErrorEvent = eventWith('ErrorEvent', {
  message: '',
  filename: '',
  lineno: 0,
  colno: 0,
  error: undefined,
});
const PromiseRejectionEvent = eventWith('PromiseRejectionEvent', {
  promise: undefined,
  reason: undefined,
});

type Listener = (event: Event) => unknown;
type Transfer = readonly unknown[] | { readonly transfer?: readonly unknown[] };

let entangle: (first: MessagePort, second: MessagePort) => void;

class MessagePort extends EventTarget {
  #other: MessagePort | undefined;
  /** The messages that wait for `start`; `undefined` after it. */
  #waiting: Event[] | undefined = [];
  #onmessage: Listener | null = null;

  static {
    entangle = (first, second) => {
      first.#other = second;
      second.#other = first;
    };
  }

  get onmessage(): Listener | null {
    return this.#onmessage;
  }

  set onmessage(listener: unknown) {
    this.removeEventListener('message', this.#onmessage);
    this.#onmessage = typeof listener === 'function' ? (listener as Listener) : null;
    this.addEventListener('message', this.#onmessage);
    this.start();
  }

  postMessage(message: unknown, options: Transfer = []): void {
    const all = Symbol.iterator in options ? [...options] : (options.transfer ?? []);
    const ports = Object.freeze(all.filter((one) => one instanceof MessagePort));
    const data = cloneWith(
      message,
      all.filter((one) => !(one instanceof MessagePort)),
      ports,
    );
    if (this.#other) this.#other.#receive(new MessageEvent('message', { data, ports }));
  }

  start(): void {
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    for (const event of waiting) this.#receive(event);
  }

  close(): void {
    if (this.#other) this.#other.#other = undefined;
    this.#other = undefined;
  }

  #receive(event: Event): void {
    if (this.#waiting) this.#waiting.push(event);
    else timerGlobals.setImmediate(() => this.dispatchEvent(event));
  }
}

class MessageChannel {
  readonly port1 = new MessagePort();
  readonly port2 = new MessagePort();

  constructor() {
    entangle(this.port1, this.port2);
  }
}

const classes = { MessageChannel, MessagePort, MessageEvent, ErrorEvent, PromiseRejectionEvent };
for (const [name, constructor] of Object.entries(classes)) label(constructor, name);
provide({ ...classes, reportError: report });
