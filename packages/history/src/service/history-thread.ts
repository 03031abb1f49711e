/**
 * A thread that serves any number of history files, each over its own channel. It runs while a file is open.
 */
import { MessageChannel, type MessagePort, Worker } from 'node:worker_threads';
import type { HistorySettings } from './history-service.ts';

export class HistoryThread {
  #worker: Worker | undefined;
  readonly #crashListeners = new Map<MessagePort, (error: unknown) => void>();

  /** Starts the thread ahead of its first file, since loading its code takes longer than opening one. */
  prepare(): void {
    this.#worker ??= this.#start();
  }

  /** Opens the file, and returns the port on which its `HistoryService` answers. */
  connect(settings: HistorySettings, onCrash: (error: unknown) => void): MessagePort {
    const { port1: near, port2: far } = new MessageChannel();
    this.#worker ??= this.#start();
    this.#worker.postMessage({ settings, port: far }, [far]);
    this.#crashListeners.set(near, onCrash);
    return near;
  }

  async disconnect(port: MessagePort): Promise<void> {
    port.close();
    this.#crashListeners.delete(port);
    if (this.#crashListeners.size > 0) return;
    const worker = this.#worker;
    this.#worker = undefined;
    await worker?.terminate();
  }

  #start(): Worker {
    const worker = new Worker(new URL('history-main.ts', import.meta.url), {
      execArgv: ['--disable-warning=ExperimentalWarning'],
    });
    return worker.on('error', (error) => {
      this.#worker = undefined;
      for (const onCrash of this.#crashListeners.values()) onCrash(error);
      this.#crashListeners.clear();
    });
  }
}
