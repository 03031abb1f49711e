/**
 * Serves `cloud.query` and `cloud.count`, and `cloud.list` at `serializable`: storage finds the keys, and the
 * call reads them at its level (docs/internals/protocol.md#queries).
 */
import {
  type Capsule,
  type Failure,
  type Key,
  keyIndexOf,
  levelTraits,
  localName,
  MAIN_SPACE,
  pageTexts,
  parseQueryText,
  qualify,
  type QueryAnswer,
  QueryPlan,
  type QueryStep,
  rangeLockOf,
  recordRange,
  type Row,
} from '@stormglass/core';
import { joinPositions, nodesOfSpace, scanOfStep } from '../../messaging/position-scans.ts';
import type { CloudReply } from '../../ports/function-host.ts';
import type { Ownership } from '../../ports/ownership.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Cancel } from '../../ports/timers.ts';
import type { FoundPositions } from '../../protocol/values/query.ts';
import type { Call } from '../attempt/local-attempt.ts';
import type { Flushes } from './flushes.ts';
import { type KeyLister, UNANSWERED } from './key-lister.ts';
import type { QueryRequest } from './rereads.ts';

type Reply = (reply: CloudReply) => void;

interface CallQueriesOptions {
  readonly ports: Ports;
  readonly ring: Ownership;
  readonly lister: KeyLister;
  readonly flushes: Flushes;
  /** Calls `then` once the run holds the locks of these keys or ranges, if it waits for locks. */
  readonly withLocks: (call: Call, names: readonly Key[], then: () => void) => void;
  /** The requests that are cancelled when the call ends. */
  readonly cancelsOf: (call: Call) => Set<Cancel>;
  /** Reads qualified keys fresh, in the call's session. A refusal goes to `refuse`. */
  readonly readRows: (
    call: Call,
    asked: { readonly keys: readonly Key[]; readonly line: number | undefined },
    then: (rows: readonly Row[]) => void,
    refuse: Reply,
  ) => void;
}

/** One request in flight. */
interface Asking {
  readonly call: Call;
  readonly request: QueryRequest;
  readonly plan: QueryPlan;
  readonly reply: Reply;
  readonly line: number | undefined;
  readonly beganUs: number;
  /** The answer to the last scan. */
  found?: FoundPositions;
  /** The groups of the reads of its rows. */
  rowReads?: number[];
}

/** The reply to a failed query. An invalid query is reported as the function's own error. */
export const replyOfQueryFailure = (method: string, failure: Failure): CloudReply =>
  failure.type === 'invalid-request'
    ? { status: 'misused', detail: `cloud.${method}: ${failure.detail}` }
    : { status: 'refused', failure };

export function replyOfQuery({ method }: QueryPlan, answer: QueryAnswer): CloudReply {
  if (method === 'list')
    return { status: 'values', values: answer.rows.map(({ key }) => JSON.stringify(key)) };
  return {
    status: 'values',
    values: [method === 'count' ? String(answer.count) : pageTexts(answer).join('')],
  };
}

const ownWritesOf = ({ session }: Call): ReadonlyMap<Key, Capsule> =>
  new Map(session.writes.entries().map(([key, capsule]) => [localName(key), capsule]));

export class CallQueries {
  readonly #options: CallQueriesOptions;

  constructor(options: CallQueriesOptions) {
    this.#options = options;
  }

