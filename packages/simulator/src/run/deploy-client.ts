/**
 * The client of a DAG that is deployed again while its runs wait. It repeats each request that gets no
 * answer.
 */
import { type InvocationId, must, type Result, succeed, valueOf } from '@stormglass/core';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { Services } from '../machines/sim-services.ts';
import { dagOf } from '../schedule/definitions.ts';
import {
  DEPLOY_FUNCTIONS,
  deployedDagOf,
  type DeployedRun,
  deployKeyOf,
  type DeployStep,
} from '../schedule/deploy-step.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import { type RunRequest, sendRequest, sendRetry, startedBy } from './run-requests.ts';
import { REST_POLL_MS, type Send, type ServiceLine } from './service-line.ts';

const RENAMED = { take: 'begin', review: 'approve' };
/** Nothing else would end the hold. */
const RELEASES_MAX = 100;

export class DeployClient {
  readonly #line: ServiceLine;
  readonly #client: number;
  readonly #step: DeployStep;
  /** The names of the runs that were accepted, by their ids. */
  readonly #names = new Map<InvocationId, string>();
  #failures = 0;

  constructor(line: ServiceLine, client: number, step: DeployStep) {
    this.#line = line;
    this.#client = client;
    this.#step = step;
  }

  async play(): Promise<void> {
    const { name, level: consistency, runs } = this.#step;
    const trigger = {
      name,
      function: DEPLOY_FUNCTIONS.alert,
      failure: { dag: name },
      arguments: { name },
      consistency,
    };
    if ((await this.#send('alert', name, ({ triggers }) => triggers.put(trigger)))?.ok !== true)
      return;
    const ids = await Promise.all(
      runs.map(async (run, index) =>
        run.startsAfterMs === undefined ? this.#accept(run, index) : undefined,
      ),
    );
    await Promise.all([
      this.#deploy(),
      this.#hold(),
      ...runs.map(async (run, index) => {
        const id =
          run.startsAfterMs === undefined
            ? ids[index]
            : await this.#line.wait(run.startsAfterMs).then(() => this.#accept(run, index));
        if (id !== undefined) await this.#follow(id, run, exitNameOf(name, index));
      }),
    ]);
  }

  /** Call at rest. The failures after a group's first are reported a minute later. */
  async untilNotified(): Promise<void> {
    const isNotified = async ({ cluster }: Services): Promise<boolean> => {
      const notified = await cluster.gateway.get(deployKeyOf(this.#step.name, 'told'));
      return Number((notified && valueOf(notified)) ?? 0) >= this.#failures;
    };
    for (let round = 0; round < 3; round += 1) await this.#line.until(isNotified);
  }

  #send<Answer>(
    what: RequestedEntry['what'],
    name: string,
    send: Send<Answer>,
    detailsOf?: (answer: Answer) => Partial<RequestedEntry>,
  ): Promise<Result<Answer> | undefined> {
    return this.#line.requestAgain({ client: this.#client, what, name }, send, detailsOf);
  }

  #requestOf({ catalog }: Services, name: string, { workMs, fails }: DeployedRun): RunRequest {
    const dag = must(catalog.dags.named(this.#step.name), 'The scenario has the DAG');
    return {
      dag: dag.name,
      values: {
        [dag.nodes[0]?.id ?? '']: { call: `${name}/first`, name, workMs },
        ship: { call: `${name}/last`, name, workMs, fails },
      },
      consistency: this.#step.level,
    };
  }

  async #accept(run: DeployedRun, index: number): Promise<InvocationId | undefined> {
    const name = exitNameOf(this.#step.name, index);
    const identity = { key: name, digests: new Map() };
    const answer = await this.#send(
      'deployed run',
      name,
      (own) => sendRequest(own, this.#requestOf(own, name, run), { identity, isAsync: true }),
      startedBy,
    );
    const id = answer?.ok === true ? startedBy(answer.value).run : undefined;
    if (id === undefined) return undefined;
    this.#names.set(id, name);
    this.#failures += Number(run.fails);
    return id;
  }

  async #follow(id: InvocationId, run: DeployedRun, name: string): Promise<void> {
    await this.#line.wait(run.resumesAfterMs);
    const resume = { value: '"yes"', by: 'link' } as const;
    const identity = { key: `resume ${name}`, digests: new Map() };
    // A run that began after the deploy has only the new path.
    await this.#send(
      'link',
      name,
      async ({ invocations: { waits } }) => {
        const first = await waits.resume(id, 'review', resume, identity);
        const isNewer =
          first?.ok === false &&
          first.failure.type === 'unknown-node' &&
          run.startsAfterMs !== undefined;
        const last = isNewer ? await waits.resume(id, 'approve', resume, identity) : first;
        if (last === undefined) return succeed('already-resumed' as const);
        if (last.ok) return succeed('ok' as const);
        const { type } = last.failure;
        return type === 'already-resumed' || type === 'unknown-node' ? succeed(type) : last;
      },
      (outcome) => ({ outcome }),
    );
    if (!run.fails) return;
    let hasFailed = false;
    await this.#line.until(async ({ runs }) => {
      const { status = 'forgotten' } = (await runs.find(id)) ?? {};
      hasFailed = status === 'failed';
      return status !== 'running' && status !== 'suspended';
    });
    if (!hasFailed) return;
    await this.#send(
      'deployed retry',
      name,
      (own) => this.#retry(own, id),
      (retry) => ({ isAccepted: retry !== undefined }),
    );
  }

  /** A run that no move has taken has failed with the first version, whose nodes may have other ids. */
  async #retry(own: Services, id: InvocationId) {
    const dag = this.#step.name;
    const send = async (renamed: typeof RENAMED | undefined) =>
      sendRetry(own, {
        dag,
        values: { ship: { fails: false } },
        rerun: { invocation: id, renamed },
      });
    const [ran] = (await own.runs.dagsOf(id)) ?? [];
    const firstNow = (): string | undefined => own.catalog.dags.named(dag)?.nodes[0]?.id;
    const before = firstNow();
    const answer = await send(ran?.nodes[0]?.id === before ? undefined : RENAMED);
    // The deploy has come between the look and the request.
    return answer.ok || firstNow() === before ? answer : send(RENAMED);
  }

  async #deploy(): Promise<void> {
    const step = this.#step;
    await this.#line.wait(step.deploysAfterMs);
    const saved = await this.#send('deploy', step.name, ({ catalog }) =>
      catalog.putDag(dagOf(deployedDagOf(step, 2))),
    );
    if (saved?.ok !== true) return;
    const renamed = step.isRenamed ? RENAMED : {};
    const moves = Array.from(this.#names, ([id, name]) =>
      this.#send(
        'move',
        name,
        (own) => own.moves.move([id], { renamed }).then(succeed),
        ({ moved }) => ({ isAccepted: moved.length > 0 }),
      ),
    );
    await Promise.all(moves);
  }

  async #hold(): Promise<void> {
    const { name, hold } = this.#step;
    if (hold === undefined) return;
    const scope = { kind: 'dag', name } as const;
    await this.#line.wait(hold.afterMs);
    await this.#send('hold', name, ({ holds }) => holds.put(scope));
    for (const [id, own] of [...this.#names]) await this.#line.lookUp(own, id, false);
    await this.#line.wait(hold.forMs);
    for (let tries = 0; tries < RELEASES_MAX; tries += 1) {
      if ((await this.#send('unhold', name, ({ holds }) => holds.remove(scope)))?.ok === true)
        return;
      await this.#line.wait(REST_POLL_MS);
    }
  }
}
