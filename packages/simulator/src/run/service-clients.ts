/**
 * The clients of the controller's services.
 */
import { parseTime, RECORDS, type RunRecord, type Submission } from '@stormglass/control';
import { must, succeed, valueOf } from '@stormglass/core';
import { NOTE_PREFIX } from '@stormglass/runtime';
import { violationsOfNotes } from '../checks/check-notes.ts';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { Services } from '../machines/sim-services.ts';
import { TOUCH_TTL_MS } from '../schedule/note-steps.ts';
import {
  type AcceptStep,
  type BatchStep,
  type ChangeStep,
  SERVICE_KEYS,
  type ScheduleStep,
  type ServiceStep,
} from '../schedule/service-steps.ts';
import { copyThenWait } from '../workload/note-functions.ts';
import { SIGNALLED_WAIT } from '../workload/signal-functions.ts';
import { NoteClients } from './note-clients.ts';
import { sendExits } from './exit-client.ts';
import { LimitedClient } from './limited-client.ts';
import { OrderClients } from './order-clients.ts';
import { RedeliveryClient } from './redelivery-client.ts';
import {
  REST_POLL_MS,
  runOf,
  type Send,
  ServiceLine,
  type ServiceLineOptions,
  TRIES_MAX,
} from './service-line.ts';
import { change, copyOf, planBatch, scheduleOf, submit } from './service-requests.ts';
import { resumeLongWaits, runWithWaits } from './waiting-client.ts';
import { sendBankRuns } from './bank-client.ts';
import { sendBills } from './bill-client.ts';
import { ChatClient } from './chat-client.ts';
import { runWithCheckpoints } from './checkpoints-client.ts';
import { DeployClient } from './deploy-client.ts';
import { billShape } from './shape-client.ts';
import { sendShipments } from './ship-client.ts';

const KEYS_MAX = 2_000;

async function valuesOf({ cluster }: Services): Promise<ReadonlyMap<string, string>> {
  const { entries } = await cluster.gateway.scan({ prefix: SERVICE_KEYS, limit: KEYS_MAX });
  return new Map(
    entries.map(([key, capsule]) => [key, must(valueOf(capsule), 'a scan has no deleted key')]),
  );
}

/** The records and index entries in the controller's store that belong to no suspended run. */
async function outdatedRecords({ cluster, runs }: Services): Promise<readonly string[]> {
  const { accepted, suspended, suspendedDue, suspendedAt, itemResults, runNames } = RECORDS;
  // A controller keeps the record of a run if the engine has refused its removal.
  const kinds = [
    suspended,
    suspendedDue,
    suspendedAt,
    ...(cluster.machines.isAlone ? [accepted, itemResults, runNames] : []),
  ];
  const found = await Promise.all(
    kinds.map(({ prefix }) => cluster.ownStore.scan({ prefix, limit: KEYS_MAX })),
  );
  const { runs: listed } = await runs.list({ targets: [], status: ['suspended'] }, KEYS_MAX);
  const [open, ended]: [string[], string[]] = [[], []];
  for (const { id } of listed)
    ((await runs.find(id))?.status === 'suspended' ? open : ended).push(id);
  const keys = found.flat().map(({ key }) => key);
  return [
    ...keys.filter(
      (key) => key.startsWith(accepted.prefix) || !open.some((id) => key.includes(id)),
    ),
    ...ended.map((id) => RECORDS.suspendedList.prefix + id),
  ];
}

export class ServiceClients {
  readonly #options: ServiceLineOptions;
  readonly #line: ServiceLine;
  readonly #notes: NoteClients;
  readonly #orders: OrderClients;
  readonly #deploys: DeployClient[] = [];
  readonly #chats: ChatClient[] = [];
  #twins = 0;

  constructor(options: ServiceLineOptions) {
    this.#options = options;
    this.#line = new ServiceLine(options);
    this.#notes = new NoteClients(this.#line, options.scenario);
    this.#orders = new OrderClients(this.#line, options);
  }

