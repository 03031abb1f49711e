/**
 * How clients reach the controller's services. Each request goes to the controller, as if forwarded.
 */
import { hasRunEnded, parseTime, type RunRecord, type Submission } from '@stormglass/control';
import {
  canonicalJson,
  fail,
  type InvocationId,
  must,
  type Result,
  succeed,
} from '@stormglass/core';
import { failureOfRefusal } from '@stormglass/runtime';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { HistoryEntry } from '../history/history.ts';
import { type ServiceHost, type Services, waitingIn } from '../machines/sim-services.ts';
import type { Scenario } from '../schedule/scenario.ts';
import type { EventQueue } from '../world/event-queue.ts';
import { MachineRequest } from './machine-request.ts';

const POLL_MS = 20;
export const REST_POLL_MS = 250;
export const TRIES_MAX = 5;
/** How long a client waits for a controller, and for its answer. */
const TIMEOUT_MS = 60_000;
/** At rest a run may still have its longest pause before it, then a timeout, and then its own time. */
const REST_MS_MAX = 45_000;
/** Over all tries, twice the time for which a machine refuses writes after its engine was full. */
const ROOM_PAUSE_MS = 500;
const RUNS_MAX = 1_000;

/** The machines of a cluster, or a single server. */
export interface ServiceHosts {
  /** Absent while no controller has started its services. */
  readonly controller: ServiceHost | undefined;
  /** Those that a load balancer takes for healthy. */
  readonly serving: readonly ServiceHost[];
  /** Those that let requests through. */
  readonly leased: readonly ServiceHost[];
  /** The keys with this prefix in the stores of all storage nodes. */
  readonly nodeKeys: (prefix: string) => Promise<readonly string[]>;
}

export interface ServiceLineOptions {
  readonly queue: EventQueue;
  readonly hosts: ServiceHosts;
  readonly scenario: Scenario;
  readonly record: (entry: HistoryEntry) => void;
  /** Called as soon as a request has been answered. It may crash the machine. */
  readonly onAnswer: (what: RequestedEntry['what']) => void;
}

export type Send<Answer> = (services: Services) => Promise<Result<Answer>>;
type Subject = Pick<RequestedEntry, 'what' | 'name' | 'version' | 'wait' | 'hasKey' | 'untilMs'> & {
  readonly client: number;
};

export const runOf = (submission: Submission): Pick<RequestedEntry, 'run' | 'isAccepted'> =>
  submission.status === 'accepted'
    ? { run: submission.invocation, isAccepted: true }
    : { run: submission.answer.invocation };

/** A problem's JSON with `type` first and the rest sorted, because a codec may reorder fields. */
function inOneOrder(text: string): string {
  const problem: { readonly type?: string } = JSON.parse(canonicalJson(JSON.parse(text)));
  return JSON.stringify({ type: problem.type, ...problem });
}

export class ServiceLine {
  /** The invocations that were answered with 202 → the names of their steps. */
  readonly accepted = new Map<InvocationId, string>();
  readonly #options: ServiceLineOptions;
  #isAtRest = false;

  constructor(options: ServiceLineOptions) {
    this.#options = options;
  }

  wait(durationMs: number): Promise<void> {
    return this.#options.queue.wait(durationMs);
  }

  /** The controller's time, in milliseconds since 1970. */
  async nowMs(): Promise<number> {
    const { services } = await this.#controller();
    return must(services, 'The controller has services').all.cluster.ports.nowMs();
  }

  /** From now on the history shows all runs again, since the checks need their ends. */
  liftHistoryBudget(): void {
    const { hosts, queue, record } = this.#options;
    if (hosts.controller?.services?.history.isFull === true)
      record({ kind: 'history-full', atUs: queue.nowUs });
    this.#isAtRest = true;
  }

  async lookUp(name: string, run: InvocationId, isLast: boolean): Promise<void> {
    const { hosts, queue, record } = this.#options;
    const found = await this.read(async ({ runs }) => {
      // The controller may be gone by the time its answer is here.
      const history = hosts.controller?.services?.history;
      const { status, output, waits, concerns } = (await runs.find(run)) ?? {};
      if (status === undefined && history?.hasForgotten(run) === true) return undefined;
      const open = waits?.map(
        ({ node, question, until }) => [node, question, parseTime(until)] as const,
      );
      const text = output?.join('');
      return {
        status,
        output: status === 'failed' && text ? inOneOrder(text) : text,
        waits: open,
        ...(concerns && { needsPerson: true, hosts: concerns.flatMap(({ host }) => host ?? []) }),
      };
    });
    if (found) record({ kind: 'looked-up', atUs: queue.nowUs, name, run, ...found, isLast });
  }

  /**
   * Sends a request and records it. Resolves with `undefined` if no answer comes.
   *
   * The checks count on the requests at rest. The first may come while a machine still takes its engine for
   * full, so one that gets 507 is sent again a few times.
   */
  request<Answer>(
    subject: Subject,
    send: Send<Answer>,
    detailsOf: (answer: Answer) => Partial<RequestedEntry> = () => ({}),
  ): Promise<Result<Answer> | undefined> {
    const once = () => this.#requestOnce(subject, send, detailsOf);
    return this.#isAtRest ? this.#untilRoom(once) : once();
  }

