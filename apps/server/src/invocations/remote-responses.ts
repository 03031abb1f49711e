/**
 * In a cluster the controller keeps the responses of `main`, whichever machine has sent the requests.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { InvocationId } from '@stormglass/core';
import type { FetchOutcome, ResponseKeeper, ResponseRecord } from '@stormglass/runtime';
import * as z from 'zod';
import { ignoreUnreachable, type Machines, PEER_RETRY_MS } from '../cluster/machines.ts';
import { ReplacedBudget } from '../event-log/replaced-budget.ts';
import { archivedText, type KeptResponses, responseCodec } from './kept-responses.ts';
import { encoded, TOPICS } from './peer-topics.ts';

const saved = z.object({ id: z.string(), record: encoded });
const archived = z.object({ id: z.string(), ordinal: z.number(), text: z.string() });

/** Answers the machines until the returned function is called. */
export function serveResponses({ peers }: Machines, kept: KeptResponses): () => void {
  const stops = [
    peers.serve(TOPICS.loadResponses, (id) => kept.loadEncoded(z.string().parse(id))),
    peers.serve(TOPICS.saveResponse, async (body) => {
      const { id, record } = saved.parse(body);
      await kept.save(id, responseCodec.decode(record));
      return null;
    }),
    peers.serve(TOPICS.archiveResponse, (body) => {
      const { id, ordinal, text } = archived.parse(body);
      kept.archiveText(id, ordinal, text);
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

export class RemoteResponses implements ResponseKeeper {
  readonly #machines: Machines;
  readonly #isAssigned: (id: InvocationId) => boolean;
  readonly #onBug: (error: unknown) => void;
  readonly #budget = new ReplacedBudget(() => undefined);

  /** @param isAssigned whether this machine runs that accepted invocation */
  constructor(
    machines: Machines,
    isAssigned: (id: InvocationId) => boolean,
    onBug: (error: unknown) => void,
  ) {
    this.#machines = machines;
    this.#isAssigned = isAssigned;
    this.#onBug = onBug;
  }

  async load(id: InvocationId): Promise<readonly ResponseRecord[]> {
    const all = await this.#ask(id, TOPICS.loadResponses, () => id);
    return z
      .array(encoded)
      .parse(all ?? [])
      .map((bytes) => responseCodec.decode(bytes));
  }

  async save(id: InvocationId, record: ResponseRecord): Promise<void> {
    await this.#ask(id, TOPICS.saveResponse, () => ({ id, record: responseCodec.encode(record) }));
  }

  archive(id: InvocationId, ordinal: number, outcome: FetchOutcome): void {
    const controller = this.#machines.controller();
    const text = archivedText(outcome, this.#budget);
    if (controller !== undefined && text !== undefined)
      this.#machines.peers.notify(controller, TOPICS.archiveResponse, { id, ordinal, text });
  }

  /** Waits for a controller as long as the invocation runs here. A synchronous one asks nobody. */
  async #ask(id: InvocationId, topic: string, bodyOf: () => unknown): Promise<unknown> {
    const machines = this.#machines;
    while (this.#isAssigned(id)) {
      const controller = machines.controller();
      const answer =
        controller === undefined
          ? undefined
          : await machines.peers
              .call(controller, topic, bodyOf())
              .catch(ignoreUnreachable)
              .catch(this.#onBug);
      if (answer !== undefined) return answer;
      await sleep(PEER_RETRY_MS);
    }
    return undefined;
  }
}
