/**
 * The clients of orders. Each makes its run fail, and then retries it through several machines at once.
 */
import {
  type BoundRequest,
  givenOfRerun,
  hasRunFailed,
  type RetryAnswer,
  type RunRecord,
} from '@stormglass/control';
import { type InvocationId, must, type Result, succeed } from '@stormglass/core';
import type { GivenOutcomes } from '@stormglass/runtime';
import type { OrderEntry } from '../history/controller-entries.ts';
import type { ServiceHost, Services } from '../machines/sim-services.ts';
import { ORDER_WAIT, type OrderStep } from '../schedule/order-step.ts';
import { runOf, type ServiceLine, type ServiceLineOptions, TRIES_MAX } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

const RUNS_MAX = 1_000;
const PARTS = ['take', 'reserve', 'ship'];
/** The simulated history has no events, so the client knows the checkpoint of a run that was suspended. */
const CHECKPOINT: GivenOutcomes = new Map([
  ['take', { status: 'returned' }],
  ['reserve', { status: 'returned' }],
]);

function requestOf({ catalog }: Services, step: OrderStep, fails: boolean): BoundRequest {
  const { name, workMs, level } = step;
  const argumentsOf = (part: string) =>
    valuesOf({ name, part, workMs, fails: fails && part === 'ship' });
  return {
    target: { kind: 'dag', dag: must(catalog.dags.named(name), 'The scenario has the DAG') },
    arguments: new Map(PARTS.map((part) => [part, argumentsOf(part)])),
    consistency: level,
    trace: false,
  };
}

/** Binds a retry as the route does. `undefined` if the run is not known. */
async function bindRetry(own: Services, step: OrderStep, first: InvocationId, fails: boolean) {
  const newest = (await own.runs.findPast(first))?.newest ?? first;
  const past = await own.runs.findPast(newest);
  if (past === null) return undefined;
  if (newest !== first && !hasRunFailed(past)) return succeed({ newest });
  const request = requestOf(own, step, fails);
  const dag = { nodes: [], edges: [] };
  const given = givenOfRerun(
    { invocation: newest },
    { ...past, given: CHECKPOINT },
    dag,
    new Map(),
  );
  if (!given.ok) return given;
  const related = { retryOf: newest, firstRun: first };
  return succeed({ newest, bound: { ...request, given: given.value, firstRun: first, related } });
}

const idOf = (answer: RetryAnswer): InvocationId | undefined =>
  answer.status === 'joined' ? answer.run.id : runOf(answer).run;

export class OrderClients {
  readonly #line: ServiceLine;
  readonly #options: ServiceLineOptions;
  readonly #lostHosts = new Set<ServiceHost>();
  /** By the name of the step: what its client has been told. */
  readonly #told = new Map<string, { first?: InvocationId; host?: ServiceHost }>();
  #turn = 0;

  constructor(line: ServiceLine, options: ServiceLineOptions) {
    this.#line = line;
    this.#options = options;
  }

