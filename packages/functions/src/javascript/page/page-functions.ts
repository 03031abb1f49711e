/**
 * The user code of one play. A page cannot run microtasks on demand, so starts and replies are only
 * queued; {@link PageFunctions.untilQuiet} runs them one by one, each until it can go no further.
 */
import type { FunctionCall } from '@stormglass/runtime';
import { nextTask } from './next-task.ts';
import type { PageCall } from './page-call.ts';
import { PageHost, type PageHostOptions } from './page-host.ts';

let running: PageCall | undefined;

/** The thread's handler of unhandled rejections calls this, since they fail a call in production. */
export function failRunningCall(reason: unknown): void {
  running?.fail(reason);
}

export class PageFunctions {
  readonly #hosts: PageHost[] = [];
  readonly #entries: { readonly active: PageCall; readonly action: () => void }[] = [];

  /** Create one host per executor. Its modules start with fresh state. */
  createHost(options: PageHostOptions): PageHost {
    const host = new PageHost(options, (active, action) => {
      this.#entries.push({ active, action });
    });
    this.#hosts.push(host);
    return host;
  }

  /** No user code is ready to run. */
  get isQuiet(): boolean {
    return this.#entries.length === 0;
  }

  /** Runs user code until every call has finished or waits. Listeners are called only during this. */
  async untilQuiet(): Promise<void> {
    for (let next = this.#entries.shift(); next !== undefined; next = this.#entries.shift()) {
      const { active, action } = next;
      if (active.isOver) continue;
      running = active;
      active.enter(action);
      // oxlint-disable-next-line no-await-in-loop -- entries must not overlap
      await nextTask();
      running = undefined;
      active.leave();
    }
  }

  /** Once quiet: the calls that wait for something other than `cloud` or a timer. */
  stuckCalls(): readonly FunctionCall[] {
    return this.#hosts.flatMap((host) => host.stuckCalls());
  }

  /** Must be called after the play, to free its unfinished calls. */
  close(): void {
    for (const host of this.#hosts) host.close();
  }
}
