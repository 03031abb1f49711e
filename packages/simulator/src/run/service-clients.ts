/**
 * The clients of the controller's services. Each request goes to the controller, as the server forwards it.
 */
import { parseTime, type RunRecord, type Submission } from '@stormglass/control';
import { fail, type InvocationId, must, type Result, succeed, valueOf } from '@stormglass/core';
import { failureOfRefusal } from '@stormglass/runtime';
import { violationsOfNotes } from '../checks/check-notes.ts';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { HistoryEntry } from '../history/history.ts';
import type { ServiceHost, Services } from '../machines/sim-services.ts';
import type { NoteStep } from '../schedule/note-steps.ts';
import type { Scenario } from '../schedule/scenario.ts';
import {
  type AcceptStep,
  type ApproveStep,
  type BatchStep,
  type ChangeStep,
  SERVICE_KEYS,
  type ScheduleStep,
  type ServiceStep,
} from '../schedule/service-steps.ts';
import type { EventQueue } from '../world/event-queue.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';
import { MachineRequest } from './machine-request.ts';
import { sendNoteStep } from './note-requests.ts';
import {
  change,
  copyOf,
  planBatch,
  resume,
  scheduleOf,
  submit,
  submitWaiting,
} from './service-requests.ts';

const POLL_MS = 20;
const REST_POLL_MS = 250;
const TRIES_MAX = 5;
/** How long a client waits for a controller, and for its answer. */
const PATIENCE_MS = 60_000;
/** At rest a run may still have its longest pause before it, then a time-out, and then its own time. */
const REST_MS_MAX = 45_000;
const KEYS_MAX = 1_000;

/** The machines of a cluster, or a single server. */
export interface ServiceHosts {
  /** Absent while no controller has started its services. */
  readonly controller: ServiceHost | undefined;
  /** Those that a load balancer takes for healthy. */
  readonly serving: readonly ServiceHost[];
  /** Those that let requests through. */
  readonly leased: readonly ServiceHost[];
}

export interface ServiceClientsOptions {
  readonly queue: EventQueue;
  readonly hosts: ServiceHosts;
  readonly scenario: Scenario;
  readonly record: (entry: HistoryEntry) => void;
  /** Called as soon as a request has been answered. It may crash the machine. */
  readonly onAnswer: () => void;
}

type Send<Answer> = (services: Services) => Promise<Result<Answer>>;
type Subject = Pick<RequestedEntry, 'what' | 'name' | 'version'> & { readonly client: number };

const runOf = (submission: Submission): Pick<RequestedEntry, 'run' | 'isAccepted'> =>
  submission.status === 'accepted'
    ? { run: submission.invocation, isAccepted: true }
    : { run: submission.answer.invocation };

async function valuesOf({ cluster }: Services): Promise<ReadonlyMap<string, string>> {
  const { entries } = await cluster.gateway.scan({ prefix: SERVICE_KEYS, limit: KEYS_MAX });
  return new Map(
    entries.map(([key, capsule]) => [key, must(valueOf(capsule), 'a scan has no deleted key')]),
  );
}

export class ServiceClients {
  readonly #options: ServiceClientsOptions;
  /** The invocations that were answered with 202 → the names of their steps. */
  readonly #accepted = new Map<InvocationId, string>();
  /** The key triggers whose request was answered with success. */
  readonly #watching = new Set<string>();
  #twins = 0;

  constructor(options: ServiceClientsOptions) {
    this.#options = options;
  }

  readonly do = (client: number, step: ServiceStep): Promise<void> => {
    if (step.do === 'accept') return this.#accept(client, step);
    if (step.do === 'approve') return this.#approve(client, step);
    if (step.do === 'schedule') return this.#schedule(client, step);
    if (step.do === 'start' || step.do === 'watch' || step.do === 'touch')
      return this.#note(client, step);
    return step.do === 'change' ? this.#change(client, step) : this.#batch(client, step);
  };

