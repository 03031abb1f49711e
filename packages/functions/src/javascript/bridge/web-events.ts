/**
 * `Event`, `EventTarget`, `AbortController` and `AbortSignal`.
 */
import { now } from './primordials.ts';
import { report, setTimeout } from './timers.ts';
import { DOMException } from './web-exception.ts';
import { label, provide } from './web-support.ts';

interface EventInit {
  readonly bubbles?: unknown;
  readonly cancelable?: unknown;
  readonly composed?: unknown;
  readonly detail?: unknown;
}

/** The state of an event that only `dispatchEvent` and the event itself may change. */
interface Dispatch {
  target: EventTarget | null;
  isRunning: boolean;
  isStopped: boolean;
}

let dispatchOf: (event: Event) => Dispatch;

export class Event {
  readonly type: string;
  readonly bubbles: boolean;
  readonly cancelable: boolean;
  readonly composed: boolean;
  readonly isTrusted = false;
  readonly timeStamp = now();
  readonly #dispatch: Dispatch = { target: null, isRunning: false, isStopped: false };
  #isPrevented = false;

  static {
    dispatchOf = (event) => event.#dispatch;
  }

  constructor(type: unknown, init: EventInit = {}) {
    this.type = String(type);
    this.bubbles = Boolean(init.bubbles);
    this.cancelable = Boolean(init.cancelable);
    this.composed = Boolean(init.composed);
  }

  get target(): EventTarget | null {
    return this.#dispatch.target;
  }

  get currentTarget(): EventTarget | null {
    return this.#dispatch.isRunning ? this.#dispatch.target : null;
  }

  get eventPhase(): number {
    return this.#dispatch.isRunning ? 2 : 0;
  }

  get defaultPrevented(): boolean {
    return this.#isPrevented;
  }

  composedPath(): EventTarget[] {
    return this.currentTarget === null ? [] : [this.currentTarget];
  }

  preventDefault(): void {
    if (this.cancelable) this.#isPrevented = true;
  }

  stopPropagation(): void {}

  stopImmediatePropagation(): void {
    this.#dispatch.isStopped = true;
  }
}

class CustomEvent extends Event {
  readonly detail: unknown;

  constructor(type: unknown, init: EventInit = {}) {
    super(type, init);
    this.detail = init.detail ?? null;
  }
}

type Handler = ((event: Event) => unknown) | { readonly handleEvent: (event: Event) => unknown };

interface ListenerOptions {
  readonly capture?: unknown;
  readonly once?: unknown;
  readonly signal?: AbortSignal;
}

interface Listener {
  readonly type: string;
  readonly handler: Handler;
  readonly isCapture: boolean;
  readonly isOnce: boolean;
}

const isCaptureOf = (options: ListenerOptions | boolean | undefined): boolean =>
  typeof options === 'boolean' ? options : Boolean(options?.capture);

export class EventTarget {
  #listeners: readonly Listener[] = [];

  addEventListener(
    type: unknown,
    handler: Handler | null | undefined,
    options?: ListenerOptions | boolean,
  ): void {
    if (handler === null || handler === undefined) return;
    const { once, signal } = typeof options === 'object' ? options : {};
    if (signal?.aborted === true) return;
    const isCapture = isCaptureOf(options);
    if (this.#find(type, handler, isCapture) !== undefined) return;
    const listener = { type: String(type), handler, isCapture, isOnce: Boolean(once) };
    this.#listeners = [...this.#listeners, listener];
    signal?.addEventListener('abort', () => this.#remove(listener), { once: true });
  }

  removeEventListener(
    type: unknown,
    handler: Handler | null | undefined,
    options?: ListenerOptions | boolean,
  ): void {
    this.#remove(this.#find(type, handler, isCaptureOf(options)));
  }

  dispatchEvent(event: Event): boolean {
    const dispatch = dispatchOf(event);
    if (dispatch.isRunning) {
      throw new DOMException('The event is already being dispatched.', 'InvalidStateError');
    }
    dispatch.target = this;
    dispatch.isRunning = true;
    for (const listener of this.#listeners) {
      if (dispatch.isStopped) break;
      // An earlier listener may have removed this one.
      if (listener.type !== event.type || !this.#listeners.includes(listener)) continue;
      if (listener.isOnce) this.#remove(listener);
      const { handler } = listener;
      try {
        if (typeof handler === 'function') handler.call(this, event);
        else handler.handleEvent(event);
      } catch (error) {
        report(error);
      }
    }
    dispatch.isRunning = false;
    dispatch.isStopped = false;
    return !event.defaultPrevented;
  }

  #find(type: unknown, handler: unknown, isCapture: boolean): Listener | undefined {
    return this.#listeners.find(
      (known) =>
        known.type === String(type) && known.handler === handler && known.isCapture === isCapture,
    );
  }

  #remove(listener: Listener | undefined): void {
    this.#listeners = this.#listeners.filter((known) => known !== listener);
  }
}

let makeSignal: () => AbortSignal;
let abortSignal: (signal: AbortSignal, reason: unknown) => void;
/** `new AbortSignal()` is for this file only. */
const KEY = Symbol('AbortSignal');

class AbortSignal extends EventTarget {
  #isAborted = false;
  #reason: unknown;
  #onabort: Handler | null = null;

  static {
    makeSignal = () => new AbortSignal(KEY);
    abortSignal = (signal, reason) => {
      if (signal.#isAborted) return;
      signal.#isAborted = true;
      signal.#reason =
        reason === undefined
          ? new DOMException('This operation was aborted', 'AbortError')
          : reason;
      signal.dispatchEvent(new Event('abort'));
    };
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = makeSignal();
    abortSignal(signal, reason);
    return signal;
  }

  static timeout(delayMs: unknown): AbortSignal {
    const signal = makeSignal();
    const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError');
    setTimeout(() => abortSignal(signal, reason), delayMs).unref();
    return signal;
  }

  static any(signals: Iterable<AbortSignal>): AbortSignal {
    const signal = makeSignal();
    const sources = [...signals];
    const aborted = sources.find((source) => source.aborted);
    if (aborted !== undefined) abortSignal(signal, aborted.reason);
    else {
      for (const source of sources) {
        source.addEventListener('abort', () => abortSignal(signal, source.reason), { once: true });
      }
    }
    return signal;
  }

  constructor(key?: unknown) {
    if (key !== KEY) throw new TypeError('Illegal constructor');
    super();
  }

  get aborted(): boolean {
    return this.#isAborted;
  }

  get reason(): unknown {
    return this.#reason;
  }

  get onabort(): Handler | null {
    return this.#onabort;
  }

  set onabort(handler: unknown) {
    this.removeEventListener('abort', this.#onabort);
    this.#onabort = typeof handler === 'function' ? (handler as Handler) : null;
    this.addEventListener('abort', this.#onabort);
  }

  throwIfAborted(): void {
    if (this.#isAborted) throw this.#reason;
  }
}

class AbortController {
  readonly #signal = makeSignal();

  get signal(): AbortSignal {
    return this.#signal;
  }

  abort(reason?: unknown): void {
    abortSignal(this.#signal, reason);
  }
}

const classes = { Event, CustomEvent, EventTarget, AbortSignal, AbortController };
for (const [name, constructor] of Object.entries(classes)) label(constructor, name);
provide(classes);
