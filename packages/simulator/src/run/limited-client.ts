/**
 * The client of a DAG with limits. It sends its requests one after another, so their order is known.
 * With each it notes which of its runs the controller holds.
 */
import { type BoundRequest, isoTimeOf, type NamedBody } from '@stormglass/control';
import { changeCauses, type InvocationId, must, succeed } from '@stormglass/core';
import type { ArgumentMap } from '@stormglass/runtime';
import type { HeldRunsEntry } from '../history/controller-entries.ts';
import { type Services, waitingIn } from '../machines/sim-services.ts';
import { dagOf } from '../schedule/definitions.ts';
import {
  countOf,
  isOfTrigger,
  LIMITED_NODES,
  LIMITED_STARTER,
  LIMITED_WAIT,
  limitedDagOf,
  type LimitedRun,
  type LimitedStep,
  tightened,
  turnMarkKeyOf,
  turnNameOf,
} from '../schedule/limited-step.ts';
import { homeOf } from '../workload/home-keys.ts';
import { runOf, type Send, type ServiceLine, type ServiceLineOptions } from './service-line.ts';
import { valuesOf } from './service-requests.ts';
import { resume } from './waiting-client.ts';

/** The pauses between the looks after the last request. */
const LOOKS_MS = [30, 100, 100, 200, 300, 500];
const RUNS_MAX = 1_000;

function portsOf(step: LimitedStep, index: number, run: LimitedRun) {
  const { key, workMs, fails = false } = run;
  const trail = turnMarkKeyOf(`${step.name}/trail of ${countOf(run)}`);
  return {
    name: turnNameOf(step.name, index),
    workMs,
    trail,
    fails,
    ...(key !== undefined && { key }),
  };
}

/** The runs change workers, so each may find the trail of the one before the last in its cache. */
function argumentsOf(step: LimitedStep, index: number, run: LimitedRun): ArgumentMap {
  const refs = Object.entries({
    home: { ref: homeOf(`w${1 + (index % 2)}`) },
    ...(typeof run.key === 'object' && run.key !== null && { key: run.key }),
  });
  const ports = new Map<string, { value: string } | { ref: string }>([
    ...valuesOf(portsOf(step, index, run)),
    ...refs,
  ]);
  return new Map(LIMITED_NODES.map((node) => [node, ports]));
}

function requestOf({ catalog }: Services, step: LimitedStep, index: number, run: LimitedRun) {
  const common = { consistency: step.level, trace: false };
  if (run.manner !== 'started')
    return succeed<BoundRequest>({
      ...common,
      target: { kind: 'dag', dag: must(catalog.dags.named(step.name), 'The scenario has the DAG') },
      arguments: argumentsOf(step, index, run),
      ...(run.manner === 'dry' && { isDryRun: true }),
    });
  const values = valuesOf({ dag: step.name, values: portsOf(step, index, run) });
  return succeed<BoundRequest>({
    ...common,
    target: { kind: 'function', name: LIMITED_STARTER },
    arguments: new Map([[LIMITED_STARTER, values]]),
  });
}

function triggerOf(step: LimitedStep, index: number, run: LimitedRun, nowMs: number): NamedBody {
  const prefix = turnMarkKeyOf(turnNameOf(step.name, index, 'change'));
  return {
    name: `${step.name}-${index}`,
    dag: step.name,
    ...(run.manner === 'scheduled'
      ? { schedule: { at: isoTimeOf(nowMs) } }
      : { key: { prefix, ...(run.manner === 'told' && { on: [...changeCauses] }) } }),
    arguments: Object.fromEntries(LIMITED_NODES.map((node) => [node, portsOf(step, index, run)])),
    consistency: step.level,
    enabled: true,
  };
}

export class LimitedClient {
  readonly #line: ServiceLine;
  readonly #options: ServiceLineOptions;
  readonly #client: number;
  readonly #step: LimitedStep;
  /** The names of the accepted runs → their ids. */
  readonly #ids = new Map<string, InvocationId>();
  readonly #controllers: Services[] = [];

  constructor(line: ServiceLine, options: ServiceLineOptions, client: number, step: LimitedStep) {
    this.#line = line;
    this.#options = options;
    this.#client = client;
    this.#step = step;
  }

  async play(): Promise<void> {
    const answers: Promise<void>[] = [];
    for (const [index, run] of this.#step.runs.entries()) {
      await this.#line.wait(run.afterMs);
      const { promise: sent, resolve: onSent } = Promise.withResolvers<void>();
      const answer = isOfTrigger(run) ? this.#trigger(index, run) : this.#send(index, run, onSent);
      answers.push(answer);
      await (run.manner === 'beside' ? Promise.race([sent, answer]) : answer);
    }
    await this.#finish();
    for (const pauseMs of LOOKS_MS) {
      await this.#line.read(async (own) => this.#look(own));
      await this.#line.wait(pauseMs);
    }
    await Promise.all(answers);
  }

