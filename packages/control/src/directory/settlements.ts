/**
 * Settles entries of *To do* when a run later commits the response to the same request: the same host,
 * idempotency key and content (docs/internals/runs.md#concerns). A concern loses that case, and a failed run
 * whose open requests are all answered counts as superseded.
 */
import { type InvocationId, oneAtATime, tagOfText } from '@stormglass/core';
import {
  ANSWER_TTL_MS,
  answeredIn,
  ignoreRefusal,
  type InvocationAnswer,
} from '@stormglass/runtime';
import { LRUCache } from 'lru-cache';
import type { ControlCluster } from '../ports/cluster.ts';
import type { OpenRequests } from '../protocol/accepted-records.ts';
import { type RequestsOfRun, SETTLE_REQUESTS } from '../protocol/run-topics.ts';
import { argumentsText, type RunOrigin } from '../runs/invocation-record.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import type { Retention, RunSideRecords } from '../runs/run-side-records.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Supersessions } from './supersessions.ts';
import type { RunRecord } from '../protocol/run-record.ts';

interface SettlementsDependencies {
  readonly cluster: ControlCluster;
  readonly invocations: InvocationService;
  readonly supersessions: Supersessions;
  readonly findRecord: (id: InvocationId) => Promise<RunRecord | undefined>;
}

interface Answer extends Pick<RequestsOfRun, 'id' | 'work'> {
  /** When the controller heard of its commit, in milliseconds since 1970. */
  readonly atMs: number;
}

/** The answers to remember, since a run that got none for the same request may end later. */
const RECENT_MAX = 10_000;

export class Settlements {
  readonly #deps: SettlementsDependencies;
  readonly #open: RunSideRecords<OpenRequests>;
  readonly #inTurn = oneAtATime();
  readonly #recent = new LRUCache<string, Answer>({ max: RECENT_MAX });
  /** By the id of a request, the runs that may have an entry for it. Loaded at the first need. */
  #waiting: Map<string, Set<InvocationId>> | undefined;

  constructor(deps: SettlementsDependencies, retention: Retention) {
    const { store, concerns } = deps.invocations.accepted;
    const row = RECORDS.openRequests;
    this.#deps = deps;
    this.#open = store.side.open(
      row,
      deps.cluster.ports.codecOf((value) => row.schema.parse(value)),
    );
    this.#open.retain(retention);
    concerns.onChanged((id) => this.#later(() => this.#review(id)));
  }

  /** Call on any machine with the answer to a segment. */
  onAnswered(run: RunOrigin, answer: InvocationAnswer, isAccepted: boolean): void {
    const { cluster, invocations } = this.#deps;
    const answered = answeredIn(answer.receipts ?? []);
    const open = answer.openMarks?.flatMap(({ cases }) => cases) ?? [];
    if (run.isDryRun === true || answered.length + open.length === 0) return;
    const work = tagOfText(`${run.program.id} ${argumentsText(run)}`);
    const requests = { id: run.id, work, isAccepted, answered, open };
    const controller = cluster.machines.controller();
    if (invocations.accepted.isLeading) this.take(requests);
    else if (controller) cluster.machines.calls.notify(controller, SETTLE_REQUESTS, requests);
  }

  /** Call on the controller. */
  take({ id, work, isAccepted, answered, open }: RequestsOfRun): void {
    const atMs = this.#deps.cluster.ports.nowMs();
    for (const request of answered) this.#recent.set(request, { id, work, atMs });
    this.#later(async () => {
      const waiting = await this.#loadWaiting();
      const runs = new Set(answered.flatMap((request) => [...(waiting.get(request) ?? [])]));
      for (const request of answered) waiting.delete(request);
      if (open.length > 0) {
        await this.#open.change([id], () => ({ ids: open, ...(isAccepted && { work }) }));
        runs.add(id);
      }
      for (const run of runs) await this.#review(run);
    });
  }

  /** Resolves when all answers so far have had their effect. */
  whenDone(): Promise<void> {
    return this.#inTurn(() => Promise.resolve());
  }

  #later(work: () => Promise<void>): void {
    this.#inTurn(work).catch(ignoreRefusal).catch(this.#deps.cluster.ports.onBug);
  }

  async #loadWaiting(): Promise<Map<string, Set<InvocationId>>> {
    if (this.#waiting !== undefined) return this.#waiting;
    const { records } = this.#deps.invocations.accepted.concerns;
    const runs = (await records.ids()).union(await this.#open.ids());
    this.#waiting = new Map();
    for (const id of runs) await this.#review(id);
    return this.#waiting;
  }

  /** Settles what recent answers allow, and notes what the run still waits for. */
  async #review(id: InvocationId): Promise<void> {
    const { cluster, invocations, supersessions } = this.#deps;
    const { concerns } = invocations.accepted;
    const [own = [], open] = await Promise.all([concerns.records.get(id), this.#open.get(id)]);
    const cases = own.flatMap((one) => (one.type === 'repeated-request' ? one.cases : []));
    const isAnswered = [...cases, ...(open?.ids ?? [])].some((one) => this.#recent.has(one));
    const nowMs = cluster.ports.nowMs();
    const { startedAtMs = nowMs } =
      (isAnswered ? await this.#deps.findRecord(id) : undefined) ?? {};
    // An earlier response may belong to other work, because services forget their keys.
    const sinceMs = Math.max(startedAtMs, nowMs - ANSWER_TTL_MS);
    const answerTo = (request: string, work?: string): InvocationId | undefined => {
      const by = this.#recent.get(request);
      if (by && by.id !== id && by.atMs >= sinceMs && by.work === (work ?? by.work)) return by.id;
      this.#waiting?.set(request, (this.#waiting.get(request) ?? new Set<string>()).add(id));
      return undefined;
    };
    const settled = cases.filter((request) => answerTo(request) !== undefined);
    if (settled.length > 0) await concerns.add(id, [], settled);
    if (open === undefined) return;
    const answers = open.ids.map((request) => answerTo(request, open.work));
    const ids = open.ids.filter((_, at) => answers[at] === undefined);
    const [by] = answers;
    // A retry is linked to its failed run already.
    const isRetried = (await invocations.accepted.store.retries.sequelOf(id)) !== undefined;
    if (ids.length === 0 && by !== undefined && !isRetried)
      await supersessions.links.change([id], (link) => link ?? { by, atMs: cluster.ports.nowMs() });
    if (ids.length < open.ids.length)
      await this.#open.change([id], () => (ids.length === 0 ? null : { ...open, ids }));
  }
}
