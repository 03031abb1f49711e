/**
 * Serializes a storage node's commits and lookups per idempotency key, so that each sees the result of the
 * previous operation.
 */
export class IdempotencyQueue {
  /** The first entry of each queue is running. */
  readonly #queues = new Map<string, (() => void)[]>();

  /**
   * Runs `task` after the key's earlier tasks, immediately if there are none. It must end with {@link leave}.
   */
  take(key: string, task: () => void): void {
    const queue = this.#queues.get(key);
    if (queue !== undefined) {
      queue.push(task);
      return;
    }
    this.#queues.set(key, [task]);
    task();
  }

  /** Like {@link take}, for a task that ends when its promise settles. */
  run(key: string, task: () => Promise<void>): Promise<void> {
    return new Promise<void>((resolve) => this.take(key, resolve))
      .then(task)
      .finally(() => this.leave(key));
  }

  leave(key: string): void {
    const queue = this.#queues.get(key);
    queue?.shift();
    const next = queue?.[0];
    if (next === undefined) this.#queues.delete(key);
    else next();
  }
}