  /** Resolves when the run of a schedule or a key trigger has been accepted. */
  async #trigger(index: number, run: LimitedRun): Promise<void> {
    const [line, client] = [this.#line, this.#client];
    const name = turnNameOf(this.#step.name, index);
    const body = triggerOf(this.#step, index, run, await line.nowMs());
    const key = body.key?.prefix;
    const put: Send<unknown> = ({ triggers }) => triggers.put(body);
    if (key !== undefined && !(await line.request({ client, what: 'watch', name }, put))?.ok)
      return;
    const fire: Send<unknown> =
      key === undefined ? put : ({ cluster }) => cluster.gateway.write({ key, value: '1' });
    const answer = await line.request(
      { client, what: 'limited', name },
      this.#afterLook(name, fire),
    );
    if (answer?.ok !== true) return;
    await line.until(async ({ runs, cluster }) => {
      const listed = await runs.list({ targets: [] }, RUNS_MAX);
      const { id } = listed.runs.find(({ trigger }) => trigger === body.name) ?? {};
      // A small history may have forgotten it.
      if (id === undefined)
        return (await cluster.gateway.get(turnMarkKeyOf(`${name}/first`))) !== undefined;
      line.accepted.set(id, name);
      this.#ids.set(name, id);
      return true;
    });
  }

  async #send(index: number, run: LimitedRun, onSent: () => void): Promise<void> {
    const [line, client] = [this.#line, this.#client];
    const { manner } = run;
    const name = turnNameOf(this.#step.name, index);
    const identity = manner === 'keyed' ? { key: name, digests: new Map() } : undefined;
    const submit = (isAsync: boolean) =>
      line.request(
        { client, what: 'limited', name },
        this.#afterLook(name, (own) => {
          onSent();
          return own.invocations.submit(requestOf(own, this.#step, index, run), identity, isAsync);
        }),
        (made) => ({
          ...runOf(made),
          ...('answer' in made && { outcome: made.answer.failure?.type ?? 'ok' }),
        }),
      );
    let answer = await submit(manner === 'accepted' || manner === 'cancelled');
    // The look before the repeat has to show the run, which may be using the limit's place.
    if (answer?.ok === true && answer.value.status === 'accepted')
      this.#ids.set(name, answer.value.invocation);
    if (identity !== undefined && answer?.ok === true) await submit(false);
    if (identity !== undefined && answer?.ok === false) answer = await submit(true);
    if (answer?.ok !== true) return;
    const made = answer.value;
    const started =
      manner === 'started' && 'answer' in made
        ? made.answer.results.get(LIMITED_STARTER)
        : undefined;
    const id =
      made.status === 'accepted' ? made.invocation : started && String(JSON.parse(started));
    if (id === undefined) return;
    if (started !== undefined) await line.until(async ({ runs }) => !!(await runs.find(id)));
    line.accepted.set(id, name);
    this.#ids.set(name, id);
    if (manner === 'cancelled')
      await line.request({ client, what: 'cancel', name }, ({ runs }) =>
        runs.cancel(id).then(succeed),
      );
  }

  async #finish(): Promise<void> {
    const [line, client, step] = [this.#line, this.#client, this.#step];
    const { name } = step;
    if (step.finally === 'cancels all')
      await line.request(
        { client, what: 'cancel', name },
        this.#afterLook(name, ({ runs }) =>
          runs.cancelTogether([...this.#ids.values()]).then(succeed),
        ),
      );
    if (step.finally === 'lifts the limits')
      await line.request(
        { client, what: 'lift limits', name },
        this.#afterLook(name, ({ catalog }) =>
          catalog.putDag(dagOf({ ...limitedDagOf(step), limits: undefined })),
        ),
      );
    if (step.finally === 'tightens the limits')
      await line.request({ client, what: 'tighten limits', name }, ({ catalog }) =>
        catalog.putDag(dagOf({ ...limitedDagOf(step), limits: step.limits.map(tightened) })),
      );
    if (step.finally !== 'resumes all') return;
    for (const [turn, run] of this.#ids) {
      await resume(line, { client, name: turn, run, node: LIMITED_WAIT, version: 1 });
      await line.lookUp(turn, run, false);
    }
  }

  /** Nothing happens between the look and the request. */
  #afterLook<Answer>(before: string, send: Send<Answer>): Send<Answer> {
    return (own) => {
      this.#look(own, before);
      return send(own);
    };
  }

  #look(own: Services, before?: string): void {
    const { queue, record } = this.#options;
    const { table, limits, dispatch } = own.invocations.accepted;
    const runs = [...this.#ids].flatMap(([name, id]): HeldRunsEntry['runs'] => {
      const run = table.get(id);
      if (run === undefined || run.state.status === 'ended') return [];
      const isResumed = (run.saved.waiting?.segment ?? 1) > 1;
      const { machine, retry } = 'segment' in run.state ? run.state.segment : {};
      const isUnsent = (machine ?? retry) === undefined;
      return [{ name, isResumed, isUnsent, heldBy: own.invocations.find(id)?.heldBy }];
    });
    const limited = own.catalog.allLimited().filter(({ kind }) => kind === 'dag');
    const isCounting = limited.some((one) => limits.whenCounted(one) !== undefined);
    const { name } = this.#step;
    if (this.#controllers.at(-1) !== own) this.#controllers.push(own);
    const controller = this.#controllers.length;
    const counts = { controller, waiting: waitingIn(own), gauge: dispatch.load.waiting };
    record({ kind: 'held-runs', atUs: queue.nowUs, name, before, runs, isCounting, ...counts });
  }
}
