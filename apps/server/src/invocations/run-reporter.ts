/**
 * Tells the controller of a machine's synchronous invocations: sends the records of those that have ended,
 * in batches, and answers questions about those that run. Records wait while there is no controller.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import {
  ignoreUnreachable,
  listed,
  type Machines,
  PEER_RETRY_MS,
  RECORD_SEPARATOR,
  runText,
} from '@stormglass/control';
import { type InvocationRecord, runOf } from './invocation-record.ts';
import type { InvocationService } from './invocation-service.ts';
import { runningQuery, TOPICS, unlessSilent } from './peer-topics.ts';

/** How long a record waits for others, and so how much the history loses with this machine. */
const BATCH_DELAY_MS = 20;
const BATCH_LENGTH_MAX = 512 * 1024;
/** Characters waiting for a controller. Further records are dropped, because answers must not wait. */
const BACKLOG_LENGTH_MAX = 128 * 1024 * 1024;
/** The length of a record beside its arguments and its answer. */
const RECORD_LENGTH = 200;

export class RunReporter {
  readonly #machines: Machines;
  readonly #invocations: InvocationService;
  readonly #onBug: (error: unknown) => void;
  readonly #stops: readonly (() => void)[];
  readonly #backlog: InvocationRecord[] = [];
  #backlogLength = 0;
  #lost = 0;
  #timer: NodeJS.Timeout | undefined;
  /** Resolves when the last flush that was asked for is over. */
  #flushed: Promise<void> = Promise.resolve();
  /** That flush has not begun, so it will take whatever is added. */
  #isFlushDue = false;
  #isClosed = false;

  constructor(machines: Machines, invocations: InvocationService, onBug: (error: unknown) => void) {
    this.#machines = machines;
    this.#invocations = invocations;
    this.#onBug = onBug;
    const { peers } = machines;
    this.#stops = [
      peers.serve(TOPICS.running, (body) => this.#running(runningQuery.parse(body))),
      peers.serve(TOPICS.settled, async (id) => {
        await invocations.whenSettled(z.string().parse(id));
      }),
      peers.serve(TOPICS.cancel, (id) => invocations.cancel(z.string().parse(id))),
    ];
  }

  add(record: InvocationRecord): void {
    if (this.#backlogLength > BACKLOG_LENGTH_MAX) {
      this.#lost += 1;
      return;
    }
    this.#backlog.push(record);
    this.#backlogLength += RECORD_LENGTH + record.weight;
    this.#timer ??= setTimeout(() => void this.#flush(), BATCH_DELAY_MS);
  }

  /** Gives the last records a moment to reach the controller. */
  async close(): Promise<void> {
    await unlessSilent(this.#flush());
    this.#isClosed = true;
    for (const stop of this.#stops) stop();
  }

  async #running({ id, hasWholeArguments }: z.infer<typeof runningQuery>): Promise<string> {
    // Taken before the flush: a run that ends in between is then told of twice, and not missed.
    const records = id ? [this.#invocations.find(id) ?? []].flat() : this.#invocations.all();
    const runs = records.map((record) => runOf(record));
    await this.#flush();
    return (id || hasWholeArguments ? runs : runs.map(listed)).map(runText).join(RECORD_SEPARATOR);
  }

  /** Resolves when the controller has the records that were added so far. */
  #flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    if (this.#isFlushDue || this.#backlog.length === 0) return this.#flushed;
    this.#isFlushDue = true;
    this.#flushed = this.#flushed.then(() => this.#sendBacklog()).catch(this.#onBug);
    return this.#flushed;
  }

  async #sendBacklog(): Promise<void> {
    this.#isFlushDue = false;
    const records = this.#backlog.splice(0);
    let batch: InvocationRecord[] = [];
    let length = 0;
    for (const record of records) {
      batch.push(record);
      length += RECORD_LENGTH + record.weight;
      if (length < BATCH_LENGTH_MAX && record !== records.at(-1)) continue;
      await this.#send(batch);
      this.#backlogLength -= length;
      [batch, length] = [[], 0];
    }
  }

  async #send(records: readonly InvocationRecord[]): Promise<void> {
    const batch = {
      runs: records.map((record) => runText(runOf(record))).join(RECORD_SEPARATOR),
      duplicates: records.filter(({ isDuplicate }) => isDuplicate).map(({ id }) => id),
      isRepeated: false,
      lost: this.#lost,
    };
    this.#lost = 0;
    while (!this.#isClosed) {
      const controller = this.#machines.controller();
      if (controller !== undefined) {
        const call = this.#machines.peers.call(controller, TOPICS.ended, { ...batch });
        if ((await call.catch(ignoreUnreachable)) === true) return;
        batch.isRepeated = true;
      }
      await sleep(PEER_RETRY_MS);
    }
  }
}