  /** Call when the session has the call's earlier writes, and none of its later ones. */
  ask(call: Call, request: QueryRequest, reply: Reply, line: number | undefined): void {
    const { ports, flushes } = this.#options;
    const query =
      request.type === 'list'
        ? parseQueryText('query', optionsOfList(request))
        : parseQueryText(request.type, request.options);
    if (!query.ok) {
      reply(replyOfQueryFailure(request.type, query.failure));
      return;
    }
    const plan = new QueryPlan(request.type, query.value, ownWritesOf(call));
    const asking = { call, request, plan, reply, line, beganUs: ports.clock.nowUs() };
    flushes.afterEarlyReads(call, () => this.#advance(asking));
  }

  #advance(asking: Asking): void {
    const { call, plan, reply, line } = asking;
    const step = plan.next();
    if (step.type === 'scan') this.#scan(asking, step);
    else if (step.type === 'failed') reply(replyOfQueryFailure(plan.method, step.failure));
    else if (step.type === 'done') this.#finish(asking, step.answer);
    else if (call.onSettled === undefined) {
      const keys = step.keys.map((key) => qualify(call.local.space, key));
      const onRows = (rows: readonly Row[]): void => {
        plan.onRead(rows.map((row) => ({ ...row, key: localName(row.key) })));
        this.#advance(asking);
      };
      const { readRows, withLocks } = this.#options;
      withLocks(call, keys, () => {
        call.readGroup += 1;
        (asking.rowReads ??= []).push(call.readGroup);
        readRows(call, { keys, line }, onRows, reply);
      });
    }
  }

  #scan(asking: Asking, step: Extract<QueryStep, { type: 'scan' }>): void {
    const { ring, lister, cancelsOf } = this.#options;
    const { call, plan, reply } = asking;
    const { space } = call.local;
    const nodes = nodesOfSpace(ring, space);
    const isValidated = levelTraits[call.session.level].validatesAll;
    const cancels = cancelsOf(call);
    let cancel: Cancel | undefined = undefined;
    cancel = lister.scans.scan(
      nodes.length === 1 ? [nodes] : lister.nextGroups(),
      scanOfStep(plan, step, { space, nodes: nodes.length, isValidated }),
      (answers) => {
        if (cancel !== undefined) cancels.delete(cancel);
        if (answers === undefined) {
          reply({ status: 'refused', failure: UNANSWERED });
          return;
        }
        asking.found = joinPositions(answers, step.limit, plan.query.order === 'desc');
        plan.onScanned(asking.found);
        this.#advance(asking);
      },
    );
    cancels.add(cancel);
  }

  #finish(asking: Asking, answer: QueryAnswer): void {
    const { call, plan, reply, found } = asking;
    if (found?.index !== undefined && found.version !== undefined) {
      const range = { ...answer.range, space: call.local.space ?? MAIN_SPACE, index: found.index };
      const { lockedKeys, locksReads } = call.local;
      const locks = nodesOfSpace(this.#options.ring, range.space).map((node) =>
        rangeLockOf(range, node),
      );
      // The range is known only now, and it may have changed before the lock was granted.
      if (locksReads && lockedKeys !== undefined && !locks.every((name) => lockedKeys.has(name))) {
        this.#options.withLocks(call, locks, () =>
          this.ask(call, asking.request, reply, asking.line),
        );
        return;
      }
      call.session = recordRange(call.session, range, found.version);
      (call.queries ??= new Set()).add(JSON.stringify(asking.request));
    }
    this.#trace(asking, answer);
    reply(replyOfQuery(plan, answer));
  }

  #trace(
    { call, request, plan, line, beganUs, rowReads }: Asking,
    { rows, count, cursor, range }: QueryAnswer,
  ): void {
    const keys = rows.map(({ key }) => key);
    const facts = {
      count,
      keys,
      rowReads,
      durationUs: this.#options.ports.clock.nowUs() - beganUs,
      line,
    };
    if (request.type === 'list') {
      const { prefix, after, limit } = request;
      call.traceBudget?.listed({ prefix, after, limit, ...facts });
      return;
    }
    const { index, prefix, where, order, limit } = plan.query;
    call.traceBudget?.queried({
      ...(index === undefined ? { prefix } : { index, indexed: keyIndexOf(range.index) }),
      ...{ where, order, limit, cursor: plan.query.cursor, ...facts },
      ...(cursor !== undefined && { hasMore: true, next: cursor }),
      ...(request.type === 'count' && { isCount: true }),
    });
  }
}

export const optionsOfList = ({
  prefix,
  after,
  limit,
}: Extract<QueryRequest, { type: 'list' }>): string =>
  JSON.stringify({ prefix, limit, where: after === undefined ? {} : { $key: { gt: after } } });
