/**
 * Decides from a link's traffic when its process spins ({@link BusyWait}) instead of sleeping: only
 * around a lone request (ADR 6).
 */
import type { LinkFrame, RoleMessage } from '@stormglass/runtime';
import type { BusyWait } from './busy-wait.ts';
import type { ReadObserver } from './frame-reader.ts';
import type { WriteObserver } from './frame-writer.ts';

/** How long to spin before sleeping, in milliseconds; 0 disables spinning. */
export interface SpinTimes {
  /** After sending a single request, in expectation of the reply. */
  readonly afterSendMs: number;
  /** After receiving a single request, in expectation of the next. */
  readonly afterReceiveMs: number;
}

const notifications: ReadonlySet<RoleMessage['type']> = new Set([
  'cache.finish',
  'cache.update',
  'cache.updates',
]);

/** Whether a caller waits for the frame's outcome. False for notifications and control frames. */
const isRequest = (frame: LinkFrame): boolean =>
  frame.type === 'message' && !notifications.has(frame.message.type);

export class LinkSpinner implements ReadObserver<LinkFrame>, WriteObserver<LinkFrame> {
  readonly #times: SpinTimes;
  readonly #busyWait: BusyWait;
  #isAwaitingReply = false;
  #unwrittenRequests = 0;
  #arrivedMessages = 0;
  #arrivedRequests = 0;

  constructor(times: SpinTimes, busyWait: BusyWait) {
    this.#times = times;
    this.#busyWait = busyWait;
  }

  /** A frame that is sent while a reply is outstanding means concurrent callers, so more will follow. */
  get prefersBatches(): boolean {
    return this.#isAwaitingReply;
  }

  encoded(frame: LinkFrame): void {
    if (isRequest(frame)) this.#unwrittenRequests += 1;
  }

  written(): void {
    const requests = this.#unwrittenRequests;
    this.#unwrittenRequests = 0;
    if (this.#times.afterSendMs === 0 || requests === 0) return;
    if (requests === 1 && !this.#isAwaitingReply) this.#busyWait.start(this.#times.afterSendMs);
    else this.#busyWait.noteContention();
    this.#isAwaitingReply = true;
  }

  /** Only messages count: heartbeats and events do not indicate a waiting caller. */
  decoded(frame: LinkFrame): void {
    if (frame.type !== 'message') return;
    if (this.#arrivedMessages === 0) {
      this.#isAwaitingReply = false;
      this.#busyWait.stop();
    }
    this.#arrivedMessages += 1;
    if (isRequest(frame)) this.#arrivedRequests += 1;
  }

  delivered(): void {
    const [messages, requests] = [this.#arrivedMessages, this.#arrivedRequests];
    this.#arrivedMessages = 0;
    this.#arrivedRequests = 0;
    if (this.#times.afterReceiveMs === 0 || messages === 0) return;
    if (requests > 1) this.#busyWait.noteContention();
    else this.#busyWait.start(this.#times.afterReceiveMs);
  }
}
