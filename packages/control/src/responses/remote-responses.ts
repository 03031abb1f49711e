/**
 * In a cluster the controller keeps the responses of `main`, whichever machine has sent the requests.
 */
import type { Failure, InvocationId } from '@stormglass/core';
import {
  ENDED_BEFORE_INTENT,
  type FetchOutcome,
  type FetchRequest,
  type LoadedParts,
  PARTS_UNAVAILABLE,
  type ResponseKeeper,
  type ResponseRecord,
} from '@stormglass/runtime';
import type { Machines } from '../ports/machines.ts';
import type { RunMasking } from '../ports/masking.ts';
import { within } from '../ports/within.ts';
import {
  ARCHIVE_REQUEST,
  ARCHIVE_RESPONSE,
  LOAD_PARTS,
  LOAD_RESPONSES,
  SAVE_INTENT,
  SAVE_RESPONSE,
} from '../protocol/run-topics.ts';
import type { Topic } from '../protocol/topic.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { ReplacedBudget } from '../log/replaced-budget.ts';
import type { AssignedRuns } from '../runs/assigned-runs.ts';
import { archivedText, type KeptResponses } from './kept-responses.ts';
import { archivedRequestText } from './request-record.ts';

/**
 * How long a run waits for a response to be saved. If the controller is lost, the run then continues instead
 * of timing out, and the record is saved later.
 */
const SAVE_WAIT_MS = 1_000;

/** Answers the machines until `signal` aborts. */
export function serveResponses(
  { calls }: Machines,
  kept: KeptResponses,
  signal: AbortSignal,
): void {
  calls.serve(LOAD_RESPONSES, (id) => kept.read(id), signal);
  calls.serve(LOAD_PARTS, ({ id, parts }) => kept.loadParts(id, parts), signal);
  calls.serve(SAVE_RESPONSE, ({ id, record }) => kept.save(id, record).then(() => null), signal);
  calls.serve(
    SAVE_INTENT,
    async ({ id, record }) =>
      kept.takes(id) ? ((await kept.saveIntent(id, record)) ?? null) : ENDED_BEFORE_INTENT,
    signal,
  );
  calls.serve(
    ARCHIVE_RESPONSE,
    ({ id, ordinal, text }) => kept.archiveText(id, ordinal, text),
    signal,
  );
  calls.serve(
    ARCHIVE_REQUEST,
    ({ id, name, text }) => kept.archiveRequestText(id, name, text),
    signal,
  );
}

export class RemoteResponses implements ResponseKeeper {
  readonly #machines: Machines;
  readonly #assigned: AssignedRuns;
  /** Has the records of this machine's synchronous calls, if later runs inherit them. */
  readonly #local: Pick<KeptResponses, 'saveIntent'>;
  readonly #masking: RunMasking;
  readonly #onBug: (error: unknown) => void;
  readonly #scope: Scope;
  readonly #budget: ReplacedBudget;
  /** A separate budget, so that requests cannot crowd out the responses that dry runs need. */
  readonly #requestBudget: ReplacedBudget;
  /** The number of saves that are still pending after {@link SAVE_WAIT_MS}. */
  #overdue = 0;

  constructor(
    machines: Machines,
    { assigned, local }: { assigned: AssignedRuns; local: Pick<KeptResponses, 'saveIntent'> },
    masking: RunMasking,
    scope: Scope,
    onBug: (error: unknown) => void,
  ) {
    this.#scope = scope;
    this.#budget = new ReplacedBudget(scope.timers);
    this.#requestBudget = new ReplacedBudget(scope.timers);
    this.#masking = masking;
    this.#machines = machines;
    this.#assigned = assigned;
    this.#local = local;
    this.#onBug = onBug;
  }

  async load(id: InvocationId): Promise<readonly ResponseRecord[]> {
    if (!this.#assigned.hasResponses(id)) return [];
    return (await this.#ask(id, LOAD_RESPONSES, id)) ?? [];
  }

  /**
   * Does not wait for a controller, because that would use up the run's time. The run is dispatched again
   * instead.
   */
  async loadParts(id: InvocationId, parts: readonly string[]): Promise<LoadedParts> {
    const controller = this.#machines.controller();
    const loaded =
      controller &&
      (await this.#machines.calls.call(controller, LOAD_PARTS, { id, parts }).catch(this.#onBug));
    return loaded || { failure: PARTS_UNAVAILABLE };
  }

  async save(id: InvocationId, record: ResponseRecord): Promise<void> {
    if (!this.#assigned.has(id)) return void (await this.#local.saveIntent(id, record));
    const saving = this.#ask(id, SAVE_RESPONSE, { id, record }).then(() => true);
    if (this.#overdue > 0) return;
    if ((await within(this.#scope.timers, SAVE_WAIT_MS, saving)) === true) return;
    this.#overdue += 1;
    void saving.finally(() => {
      this.#overdue -= 1;
    });
  }

  /** Unlike a response, an intent waits for a controller. */
  async saveIntent(id: InvocationId, record: ResponseRecord): Promise<Failure | undefined> {
    if (!this.#assigned.has(id)) return this.#local.saveIntent(id, record);
    const refusal = await this.#ask(id, SAVE_INTENT, { id, record }, ENDED_BEFORE_INTENT);
    return refusal ?? undefined;
  }

  archive(id: InvocationId, ordinal: number, outcome: FetchOutcome, digest?: string): void {
    const controller = this.#machines.controller();
    const text = archivedText(outcome, this.#budget, digest);
    if (text !== undefined) this.#masking.noteText(id, text);
    if (controller !== undefined && text !== undefined)
      this.#machines.calls.notify(controller, ARCHIVE_RESPONSE, {
        id,
        ordinal,
        text: this.#masking.inJson(id, text),
      });
  }

  archiveRequest(id: InvocationId, name: string, request: FetchRequest): void {
    const controller = this.#machines.controller();
    const text = archivedRequestText(id, request, this.#masking, this.#requestBudget);
    if (controller !== undefined && text !== undefined)
      this.#machines.calls.notify(controller, ARCHIVE_REQUEST, { id, name, text });
  }

  /**
   * Calls the controller, and retries for as long as the invocation runs on this machine.
   * @param ifEnded the result once the invocation no longer runs here
   */
  #ask<Request, Answer>(
    id: InvocationId,
    topic: Topic<Request, Answer>,
    request: Request,
    ifEnded: NoInfer<Answer> | null = null,
  ): Promise<Answer | null | undefined> {
    return repeat(this.#scope, async () => {
      if (!this.#assigned.has(id)) return ifEnded;
      const controller = this.#machines.controller();
      if (controller === undefined) return undefined;
      return this.#machines.calls.call(controller, topic, request).catch((error: unknown) => {
        this.#onBug(error);
        return undefined;
      });
    });
  }
}
