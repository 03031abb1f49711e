/**
 * In a cluster the controller keeps the responses of `main`, whichever machine has sent the requests.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import type { InvocationId } from '@stormglass/core';
import type { FetchOutcome, ResponseKeeper, ResponseRecord } from '@stormglass/runtime';
import * as z from 'zod';
import { ignoreUnreachable, type Machines, PEER_RETRY_MS } from '@stormglass/control';
import { ReplacedBudget } from '../event-log/replaced-budget.ts';
import type { Masking } from '../outbound/masking.ts';
import type { AssignedRuns } from './assigned-runs.ts';
import { archivedText, type KeptResponses, responseCodec } from './kept-responses.ts';
import { encoded, TOPICS } from './peer-topics.ts';

/** A run does not time out for the loss of the controller: it goes on, and its record follows later. */
const SAVE_WAIT_MS = 1_000;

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
  readonly #assigned: AssignedRuns;
  readonly #masking: Masking;
  readonly #onBug: (error: unknown) => void;
  readonly #budget = new ReplacedBudget(() => undefined);
  /** Saves that have waited for {@link SAVE_WAIT_MS}, and still do. */
  #overdue = 0;

  constructor(
    machines: Machines,
    assigned: AssignedRuns,
    masking: Masking,
    onBug: (error: unknown) => void,
  ) {
    this.#masking = masking;
    this.#machines = machines;
    this.#assigned = assigned;
    this.#onBug = onBug;
  }

  async load(id: InvocationId): Promise<readonly ResponseRecord[]> {
    if (!this.#assigned.hasResponses(id)) return [];
    const all = await this.#ask(id, TOPICS.loadResponses, id);
    return z
      .array(encoded)
      .parse(all ?? [])
      .map((bytes) => responseCodec.decode(bytes));
  }

  async save(id: InvocationId, record: ResponseRecord): Promise<void> {
    if (!this.#assigned.has(id)) return;
    const saving = this.#ask(id, TOPICS.saveResponse, { id, record: responseCodec.encode(record) });
    if (this.#overdue > 0) return;
    const late = sleep(SAVE_WAIT_MS, 'late', { ref: false });
    if ((await Promise.race([saving, late])) !== 'late') return;
    this.#overdue += 1;
    void saving.finally(() => {
      this.#overdue -= 1;
    });
  }

  archive(id: InvocationId, ordinal: number, outcome: FetchOutcome): void {
    const controller = this.#machines.controller();
    const text = archivedText(outcome, this.#budget);
    if (controller !== undefined && text !== undefined)
      this.#machines.peers.notify(controller, TOPICS.archiveResponse, {
        id,
        ordinal,
        text: this.#masking.inJson(id, text),
      });
  }

  /** Waits for a controller as long as the invocation runs here. */
  async #ask(id: InvocationId, topic: string, body: unknown): Promise<unknown> {
    const machines = this.#machines;
    while (this.#assigned.has(id)) {
      const controller = machines.controller();
      const answer =
        controller === undefined
          ? undefined
          : await machines.peers
              .call(controller, topic, body)
              .catch(ignoreUnreachable)
              .catch(this.#onBug);
      if (answer !== undefined) return answer;
      await sleep(PEER_RETRY_MS);
    }
    return undefined;
  }
}