  /** Call when all faults have healed. Ends the schedules, waits for all runs, and records the state. */
  async recordRest(): Promise<void> {
    const { queue, scenario, record } = this.#options;
    const healedAtMs = this.#nowMs();
    const steps = [
      ...new Map(scenario.clients.flat().map((step) => [nameOf(step), step])).values(),
    ];
    const schedules = steps.filter((step) => step.do === 'schedule');
    await Promise.all(schedules.map((step) => this.#endSchedule(step, healedAtMs)));
    const untilEnded = () =>
      this.#untilRuns((runs) =>
        runs.every(({ status }) => status !== 'running' && status !== 'suspended'),
      );
    await untilEnded();
    // A note that is on its way has no run yet.
    await this.#until(async (own) => violationsOfNotes(scenario, await valuesOf(own)).length === 0);
    await untilEnded();
    for (const [run, name] of this.#accepted) await this.#lookUp(name, run, true);
    for (const step of steps) {
      if (step.do === 'change') this.#recordCopies(step, true);
      if (step.do === 'batch') await this.#recordLastParts(step);
    }
    const values = must(await this.#read(valuesOf), 'The cluster answers at rest');
    record({ kind: 'effects', atUs: queue.nowUs, healedAtMs, values });
  }

  async #note(client: number, step: NoteStep): Promise<void> {
    const { do: what, name } = step;
    if (what === 'touch' && !this.#watching.has(name.slice(0, name.indexOf('/')))) return;
    for (let tries = what === 'watch' ? TRIES_MAX : 1; tries > 0; tries -= 1) {
      const answer = await this.#request({ client, what, name }, (own) => sendNoteStep(own, step));
      if (answer?.ok !== true) continue;
      if (what === 'watch') this.#watching.add(name);
      return;
    }
  }

  async #accept(client: number, step: AcceptStep): Promise<void> {
    const { queue, hosts } = this.#options;
    const { name, twinBeforeMs, againAfterMs } = step;
    const send = async (): Promise<void> => {
      for (let number = 1; number <= (step.hasKey ? TRIES_MAX : 1); number += 1) {
        const subject = { client, what: 'accept', name } as const;
        const answer = await this.#request(subject, (own) => submit(own, step, true), runOf);
        if (answer === undefined) continue;
        if (answer.ok && answer.value.status === 'accepted') {
          this.#accepted.set(answer.value.invocation, name);
          await this.#lookUp(name, answer.value.invocation, false);
        }
        return;
      }
    };
    let twin: Promise<unknown> | undefined;
    const machine = hosts.serving[this.#twins % hosts.serving.length];
    if (twinBeforeMs !== undefined && machine !== undefined) {
      this.#twins += 1;
      const subject = { what: 'twin', name } as const;
      twin = this.#ask(machine, (own) => submit(own, step, false)).then((answer) => {
        const isDone = answer?.ok === true && 'answer' in answer.value;
        const outcome = isDone && answer.value.answer.failure === undefined ? 'ok' : 'unanswered';
        const { nowUs } = queue;
        this.#options.record({ kind: 'requested', atUs: nowUs, ...subject, outcome });
      });
      await queue.wait(twinBeforeMs);
    }
    await send();
    if (againAfterMs !== undefined) await queue.wait(againAfterMs).then(send);
    await twin;
  }

  async #approve(client: number, step: ApproveStep): Promise<void> {
    const { name, timeoutMs, resumesAfterMs } = step;
    const untilMs = this.#nowMs() + timeoutMs;
    const send: Send<Submission> = (own) => submitWaiting(own, step, untilMs);
    let answer: Result<Submission> | undefined;
    for (let number = 1; number <= TRIES_MAX; number += 1)
      answer ??= await this.#request({ client, what: 'approve', name }, send, runOf);
    const run = answer?.ok === true ? runOf(answer.value).run : undefined;
    if (run === undefined) return;
    this.#accepted.set(run, name);
    const resumes = resumesAfterMs.map(async (afterMs, version) => {
      await this.#options.queue.wait(afterMs);
      await this.#lookUp(name, run, false);
      const subject = { client, what: 'resume', name, version } as const;
      await this.#request(
        subject,
        (own) => resume(own, run, version),
        (isTaken) => (isTaken ? {} : { outcome: 'already-resumed' }),
      );
    });
    await Promise.all(resumes);
  }

  async #lookUp(name: string, run: InvocationId, isLast: boolean): Promise<void> {
    const { queue, record } = this.#options;
    await this.#read(async ({ runs }) => {
      const found = await runs.find(run);
      return { status: found?.status, output: found?.output.join('') };
    }).then((found) => {
      if (found) record({ kind: 'looked-up', atUs: queue.nowUs, name, run, ...found, isLast });
    });
  }

  async #schedule(client: number, step: ScheduleStep): Promise<void> {
    const body = scheduleOf(step, this.#nowMs());
    const subject = { client, what: 'schedule', name: step.name } as const;
    for (let number = 1; number <= TRIES_MAX; number += 1)
      if (await this.#request(subject, ({ triggers }) => triggers.put(body))) return;
  }

  /** Waits until the schedule has gone on after the last fault, and removes it. */
  async #endSchedule({ name, due }: ScheduleStep, healedAtMs: number): Promise<void> {
    if (!(await this.#read(async ({ triggers }) => triggers.get(name)))) return;
    const isLateEnough = ({ trigger, arguments: text }: RunRecord): boolean =>
      trigger === name &&
      (!('everyMs' in due) || parseTime(/\d{4}-[^"]+Z/u.exec(text)?.[0] ?? '') > healedAtMs);
    await this.#untilRuns((runs) => runs.some(isLateEnough));
    const subject = { client: 0, what: 'unschedule', name } as const;
    await this.#request(subject, ({ triggers }) => triggers.remove(name));
    // A due time may just be on its way into the queue.
    await this.#options.queue.wait(REST_POLL_MS);
  }

  #untilRuns(holds: (runs: readonly RunRecord[]) => boolean): Promise<void> {
    return this.#until(async ({ runs }) =>
      holds((await runs.list({ targets: [] }, KEYS_MAX)).runs),
    );
  }

  /** Gives up silently, since the checks say what is missing. */
  async #until(holds: (services: Services) => Promise<boolean>): Promise<void> {
    for (let waitedMs = 0; waitedMs < REST_MS_MAX; waitedMs += REST_POLL_MS) {
      if ((await this.#read(holds)) === true) return;
      await this.#options.queue.wait(REST_POLL_MS);
    }
  }

  async #change(client: number, step: ChangeStep): Promise<void> {
    const { name, version } = step;
    // Removing what a lost request has not made is refused, and leaves what the client wanted.
    const send: Send<unknown> = async (services) => {
      const changed = await change(services, step);
      const isGone = !changed.ok && changed.failure.type.endsWith('-not-found');
      return isGone ? succeed('gone') : changed;
    };
    const answer = await this.#request({ client, what: 'change', name, version }, send, (value) =>
      value === 'gone' ? { outcome: 'unanswered' } : {},
    );
    if (answer !== undefined) this.#recordCopies(step, false);
  }

  #recordCopies(step: ChangeStep, isLast: boolean): void {
    const { hosts, queue, record } = this.#options;
    const versions = hosts.leased.flatMap(({ name, services }) => {
      const version = services && copyOf(services.all, step);
      return version === undefined ? [] : [[name, version] as const];
    });
    record({ kind: 'copies', atUs: queue.nowUs, name: step.name, versions, isLast });
  }

  async #batch(client: number, step: BatchStep): Promise<void> {
    const { name, version } = step;
    await this.#request({ client, what: 'batch', name, version }, (services) =>
      services.batches.write(async () =>
        succeed({ ...(await this.#planBatch(services, step)), answer: undefined }),
      ),
    );
  }

  /** The controller may still be in the pause before it tries an undoing again. */
  async #recordLastParts(step: BatchStep): Promise<void> {
    await this.#until(async (services) => {
      const { versions } = await planBatch(services, step);
      return new Set(versions.map(([, version]) => version)).size === 1;
    });
    await this.#read((services) => this.#planBatch(services, step));
  }

  async #planBatch(services: Services, step: BatchStep) {
    const { queue, record } = this.#options;
    const { batch, versions } = await planBatch(services, step);
    record({ kind: 'batch-parts', atUs: queue.nowUs, name: step.name, versions });
    return batch;
  }

  /** Sends a request and records it. Resolves with `undefined` if no answer comes. */
  async #request<Answer>(
    { client, ...subject }: Subject,
    send: Send<Answer>,
    detailsOf: (answer: Answer) => Partial<RequestedEntry> = () => ({}),
  ): Promise<Result<Answer> | undefined> {
    const { queue, record, onAnswer } = this.#options;
    const sinceUs = queue.nowUs;
    const answer = await this.#ask(await this.#controller(), send);
    const atUs = queue.nowUs;
    const failure = answer?.ok === false ? answer.failure : undefined;
    const isAnswered = answer !== undefined;
    record({ kind: 'waited', atUs, sinceUs, client, key: subject.name, isAnswered, failure });
    const outcome = failure?.type ?? (isAnswered ? 'ok' : 'unanswered');
    record({
      kind: 'requested',
      atUs,
      ...subject,
      outcome,
      ...(answer?.ok && detailsOf(answer.value)),
    });
    if (isAnswered) onAnswer();
    return answer;
  }

  /** Resolves with `undefined` if no answer comes, or a refusal. */
  async #read<Answer>(read: (services: Services) => Promise<Answer>): Promise<Answer | undefined> {
    const answer = await this.#ask(await this.#controller(), (own) => read(own).then(succeed));
    return answer?.ok === true ? answer.value : undefined;
  }

  async #ask<Answer>(
    machine: ServiceHost,
    send: Send<Answer>,
  ): Promise<Result<Answer> | undefined> {
    const { queue } = this.#options;
    const request = new MachineRequest(machine, queue);
    const cancel = queue.after(PATIENCE_MS * 1000, request.giveUp);
    const { all } = must(machine.services, 'The machines have services');
    const answer = await Promise.race([
      request.ask(() => send(all).catch((error: unknown) => fail(failureOfRefusal(error)))),
      request.lost,
    ]);
    cancel();
    return answer === 'lost' ? undefined : answer;
  }

  async #controller(): Promise<ServiceHost> {
    const { hosts, queue } = this.#options;
    for (let waitedMs = 0; waitedMs < PATIENCE_MS; waitedMs += POLL_MS) {
      const { controller } = hosts;
      if (controller !== undefined) return controller;
      await queue.wait(POLL_MS);
    }
    throw new Error(`No controller has started its services in ${PATIENCE_MS} ms`);
  }

  #nowMs(): number {
    return WALL_START_MS + Math.floor(this.#options.queue.nowUs / 1000);
  }
}

const nameOf = (step: object): unknown => ('name' in step ? step.name : undefined);