  async do(client: number, step: OrderStep): Promise<void> {
    if (step.manner === 'synchronous') return this.#call(step);
    const { name, manner, cancelsAfterMs } = step;
    const identity = { key: name, digests: new Map() };
    const started = await this.#untilAnswered(() =>
      this.#line.request({ client, what: 'order', name }, (own) =>
        own.invocations.submit(succeed(requestOf(own, step, true)), identity, true),
      ),
    );
    const first = started?.ok === true ? runOf(started.value).run : undefined;
    if (first === undefined) return;
    this.#told.set(name, { first });
    const isRetried = manner === 'retried';
    if (isRetried && !(await this.#newestIs(first, ({ status }) => status === 'suspended'))) return;
    if (cancelsAfterMs === undefined) await this.#resume(client, name, first);
    else {
      await this.#line.wait(cancelsAfterMs);
      await this.#untilAnswered(() =>
        this.#line.request({ client, what: 'cancel', name }, ({ runs }) =>
          runs.cancel(first).then(succeed),
        ),
      );
    }
    for (let round = 0; round <= (isRetried ? step.failingRetries : 0); round += 1) {
      if (!(await this.#newestIs(first, hasRunFailed))) return;
      const retry = () => this.#retry(step, first, round < step.failingRetries);
      const answers = await Promise.all([retry(), retry()]);
      if (answers.some((one) => one?.ok === true))
        await this.#resume(client, name, first, round + 1);
    }
    await this.#retry(step, first, false);
  }

  /** Call when all runs have ended. */
  async recordRest(): Promise<void> {
    const { queue, scenario, record } = this.#options;
    const steps = scenario.clients.flat().filter((step) => step.do === 'order');
    if (steps.length === 0) return;
    const page = await this.#line.read(({ runs }) => runs.list({ targets: [] }, RUNS_MAX));
    const all = must(page, 'The cluster answers at rest').runs;
    for (const { name } of steps) {
      const { first, host } = this.#told.get(name) ?? {};
      const runs: OrderEntry['runs'] = all
        .filter(({ program }) => program.name === name)
        .map(({ id, status, related, retriedBy }) => ({
          ...{ id, status, retriedBy, retryOf: related?.retryOf },
          handler: all.find((one) => one.id === related?.handledBy)?.status,
        }));
      const isHostLost = host !== undefined && this.#lostHosts.has(host);
      record({ kind: 'order', atUs: queue.nowUs, name, first, isHostLost, runs });
    }
  }

  async #call(step: OrderStep): Promise<void> {
    const host = this.#nextHost();
    if (host === undefined) return;
    void host.lost.then(() => this.#lostHosts.add(host));
    const answer = await this.#line.ask(host, (own) =>
      own.invocations.submit(succeed(requestOf(own, step, true)), undefined, false),
    );
    const ended = answer?.ok === true && 'answer' in answer.value ? answer.value.answer : undefined;
    if (ended?.failure?.type === 'function-failed')
      this.#told.set(step.name, { first: ended.invocation, host });
  }

  #retry(step: OrderStep, first: InvocationId, fails: boolean) {
    const { queue, record } = this.#options;
    return this.#untilAnswered(async () => {
      const sinceUs = queue.nowUs;
      const bound = await this.#line.read((own) => bindRetry(own, step, first, fails));
      const host = this.#nextHost();
      if (bound === undefined || host === undefined) return undefined;
      const answer = bound.ok
        ? await this.#line.ask(host, ({ retries }) =>
            retries.retry({ ...bound.value, isAsync: true }),
          )
        : bound;
      const outcome = answer?.ok === true ? 'ok' : (answer?.failure.type ?? 'unanswered');
      const run = answer?.ok === true ? idOf(answer.value) : undefined;
      record({
        kind: 'requested',
        atUs: queue.nowUs,
        sinceUs,
        what: 'retry',
        name: step.name,
        outcome,
        run,
      });
      return answer;
    });
  }

  /** It names the first run, as that one's link does. @param version counts the retries */
  #resume(client: number, name: string, first: InvocationId, version = 0): Promise<unknown> {
    const identity = { key: `resume ${version}`, digests: new Map() };
    return this.#untilAnswered(() =>
      this.#line.request(
        { client, what: 'resume', name, version },
        async ({ invocations, runs }) => {
          const resumed = await invocations.waits.resume(
            first,
            ORDER_WAIT,
            { value: '1', by: 'link' },
            identity,
          );
          if (resumed !== undefined) return resumed;
          const { runs: open } = await runs.list(
            { targets: [], status: ['running', 'suspended'] },
            RUNS_MAX,
          );
          return succeed(open.some(({ program }) => program.name === name) ? 'missed' : 'ended');
        },
        (value) => (value === 'missed' ? { outcome: 'invocation-not-found' } : {}),
      ),
    );
  }

  async #newestIs(first: InvocationId, holds: (run: RunRecord) => boolean): Promise<boolean> {
    let isSo = false;
    await this.#line.until(async ({ runs }) => {
      const run = await runs.find((await runs.findPast(first))?.newest ?? first);
      isSo = run !== undefined && holds(run);
      return isSo || (run?.status !== 'running' && run?.status !== 'suspended');
    });
    return isSo;
  }

  async #untilAnswered<T>(
    send: () => Promise<Result<T> | undefined>,
  ): Promise<Result<T> | undefined> {
    for (let tries = 1; tries < TRIES_MAX; tries += 1) {
      const answer = await send();
      if (answer !== undefined && (answer.ok || answer.failure.type !== 'unavailable'))
        return answer;
      await this.#line.wait(tries * 100);
    }
    return send();
  }

  #nextHost(): ServiceHost | undefined {
    const { serving } = this.#options.hosts;
    this.#turn += 1;
    return serving[this.#turn % serving.length];
  }
}
