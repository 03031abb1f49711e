/**
 * Loads the rows of one group and settles them. An action on many repeats the request for one, so that
 * whatever interrupts it leaves each run either settled or on the list.
 */
import {
  type Client,
  dismissInvocation,
  getEffects,
  getInvocation,
  getWaits,
  listRunsOfGroup,
  resumeInvocation,
  startDag,
  startFunction,
} from '@stormglass/client';
import type { InvocationStatus, Problem, RunGroup } from '@stormglass/contract';
import { oneAtATime } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';
import { retryKeyOf } from '../../base/backend/retry-key.ts';
import { type Action, isOpen, type Outcome, type Row, whyLeftOut, withPage } from './to-do-rows.ts';

export const FIRST_RUNS = 50;
const PAGE_MAX = 200;
/** Leaves some of the browser's six connections to the rest of the page. */
const REQUESTS_AT_ONCE = 3;

interface WorklistState {
  readonly rows: readonly Row[];
  /** The group's runs beyond the rows. */
  readonly unloaded: number;
  readonly isLoaded: boolean;
  readonly problem?: Problem | undefined;
}

async function forEach<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  const left = items.values();
  const take = async (): Promise<void> => {
    for (const item of left) await work(item);
  };
  await Promise.all(Array.from({ length: REQUESTS_AT_ONCE }, take));
}

const refused = ({ detail }: Problem): Outcome => ({ type: 'refused', text: detail });

const SUPERSEDED: Outcome = { type: 'late', text: 'Done by another delivery' };

async function retry(client: Client, { invocation }: InvocationStatus): Promise<Outcome> {
  const now = await getInvocation(client, invocation);
  if (!now.ok) return refused(now.problem);
  const { dag, function: name = '', consistency, retriedBy, dismissed } = now.value;
  if (retriedBy !== undefined) return { type: 'late', text: 'Already retried' };
  if (dismissed === true) return { type: 'late', text: 'Already dismissed' };
  if (now.value.supersededBy !== undefined) return SUPERSEDED;
  const options = { idempotencyKey: retryKeyOf(invocation) };
  const unlessSuperseded = now.value.mayBeSuperseded;
  const body = { rerun: { invocation, unlessSuperseded }, consistency, keepResults: true };
  const started = await (dag === undefined
    ? startFunction(client, name, { rerun: body.rerun }, options)
    : startDag(client, dag, body, options));
  if (started.ok) return { type: 'retried', retry: started.value.invocation, status: 'running' };
  const after = unlessSuperseded === true ? await getInvocation(client, invocation) : undefined;
  return after?.ok === true && after.value.supersededBy !== undefined
    ? SUPERSEDED
    : refused(started.problem);
}

async function send(
  client: Client,
  group: string,
  row: Row,
  action: Action,
): Promise<Outcome | undefined> {
  const { run, wait, answers } = row;
  if (action.type === 'retry') return retry(client, run);
  if (action.type === 'answer') {
    const { label } = action;
    const value = answers?.find((answer) => answer.label === label)?.value;
    const resumed = await resumeInvocation(client, run.invocation, wait?.node ?? '', value);
    if (resumed.ok) return { type: 'answered', label, status: 'running' };
    const isLate = resumed.problem.type === 'already-resumed';
    return isLate ? { type: 'late', text: `Too late for ${label}` } : refused(resumed.problem);
  }
  const changed = await dismissInvocation(client, run.invocation, action.type === 'dismiss', {
    group,
  });
  if (!changed.ok) return refused(changed.problem);
  if (changed.value.retriedBy !== undefined) return { type: 'late', text: 'Already retried' };
  return action.type === 'dismiss' ? { type: 'dismissed' } : undefined;
}

export class Worklist {
  readonly state = createStore<WorklistState>(() => ({ rows: [], unloaded: 0, isLoaded: false }));
  readonly #client: Client;
  readonly #group: RunGroup;
  readonly #loadInTurn = oneAtATime();
  readonly #inspectInTurn = oneAtATime();
  readonly #needsPerson: boolean | undefined;
  #limit = FIRST_RUNS;

  constructor(client: Client, group: RunGroup, needsPerson?: boolean) {
    this.#needsPerson = needsPerson;
    this.#client = client;
    this.#group = group;
  }

