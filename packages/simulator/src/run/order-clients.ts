/**
 * The clients of orders. Each makes its run fail, and then retries it through several machines concurrently.
 */
import { hasRunFailed, type RunRecord } from '@stormglass/control';
import { type InvocationId, must, type Result, succeed } from '@stormglass/core';
import type { OrderEntry } from '../history/controller-entries.ts';
import type { ServiceHost } from '../machines/sim-services.ts';
import { ORDER_WAIT, type OrderStep } from '../schedule/order-step.ts';
import { type RunRequest, sendRequest, sendRetry, startedBy } from './run-requests.ts';
import { type ServiceLine, type ServiceLineOptions, TRIES_MAX } from './service-line.ts';

const RUNS_MAX = 1_000;
const PARTS = ['take', 'reserve', 'ship'];

const requestOf = ({ name, workMs, level }: OrderStep): RunRequest => ({
  dag: name,
  consistency: level,
  values: Object.fromEntries(
    PARTS.map((part) => [part, { name, part, workMs, fails: part === 'ship' }]),
  ),
});

const isSuspended = ({ status }: RunRecord): boolean => status === 'suspended';

export class OrderClients {
  readonly #line: ServiceLine;
  readonly #options: ServiceLineOptions;
  readonly #lostHosts = new Set<ServiceHost>();
  /** By the name of the step: what its client has received. */
  readonly #received = new Map<string, { first?: InvocationId; host?: ServiceHost }>();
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
        sendRequest(own, requestOf(step), { identity, isAsync: true }),
      ),
    );
    const first = started?.ok === true ? startedBy(started.value).run : undefined;
    if (first === undefined) return;
    this.#received.set(name, { first });
    const isRetried = manner === 'retried';
    if (isRetried && !(await this.#newestIf(first, isSuspended))) return;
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
      const failed = await this.#newestIf(first, hasRunFailed);
      if (failed === undefined) return;
      const retry = () => this.#retry(step, first, round < step.failingRetries);
      const answers = await Promise.all([retry(), retry()]);
      if (!answers.some((answer) => answer?.ok === true && answer.value !== undefined)) continue;
      // A retry keeps the value that its wait has received. A cancellation leaves the wait open, but one that
      // storage refused lets it time out.
      if (failed.status === 'cancelled' || (await this.#newestIf(first, isSuspended)))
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
      const { first, host } = this.#received.get(name) ?? {};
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
    const answer = await this.#line.ask(host, (own) => sendRequest(own, requestOf(step), {}));
    const ended = answer?.ok === true && 'answer' in answer.value ? answer.value.answer : undefined;
    if (ended?.failure?.type === 'function-failed')
      this.#received.set(step.name, { first: ended.invocation, host });
  }

  #retry(step: OrderStep, first: InvocationId, fails: boolean) {
    const { queue, record } = this.#options;
    return this.#untilAnswered(async () => {
      const sinceUs = queue.nowUs;
      const host = this.#nextHost();
      if (host === undefined) return undefined;
      const request = { dag: step.name, values: { ship: { fails } }, rerun: { invocation: first } };
      const answer = await this.#line.ask(host, (own) => sendRetry(own, request));
      const outcome = answer?.ok === true ? 'ok' : (answer?.failure.type ?? 'unanswered');
      const run = answer?.ok === true ? answer.value : undefined;
      if (outcome === 'ok' && run === undefined) return answer;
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

  /** Waits for the newest run to meet the condition. `undefined` if it has ended without meeting it. */
  async #newestIf(
    first: InvocationId,
    holds: (run: RunRecord) => boolean,
  ): Promise<RunRecord | undefined> {
    let found: RunRecord | undefined;
    await this.#line.until(async ({ runs }) => {
      const run = await runs.find((await runs.findPast(first))?.newest ?? first);
      found = run !== undefined && holds(run) ? run : undefined;
      return found !== undefined || (run?.status !== 'running' && run?.status !== 'suspended');
    });
    return found;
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
