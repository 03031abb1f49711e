/**
 * The clients whose steps leave notes: they start and signal runs, put key triggers, and change watched keys.
 */
import { keyValueOf, type Submission } from '@stormglass/control';
import {
  changeCauses,
  type ConsistencyLevel,
  type InvocationId,
  must,
  type Result,
  succeed,
} from '@stormglass/core';
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { Services } from '../machines/sim-services.ts';
import {
  type NoteStep,
  partsOfTouch,
  signalKeysOf,
  type SignalStep,
  TOUCH_TTL_MS,
  type TouchStep,
  watchKeysOf,
  type WatchStep,
} from '../schedule/note-steps.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { copier, copyThenWait, starter, toucher } from '../workload/note-functions.ts';
import { signalled, signaller } from '../workload/signal-functions.ts';
import { runOf, type ServiceLine, TRIES_MAX } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

interface Call {
  readonly name: string;
  readonly values: object;
  readonly level: ConsistencyLevel;
  readonly isAsync: boolean;
}

function call({ invocations }: Services, { name, values, level, isAsync }: Call) {
  const request = {
    target: { kind: 'function', name },
    arguments: new Map([[name, valuesOf(values)]]),
    consistency: level,
    trace: false,
  } as const;
  return invocations.submit(succeed(request), undefined, isAsync);
}

function startSignalled({ invocations, catalog }: Services, consistency: ConsistencyLevel) {
  const dag = must(catalog.dags.named(signalled.name), 'The scenario has the DAG');
  const request = {
    target: { kind: 'dag', dag },
    arguments: new Map(),
    consistency,
    trace: false,
  } as const;
  return invocations.submit(succeed(request), undefined, true);
}

const detailsOfCall = (submission: Submission): Partial<RequestedEntry> => ({
  ...runOf(submission),
  outcome: ('answer' in submission ? submission.answer.failure?.type : undefined) ?? 'ok',
});

function watch({ triggers }: Services, step: WatchStep): Promise<Result<unknown>> {
  const { name, beside = name, manner, workMs } = step;
  const values = { name, workMs, echoes: manner === 'echoes' };
  return triggers.put({
    name,
    ...(manner === 'suspends'
      ? { dag: copyThenWait.name, arguments: { copy: values } }
      : { function: copier.name, arguments: values }),
    key: {
      prefix: `${watchKeysOf(beside)[0]}/`,
      ...(manner === 'each' && { on: [...changeCauses] }),
    },
    consistency: step.level,
    enabled: manner !== 'off',
  });
}

/** Resolves with the number of the key's holders, if it has asked for replicas. */
async function touch(own: Services, step: TouchStep): Promise<Result<number | undefined>> {
  const { gateway } = own.cluster;
  const { name, version, by, how } = step;
  const [key] = watchKeysOf(name);
  if (how === 'replicas') return succeed((await gateway.replicas(key, 2))?.holders.length ?? 1);
  const value = version === null ? null : `${version}`;
  const written = await (by === 'import' && value !== null
    ? own.batches.write(async () => {
        const keys = [{ draft: { key, value }, before: keyValueOf(key, await gateway.get(key)) }];
        const definitions = { functions: [], dags: [], triggers: [] };
        return succeed({ keys, ...definitions, runsKeyTriggers: true, answer: undefined });
      })
    : gateway.write(
        { key, value, ttlMs: how === 'expiry' ? TOUCH_TTL_MS : undefined },
        how === 'idempotent'
          ? { key: `touch ${own.invocations.newId()}`, digests: new Map() }
          : undefined,
      ));
  return written.ok ? succeed(undefined) : written;
}

export class NoteClients {
  readonly #line: ServiceLine;
  readonly #watches: readonly WatchStep[];
  /** The key triggers whose request was answered with success. */
  readonly #watching = new Set<string>();
  /** By the name of each signal that was sent, its target, if the client has started that. */
  readonly #targets = new Map<string, InvocationId | undefined>();

  constructor(line: ServiceLine, { clients }: Scenario) {
    this.#line = line;
    this.#watches = clients.flat().filter((step) => step.do === 'watch');
  }

  async do(client: number, step: NoteStep): Promise<void> {
    const line = this.#line;
    const subject = { client, what: step.do, name: step.name };
    if (step.do === 'start') {
      const { name, runs, fails, afterMs = null, flushes = false } = step;
      const asked = {
        ...step,
        name: starter.name,
        values: { name, runs, fails, afterMs, flushes },
      };
      await line.request(subject, (own) => call(own, asked), detailsOfCall);
    } else if (step.do === 'signal') await this.#signal(client, step);
    else if (step.do === 'watch') {
      for (let tries = TRIES_MAX; tries > 0; tries -= 1) {
        if ((await line.request(subject, (own) => watch(own, step)))?.ok !== true) continue;
        this.#watching.add(step.name);
        return;
      }
    } else if (this.#isWatched(step)) await this.#touch(client, step);
  }

  /** @param values the keys of the services, when no note is left */
  async lookUpTargets(values: ReadonlyMap<string, string>): Promise<void> {
    for (const [name, started] of this.#targets) {
      const run = started ?? values.get(signalKeysOf(name)[2])?.slice(1, -1);
      if (run !== undefined) await this.#line.lookUp(name, run, true);
    }
  }

  async #signal(client: number, step: SignalStep): Promise<void> {
    const line = this.#line;
    const { name, level, how, startsBeforeMs, fails, flushes = false } = step;
    let given: InvocationId | undefined;
    if (startsBeforeMs !== undefined) {
      const subject = { client, what: 'start signalled', name } as const;
      const answer = await line.request(subject, (own) => startSignalled(own, level), runOf);
      if (answer?.ok !== true) return;
      given = runOf(answer.value).run;
      await line.wait(startsBeforeMs);
    }
    this.#targets.set(name, given);
    const values = { name, how, given: given ?? null, fails, flushes };
    const asked = { ...step, name: signaller.name, values };
    await line.request({ client, what: step.do, name }, (own) => call(own, asked), detailsOfCall);
  }

  #isWatched(step: TouchStep): boolean {
    const [trigger] = partsOfTouch(step.name);
    const others = this.#watches.filter(({ beside }) => beside === trigger).map(({ name }) => name);
    return [trigger, ...others].every((name) => this.#watching.has(name));
  }

  async #touch(client: number, step: TouchStep): Promise<void> {
    const { name, version, by, how = null, isSpread = false, level = 'lww' } = step;
    const subject = { client, what: step.do, name, version };
    if (by === undefined || by === 'import') {
      await this.#line.request(
        subject,
        (own) => touch(own, step),
        (holders) => ({ holders }),
      );
      return;
    }
    const values = { name, version, how, isSpread };
    const asked = { name: toucher.name, values, level, isAsync: by === 'accepted run' };
    await this.#line.request(subject, (own) => call(own, asked), detailsOfCall);
  }
}