  async #untilRoom<Answer>(
    request: () => Promise<Result<Answer> | undefined>,
  ): Promise<Result<Answer> | undefined> {
    for (let tries = 1; ; tries += 1) {
      const answer = await request();
      const lacksRoom = answer?.ok === false && answer.failure.type === 'storage-full';
      if (!lacksRoom || tries === TRIES_MAX) return answer;
      await this.wait(ROOM_PAUSE_MS);
    }
  }

  /**
   * The server holds a request until the machine has a lease. Here it goes in all the same, like one that was
   * in progress when the lease ended, and only its answer is held. A controller that another has followed
   * would else answer from outdated tables wherever it finds nothing to save.
   */
  async #requestOnce<Answer>(
    { client, ...subject }: Subject,
    send: Send<Answer>,
    detailsOf: (answer: Answer) => Partial<RequestedEntry>,
  ): Promise<Result<Answer> | undefined> {
    const { queue, record, onAnswer } = this.#options;
    const sinceUs = queue.nowUs;
    let waiting = 0;
    const machine = await this.#controller();
    const answer = await this.ask(machine, (own) => {
      waiting = waitingIn(own);
      const hadLease = this.#hasLease(machine);
      const sent = send(own).finally(() => (waiting = Math.max(waiting, waitingIn(own))));
      if (hadLease) return sent;
      return Promise.allSettled([sent, this.#untilLeased(machine)]).then(() => sent);
    });
    const atUs = queue.nowUs;
    const failure = answer?.ok === false ? answer.failure : undefined;
    const isAnswered = answer !== undefined;
    const key = subject.name;
    record({ kind: 'waited', atUs, sinceUs, client, key, isAnswered, failure, waiting });
    const outcome = failure?.type ?? (isAnswered ? 'ok' : 'unanswered');
    record({
      kind: 'requested',
      atUs,
      sinceUs,
      ...subject,
      outcome,
      ...(failure &&
        'retryAfterSeconds' in failure && { retryAfterSeconds: Number(failure.retryAfterSeconds) }),
      ...(answer?.ok && detailsOf(answer.value)),
    });
    if (isAnswered) onAnswer(subject.what);
    return answer;
  }

  /** Like {@link request}, and repeats it a few times while no answer comes. */
  async requestAgain<Answer>(
    subject: Subject,
    send: Send<Answer>,
    detailsOf?: (answer: Answer) => Partial<RequestedEntry>,
  ): Promise<Result<Answer> | undefined> {
    let answer: Result<Answer> | undefined;
    for (let tries = 0; answer === undefined && tries < TRIES_MAX; tries += 1)
      answer = await this.request(subject, send, detailsOf);
    return answer;
  }

  /**
   * Resolves with `undefined` if no answer comes, or a refusal. As in the server, a controller without a
   * lease answers no read, since another may have followed it.
   */
  async read<Answer>(read: (services: Services) => Promise<Answer>): Promise<Answer | undefined> {
    const machine = await this.#controller();
    const answer = await this.ask(machine, async (own) =>
      succeed(this.#hasLease(machine) ? await read(own) : undefined),
    );
    return answer?.ok === true ? answer.value : undefined;
  }

  async ask<Answer>(machine: ServiceHost, send: Send<Answer>): Promise<Result<Answer> | undefined> {
    const { queue } = this.#options;
    const request = new MachineRequest(machine, queue);
    const cancel = queue.after(TIMEOUT_MS * 1000, request.giveUp);
    const services = must(machine.services, 'The machines have services');
    const answered = Promise.race([
      request.ask(() =>
        send(services.all).catch((error: unknown) => fail(failureOfRefusal(error))),
      ),
      request.lost,
    ]);
    const answer = await services.count(answered);
    cancel();
    return answer === 'lost' ? undefined : answer;
  }

  #hasLease(machine: ServiceHost): boolean {
    return this.#options.hosts.leased.includes(machine);
  }

  async #untilLeased(machine: ServiceHost): Promise<void> {
    while (machine.lifetime.isAlive && !this.#hasLease(machine)) await this.wait(POLL_MS);
  }

  async #controller(): Promise<ServiceHost> {
    const { hosts, queue } = this.#options;
    for (let waitedMs = 0; waitedMs < TIMEOUT_MS; waitedMs += POLL_MS) {
      const { controller } = hosts;
      if (this.#isAtRest) controller?.services?.history.recallAll();
      if (controller !== undefined) return controller;
      await queue.wait(POLL_MS);
    }
    throw new Error(`No controller has started its services in ${TIMEOUT_MS} ms`);
  }

  async cancel(
    subject: Pick<Subject, 'client' | 'name'>,
    id: InvocationId,
    afterMs: number,
  ): Promise<void> {
    await this.wait(afterMs);
    await this.request({ ...subject, what: 'cancel' }, ({ runs }) => runs.cancel(id).then(succeed));
  }

  /** Waits for the end of a run. `outcome` is the type of its failure, or else its status. */
  async endOf(id: InvocationId): Promise<{ ended: RunRecord | undefined; outcome: string }> {
    let ended: RunRecord | undefined;
    await this.until(async ({ runs }) => {
      ended = await runs.find(id);
      return ended === undefined || hasRunEnded(ended);
    });
    const problem: { readonly type?: string } =
      ended?.outputField === 'error' ? JSON.parse(ended.output.join('')) : {};
    return { ended, outcome: problem.type ?? ended?.status ?? 'missing' };
  }

  untilRuns(holds: (runs: readonly RunRecord[]) => boolean | Promise<boolean>): Promise<void> {
    return this.until(async ({ runs }) => holds((await runs.list({ targets: [] }, RUNS_MAX)).runs));
  }

  /** Gives up silently, since the checks say what is missing. */
  async until(holds: (services: Services) => Promise<boolean>): Promise<void> {
    for (let waitedMs = 0; waitedMs < REST_MS_MAX; waitedMs += REST_POLL_MS) {
      if ((await this.read(holds)) === true) return;
      await this.#options.queue.wait(REST_POLL_MS);
    }
  }
}
