/**
 * Finds failed runs whose work was done by another run with the same idempotency key
 * (docs/internals/runs.md#redeliveries). The evidence is the other run's idempotency record. That record
 * expires after a day, so the controller saves what it finds as a link beside the failed run.
 */
import { type InvocationId, segmentOfId } from '@stormglass/core';
import {
  ANSWER_TTL_MS,
  identityAfterTimeOut,
  ignoreRefusal,
  INCLUDING_EXPIRED,
  type InvocationAnswer,
  isNoteId,
  isOpenTimeOut,
  keyAfterFailure,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { within } from '../ports/within.ts';
import type { Supersession } from '../protocol/accepted-records.ts';
import { decodeDeliveryKey, hasTakenEvent, isOtherRequest } from '../protocol/delivery-key.ts';
import { startedAtMsOf } from '../protocol/invocation-id.ts';
import type { Member } from '../protocol/run-groups.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import type { Retention, RunSideRecords } from '../runs/run-side-records.ts';
import { RECORDS } from '../tables/all-tables.ts';

interface SupersessionsDependencies {
  readonly cluster: ControlCluster;
  readonly invocations: InvocationService;
  /** Finds a run's record without loading its side records. */
  readonly findRecord: (id: InvocationId) => Promise<RunRecord | undefined>;
}

/** How long a reader waits for an unreachable storage node. */
const LOOKUP_MS_MAX = 1_000;
const LOOKUPS_PER_BATCH = 200;

export class Supersessions {
  readonly links: RunSideRecords<Supersession>;
  readonly #deps: SupersessionsDependencies;

  constructor(deps: SupersessionsDependencies, retention: Retention) {
    const row = RECORDS.superseded;
    this.#deps = deps;
    const codec = deps.cluster.ports.codecOf((value) => row.schema.parse(value));
    this.links = deps.invocations.accepted.store.side.open(row, codec);
    this.links.retain(retention);
  }

  /**
   * Finds what superseded a run, for display. Also returns `undefined` if storage does not respond in time.
   */
  async forDisplay(run: RunRecord): Promise<Supersession | undefined> {
    const { id, related: { deliveryKey } = {}, retriedBy } = run;
    const { accepted, scope } = this.#deps.invocations;
    if (!accepted.isLeading) return undefined;
    const found = this.find(id, retriedBy === undefined ? deliveryKey : undefined);
    return within(scope.timers, LOOKUP_MS_MAX, found.catch(ignoreRefusal));
  }

  /** Like {@link update}, for a reader who must not be kept waiting. */
  async updateForDisplay(failed: readonly Member[]): Promise<void> {
    if (failed.length === 0) return;
    await within(this.#deps.invocations.scope.timers, LOOKUP_MS_MAX, this.update(failed));
  }

  /** Looks up each run, and saves a link for those that are superseded. */
  async update(failed: readonly Member[]): Promise<void> {
    const { signal } = this.#deps.invocations.scope;
    for (let at = 0; at < failed.length && !signal.aborted; at += LOOKUPS_PER_BATCH)
      await Promise.all(
        failed
          .slice(at, at + LOOKUPS_PER_BATCH)
          .map(async ({ id, deliveryKey }) =>
            deliveryKey === undefined ? undefined : this.find(id, deliveryKey).catch(ignoreRefusal),
          ),
      );
  }

  /**
   * Finds what superseded a failed run, and saves the link if it is new. Rejects if a record cannot be read.
   */
  async find(id: InvocationId, deliveryKey: string | undefined): Promise<Supersession | undefined> {
    if ((await this.links.ids()).has(id)) return this.links.get(id);
    if (deliveryKey === undefined || (await this.isTakenByOther(deliveryKey))) return undefined;
    for await (const answer of this.#recordedAnswers(deliveryKey)) {
      const found = hasTakenEvent(answer) ? await this.#supersessionBy(answer, id) : undefined;
      if (found === undefined) continue;
      // If the save fails, for example on a full disk, the next lookup finds the link again.
      await this.#deps.invocations.accepted.store.side
        .save([this.links.entryOf(id, found)])
        .catch(ignoreRefusal);
      return found;
    }
    return undefined;
  }

  /** Whether a request with other content has used up the key. Its run has then done other work. */
  async isTakenByOther(deliveryKey: string): Promise<boolean> {
    const own = decodeDeliveryKey(deliveryKey);
    const found = await this.#deps.cluster.gateway.recall(own.key, INCLUDING_EXPIRED);
    return (
      found !== undefined && hasTakenEvent(found.answer) && isOtherRequest(own, found.identity)
    );
  }

  /** Whether the answer belongs to any run in the family that starts at `firstRun`. */
  async isOfFamily({ invocation }: InvocationAnswer, firstRun: InvocationId): Promise<boolean> {
    const family = await this.#deps.invocations.accepted.store.retries.familyFrom(firstRun);
    return family.includes(segmentOfId(invocation).run);
  }

  /** The answers recorded under the delivery's key, and under each key that has replaced it. */
  async *#recordedAnswers(deliveryKey: string): AsyncGenerator<InvocationAnswer> {
    const { gateway } = this.#deps.cluster;
    const first = decodeDeliveryKey(deliveryKey);
    const recall = async (key: string) => (await gateway.recall(key, INCLUDING_EXPIRED))?.answer;
    for (let { key } = first; ;) {
      const answer = await recall(key);
      if (answer === undefined) return;
      yield answer;
      const later = isOpenTimeOut(answer)
        ? await recall(identityAfterTimeOut({ ...first, key }).key)
        : undefined;
      if (later !== undefined) yield later;
      key = keyAfterFailure(first.key, answer.invocation);
    }
  }

  async #supersessionBy(
    answer: InvocationAnswer,
    id: InvocationId,
  ): Promise<Supersession | undefined> {
    const { cluster, findRecord } = this.#deps;
    const failed = await findRecord(id);
    if (failed === undefined || (await this.isOfFamily(answer, failed.related?.firstRun ?? id)))
      return undefined;
    const by = segmentOfId(answer.invocation).run;
    const startedAtMs = isNoteId(by)
      ? ((await findRecord(by))?.startedAtMs ?? failed.startedAtMs)
      : startedAtMsOf(by);
    // The record had expired when the failed run's request arrived, so that request counted as new.
    if (failed.startedAtMs - startedAtMs > ANSWER_TTL_MS) return undefined;
    const endedAtMs = startedAtMs + answer.durationUs / 1_000;
    return { by, atMs: Math.min(endedAtMs, cluster.ports.nowMs()) };
  }
}