  /** Loads the oldest runs, and `more` beyond those so far. The first rows and those are chosen. */
  load(more = 0): Promise<void> {
    return this.#loadInTurn(async () => {
      this.#limit += more;
      const invocations: InvocationStatus[] = [];
      let cursor: string | undefined;
      let unloaded = 0;
      do {
        const limit = Math.min(PAGE_MAX, this.#limit - invocations.length);
        const page = await listRunsOfGroup(this.#client, this.#group.id, {
          limit,
          cursor,
          needsPerson: this.#needsPerson,
          ...(this.#group.concern !== undefined && { with: 'concerns' }),
        });
        if (!page.ok) return this.state.setState({ problem: page.problem });
        invocations.push(...page.value.invocations);
        ({ cursor } = page.value);
        unloaded = cursor === undefined ? 0 : (page.value.total?.runs ?? 0) - limit;
      } while (cursor !== undefined && invocations.length < this.#limit);
      this.state.setState(({ rows, isLoaded }) => ({
        rows: withPage(rows, this.#group, { invocations, cursor }, !isLoaded || more > 0),
        ...{ unloaded, isLoaded: true, problem: undefined },
      }));
    });
  }

  choose(rows: readonly Row[], isChosen: boolean): void {
    this.#change(rows, { isChosen });
  }

  /** Loads the effects or answers that the rows lack. With `isAfresh` also those that may be whole by now. */
  inspect(rows: readonly Row[], isAfresh = false): Promise<void> {
    const isLacking = ({ effects, answers, problem }: Row): boolean =>
      isAfresh
        ? (effects ?? answers) === undefined || effects?.unknown.requests !== undefined
        : (effects ?? answers ?? problem) === undefined;
    return this.#inspectInTurn(() =>
      forEach(this.current(rows).filter(isOpen).filter(isLacking), (row) => this.#inspect(row)),
    );
  }

  /** The rows as they are now. */
  current(rows: readonly Row[]): readonly Row[] {
    const keys = new Set(rows.map(({ key }) => key));
    return this.state.getState().rows.filter(({ key }) => keys.has(key));
  }

  /** Takes those of the rows that are still open, and that the action does not leave out. */
  async perform(action: Action, chosen: readonly Row[]): Promise<void> {
    const isUndo = action.type === 'undo';
    if (action.type === 'retry' || action.type === 'answer') await this.inspect(chosen);
    const rows = this.current(chosen).filter((row) =>
      isUndo
        ? row.outcome?.type === 'dismissed'
        : isOpen(row) && whyLeftOut(row, action) === undefined,
    );
    this.#change(rows, { outcome: { type: 'sending' } });
    await forEach(rows, async (row) => {
      const outcome = await send(this.#client, this.#group.id, row, action);
      this.#change([row], { outcome, ...(outcome === undefined && { isGone: false }) });
    });
  }

  /** Asks what has become of the retries and answered runs that are running, or else also waiting. */
  follow(includesWaiting = true): Promise<void> {
    return forEach(this.state.getState().rows, async (row) => {
      const { outcome } = row;
      if (outcome?.type !== 'retried' && outcome?.type !== 'answered') return;
      const isWaiting = includesWaiting && outcome.status === 'suspended';
      if (outcome.status !== 'running' && !isWaiting) return;
      const followed = outcome.type === 'retried' ? outcome.retry : row.run.invocation;
      const now = await getInvocation(this.#client, followed);
      if (now.ok) this.#change([row], { outcome: { ...outcome, status: now.value.status } });
    });
  }

  async #inspect(row: Row): Promise<void> {
    const { run, wait } = row;
    if (wait === undefined) {
      const found = await getEffects(this.#client, run.invocation);
      const problem = found.ok ? undefined : found.problem.detail;
      return this.#change([row], { problem, ...(found.ok && { effects: found.value }) });
    }
    const found = await getWaits(this.#client, run.invocation);
    // A run shows no waits while the answer to another of them is at work.
    const open = found.ok ? found.value.open.find(({ node }) => node === wait.node) : undefined;
    const why = found.ok ? 'The run does not wait here at the moment.' : found.problem.detail;
    this.#change(
      [row],
      open ? { answers: open.answers, wait: open, problem: undefined } : { problem: why },
    );
  }

  #change(changed: readonly Row[], change: Partial<Row>): void {
    const keys = new Set(changed.map(({ key }) => key));
    this.state.setState(({ rows }) => ({
      rows: rows.map((row) => (keys.has(row.key) ? { ...row, ...change } : row)),
    }));
  }
}