  readonly do = (client: number, step: ServiceStep): Promise<void> => {
    if (step.do === 'accept') return this.#accept(client, step);
    if (step.do === 'run-with-waits') return runWithWaits(this.#line, client, step);
    if (step.do === 'checkpoints') return runWithCheckpoints(this.#line, client, step);
    if (step.do === 'order') return this.#orders.do(client, step);
    if (step.do === 'redelivery')
      return new RedeliveryClient(this.#line, this.#options, step).play();
    if (step.do === 'limited')
      return new LimitedClient(this.#line, this.#options, client, step).play();
    if (step.do === 'bank') return sendBankRuns(this.#line, this.#options, client, step);
    if (step.do === 'bill') return sendBills(this.#line, this.#options, client, step);
    if (step.do === 'shape') return billShape(this.#line, this.#options, client, step);
    if (step.do === 'ship') return sendShipments(this.#line, client, step);
    if (step.do === 'deploy') {
      const own = new DeployClient(this.#line, client, step);
      this.#deploys.push(own);
      return own.play();
    }
    if (step.do === 'chat') {
      const own = new ChatClient(this.#line, client, step);
      this.#chats.push(own);
      return own.play();
    }
    if (step.do === 'exits') return sendExits(this.#line, this.#options, client, step);
    if (step.do === 'schedule') return this.#schedule(client, step);
    if (step.do === 'start' || step.do === 'signal' || step.do === 'watch' || step.do === 'touch')
      return this.#notes.do(client, step);
    return step.do === 'change' ? this.#change(client, step) : this.#batch(client, step);
  };

  /** Call when all faults have healed. Ends the schedules, waits for all runs, and records the state. */
  async recordRest(): Promise<void> {
    const { queue, hosts, scenario, record } = this.#options;
    const line = this.#line;
    const healedAtMs = await line.nowMs();
    line.liftHistoryBudget();
    const all = scenario.clients.flat();
    const steps = [...new Map(all.map((step) => [nameOf(step), step])).values()];
    // A due time has no run until it is served, so the list of runs does not show it.
    const schedules = steps.flatMap((step) => {
      if (step.do === 'schedule') return step;
      const isScheduled = step.do === 'checkpoints' && step.startedBy === 'schedule';
      return isScheduled ? { name: step.name, due: { onceInMs: 0 } } : [];
    });
    await Promise.all(schedules.map((step) => this.#endSchedule(step, healedAtMs)));
    const resumeLong = resumeLongWaits(line, all);
    const untilEnded = () =>
      line.untilRuns((runs) => resumeLong(runs).then(() => runs.every(isDone)));
    await untilEnded();
    for (const chat of this.#chats) await chat.retry();
    for (const deploy of this.#deploys) await deploy.untilNotified();
    // The clocks of workers are a little off.
    if (all.some((step) => step.do === 'touch' && step.how === 'expiry'))
      await queue.wait(2 * TOUCH_TTL_MS);
    // A note that is on its way has no run yet, so the list of runs does not show it.
    await line.until(async (own) => violationsOfNotes(scenario, await valuesOf(own)).length === 0);
    await line.until(async () => (await hosts.nodeKeys(NOTE_PREFIX)).length === 0);
    await untilEnded();
    // A mark that a full engine has refused is saved after a pause.
    if (all.some((step) => step.do === 'shape'))
      await line.until(async ({ invocations }) => !invocations.accepted.concerns.isReporting);
    for (const [run, name] of line.accepted) await line.lookUp(name, run, true);
    for (const step of steps) {
      if (step.do === 'change') this.#recordCopies(step, true);
      if (step.do === 'batch') await this.#recordLastParts(step);
    }
    await this.#orders.recordRest();
    await this.#recordLeftovers();
    const hasSignals = all.some((step) => step.do === 'signal');
    // The last signals may have been delivered only just now.
    if (hasSignals) await untilEnded();
    for (const chat of this.#chats) await chat.recordRest();
    const values = must(await line.read(valuesOf), 'The cluster answers at rest');
    await this.#notes.lookUpTargets(values);
    record({ kind: 'effects', atUs: queue.nowUs, healedAtMs, values });
  }

  /** Records go a moment after their runs have ended. */
  async #recordLeftovers(): Promise<void> {
    const { queue, hosts, record } = this.#options;
    let keys: readonly string[] = [];
    await this.#line.until(async (own) => {
      keys = [...(await hosts.nodeKeys(NOTE_PREFIX)), ...(await outdatedRecords(own))];
      return keys.length === 0;
    });
    record({ kind: 'outdated-records', atUs: queue.nowUs, keys });
  }

  async #accept(client: number, step: AcceptStep): Promise<void> {
    const { queue, hosts } = this.#options;
    const { name, twinBeforeMs, againAfterMs } = step;
    const send = async (): Promise<void> => {
      for (let number = 1; number <= (step.hasKey ? TRIES_MAX : 1); number += 1) {
        const subject = { client, what: 'accept', name } as const;
        const answer = await this.#line.request(subject, (own) => submit(own, step, true), runOf);
        if (answer === undefined) continue;
        if (answer.ok && answer.value.status === 'accepted') {
          this.#line.accepted.set(answer.value.invocation, name);
          await this.#line.lookUp(name, answer.value.invocation, false);
        }
        return;
      }
    };
    let twin: Promise<unknown> | undefined;
    const machine = hosts.serving[this.#twins % hosts.serving.length];
    if (twinBeforeMs !== undefined && machine !== undefined) {
      this.#twins += 1;
      const subject = { what: 'twin', name, sinceUs: queue.nowUs } as const;
      twin = this.#line
        .ask(machine, (own) => submit(own, step, false))
        .then((answer) => {
          const end = endOfTwin(answer?.ok === true ? answer.value : undefined);
          this.#options.record({ kind: 'requested', atUs: queue.nowUs, ...subject, ...end });
        });
      await queue.wait(twinBeforeMs);
    }
    await send();
    if (againAfterMs !== undefined) await queue.wait(againAfterMs).then(send);
    await twin;
  }

  async #schedule(client: number, step: ScheduleStep): Promise<void> {
    const body = scheduleOf(step, await this.#line.nowMs());
    const subject = { client, what: 'schedule', name: step.name } as const;
    for (let number = 1; number <= TRIES_MAX; number += 1)
      if (await this.#line.request(subject, ({ triggers }) => triggers.put(body))) return;
  }

  /** Waits until the schedule has continued after the last fault, and removes it. */
  async #endSchedule(
    { name, due }: Pick<ScheduleStep, 'name' | 'due'>,
    healedAtMs: number,
  ): Promise<void> {
    if (!(await this.#line.read(async ({ triggers }) => triggers.get(name)))) return;
    const isLateEnough = ({ trigger, arguments: text }: RunRecord): boolean =>
      trigger === name &&
      (!('everyMs' in due) || parseTime(/\d{4}-[^"]+Z/u.exec(text)?.[0] ?? '') > healedAtMs);
    await this.#line.untilRuns((runs) => runs.some(isLateEnough));
    const subject = { client: 0, what: 'unschedule', name } as const;
    await this.#line.request(subject, ({ triggers }) => triggers.remove(name));
    // A due time may just be on its way into the queue.
    await this.#options.queue.wait(REST_POLL_MS);
  }

  async #change(client: number, step: ChangeStep): Promise<void> {
    const { name, version } = step;
    // Removing what a lost request has not made is refused, and leaves what the client wanted.
    const send: Send<unknown> = async (services) => {
      const changed = await change(services, step);
      const isGone = !changed.ok && changed.failure.type.endsWith('-not-found');
      return isGone ? succeed('gone') : changed;
    };
    const answer = await this.#line.request(
      { client, what: 'change', name, version },
      send,
      (value) => (value === 'gone' ? { outcome: 'unanswered' } : {}),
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
    await this.#line.request({ client, what: 'batch', name, version }, (services) =>
      services.batches.write(async () =>
        succeed({ ...(await this.#planBatch(services, step)), answer: undefined }),
      ),
    );
  }

  /** The controller may still be in the pause before it tries an undoing again. */
  async #recordLastParts(step: BatchStep): Promise<void> {
    await this.#line.until(async (services) => {
      const { versions } = await planBatch(services, step);
      return new Set(versions.map(([, version]) => version)).size === 1;
    });
    await this.#line.read((services) => this.#planBatch(services, step));
  }

  async #planBatch(services: Services, step: BatchStep) {
    const { queue, record } = this.#options;
    const { batch, versions } = await planBatch(services, step);
    record({ kind: 'batch-parts', atUs: queue.nowUs, name: step.name, versions });
    return batch;
  }
}

/** A replayed timeout may be that of the accepted run, so only the twin's own is recorded as one. */
function endOfTwin(submission: Submission | undefined): Pick<RequestedEntry, 'outcome'> {
  if (submission === undefined || submission.status === 'accepted')
    return { outcome: 'unanswered' };
  const { failure } = submission.answer;
  if (failure === undefined) return { outcome: 'ok' };
  return failure.type === 'timeout' && submission.status === 'ended'
    ? { outcome: 'timeout' }
    : { outcome: 'unanswered' };
}

const nameOf = (step: object): unknown => ('name' in step ? step.name : undefined);

/** The runs of a trigger that suspends them stay so, and so do those that wait for a signal. */
const isDone = ({ status, trigger, program, waits }: RunRecord): boolean =>
  status !== 'running' &&
  (status !== 'suspended' ||
    (trigger !== undefined && program.name === copyThenWait.name) ||
    waits?.[0]?.node === SIGNALLED_WAIT);
