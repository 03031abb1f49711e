/**
 * The user code of one play. A page cannot run microtasks on demand, so starts and replies are only
 * queued; {@link PageFunctions.untilQuiet} runs them one by one, each until it can go no further.
 */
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

  /** Runs user code until every call has finished or waits. Listeners are called only during this. */
  async untilQuiet(): Promise<void> {
    for (let next = this.#entries.shift(); next !== undefined; next = this.#entries.shift()) {
      const { active, action } = next;
      if (active.isOver) continue;
      running = active;
      active.enter(action);
      await nextTask();
      running = undefined;
      active.leave();
    }
  }

  /** Must be called after the play, to free its unfinished calls. */
  close(): void {
    for (const host of this.#hosts) host.close();
  }
}
