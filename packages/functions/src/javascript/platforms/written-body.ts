/**
 * The body that a handler writes to a stream of Node's. At an endpoint that streams it leaves from the
 * first write. Elsewhere it is gathered.
 */
import { theCaller } from './caller.ts';
import { WITHOUT_BODY } from './messages.ts';

interface Writer {
  /** Settles when the handler has returned, and its body is complete. */
  readonly done: Promise<unknown>;
  /** Read after the first write. `undefined` if the body is complete by then, and can be sent whole. */
  readonly headOf: () => { readonly status: number; readonly headers: Headers } | undefined;
  /** Tells the handler that its caller has hung up. Settles when the handler has returned. */
  readonly hangUp: () => Promise<unknown>;
}

interface Controller {
  enqueue(chunk: Uint8Array): void;
  close(): void;
}

export class WrittenBody {
  /** The chunks that have been written and not sent. */
  readonly chunks: Uint8Array[] = [];
  #isDone = false;
  #hasHungUp = false;
  #wake: (() => void) | undefined;

  write(chunk: Uint8Array): void {
    this.chunks.push(chunk);
    this.#wake?.();
  }

  /** Settles like `done`, or after a hang-up. */
  async send({ done, headOf, hangUp }: Writer): Promise<void> {
    const onDone = (): void => {
      this.#isDone = true;
      this.#wake?.();
    };
    void done.then(onDone, onDone);
    await this.#change();
    const caller = theCaller();
    const head = this.#isDone ? undefined : headOf();
    if (caller !== undefined && head !== undefined && hasBody(head.status)) {
      const source = {
        pull: async (controller: Controller) => {
          await this.#change();
          const chunk = this.chunks.shift();
          if (chunk === undefined) await done.then(() => controller.close());
          else controller.enqueue(chunk);
        },
        cancel: async () => {
          this.#hasHungUp = true;
          await hangUp();
        },
      };
      // No chunk is taken before it is read, so all stay here if the endpoint does not stream.
      await caller.stream(
        new Response(new ReadableStream<Uint8Array>(source, { highWaterMark: 0 }), head),
      );
    }
    if (!this.#hasHungUp) await done;
  }

  /** Resolves once there is a chunk, or none will come. */
  async #change(): Promise<void> {
    if (this.chunks.length > 0 || this.#isDone) return;
    await new Promise<void>((resolve) => {
      this.#wake = resolve;
    });
  }
}

const hasBody = (status: number): boolean =>
  status >= 200 && status <= 599 && !WITHOUT_BODY.has(status);
