/**
 * The client of a run with waits. It starts the run, resumes its waits, and may cancel it.
 */
import {
  type BoundRequest,
  isoTimeOf,
  type LateResume,
  parseTime,
  type RunRecord,
} from '@stormglass/control';
import { type InvocationId, must, type Result, succeed } from '@stormglass/core';
import { alreadyResumed } from '@stormglass/runtime';
import type { Services } from '../machines/sim-services.ts';
import type { ClientStep } from '../schedule/scenario.ts';
import { DOOMED_STAGE_FUNCTION, planOf, type WaitingStep } from '../schedule/waiting-step.ts';
import { runOf, type ServiceLine, TRIES_MAX } from './service-line.ts';
import { valuesOf } from './service-requests.ts';

/** At rest nobody waits for a timeout that is further off. */
const LONG_WAIT_MS = 60_000;
/** By then the first checkpoint of most runs is saved. */
const LOOK_UP_AFTER_MS = 350;
/** The values at rest count from here, above those of the steps. */
const FIRST_VALUE_AT_REST = 100;

interface Resume {
  readonly client: number;
  readonly name: string;
  readonly run: InvocationId;
  readonly node: string;
  readonly version: number;
  readonly hasKey?: boolean | undefined;
}

function submit({ invocations, catalog }: Services, step: WaitingStep, untilMs?: number) {
  const { untilNode } = planOf(step);
  const hasUntil = untilNode !== undefined && untilMs !== undefined;
  const request: BoundRequest = {
    target: { kind: 'dag', dag: must(catalog.dags.named(step.name), 'The scenario has the DAG') },
    arguments: new Map(hasUntil ? [[untilNode, valuesOf({ until: isoTimeOf(untilMs) })]] : []),
    consistency: step.level,
    trace: false,
  };
  const identity = step.hasKey ? { key: step.name, digests: new Map() } : undefined;
  return invocations.submit(succeed(request), identity, step.isAsync);
}

async function deleteDefinitions(
  { catalog }: Services,
  step: WaitingStep,
): Promise<Result<unknown>> {
  for (const { name } of planOf(step).dags.toReversed()) {
    const removed = await catalog.remove('dag', name);
    if (!removed.ok) return removed;
  }
  return catalog.remove('function', DOOMED_STAGE_FUNCTION);
}

/** As the route does it. Resolves with the refusal if the wait has ended. */
async function sendResume(
  { invocations: { waits } }: Services,
  { run, node, version, hasKey }: Resume,
): Promise<Result<LateResume | undefined>> {
  const identity = hasKey === true ? { key: `resume ${version}`, digests: new Map() } : undefined;
  const resumed = await waits.resume(run, node, { value: `${version}`, by: 'request' }, identity);
  if (resumed === undefined)
    return succeed(await waits.whyEnded(run, node, alreadyResumed(node, 'its run has ended')));
  if (resumed.ok) return succeed(undefined);
  return resumed.failure.type === 'already-resumed' ? succeed(resumed.failure) : resumed;
}

export async function resume(line: ServiceLine, asked: Resume): Promise<void> {
  const { run: _run, node: wait, ...subject } = asked;
  for (let tries = asked.hasKey === true ? TRIES_MAX : 1; tries > 0; tries -= 1) {
    const answer = await line.request(
      { ...subject, wait, what: 'resume' },
      (own) => sendResume(own, asked),
      (late) => (late ? { outcome: late.type, endedBy: late.endedBy } : {}),
    );
    if (answer?.ok === true) return;
  }
}

export async function runWithWaits(line: ServiceLine, client: number, step: WaitingStep) {
  const { name, untilInMs, againAfterMs } = step;
  const untilMs = untilInMs === undefined ? undefined : (await line.nowMs()) + untilInMs;
  const start = async (): Promise<InvocationId | undefined> => {
    for (let tries = step.hasKey ? TRIES_MAX : 1; tries > 0; tries -= 1) {
      const subject = { client, what: step.do, name, untilMs };
      const answer = await line.request(subject, (own) => submit(own, step, untilMs), runOf);
      if (answer !== undefined) return answer.ok ? runOf(answer.value).run : undefined;
    }
    return undefined;
  };
  const run = await start();
  if (run === undefined) return;
  line.accepted.set(run, name);
  const { waits } = planOf(step);
  const requests = step.requests.map(async (request, version) => {
    await line.wait(request.afterMs);
    if (version % 2 === 1) await line.lookUp(name, run, false);
    if ('cancels' in request) {
      await line.request({ client, what: 'cancel', name }, ({ runs }) =>
        runs.cancel(run).then(succeed),
      );
      return;
    }
    const { path: node } = must(waits[request.wait], 'The run has the wait');
    await resume(line, { client, name, run, node, version, hasKey: request.hasKey });
    if (request.againAfterMs === undefined) return;
    await line.wait(request.againAfterMs);
    await resume(line, { client, name, run, node, version, hasKey: request.hasKey });
  });
  await Promise.all([
    ...requests,
    line.wait(LOOK_UP_AFTER_MS).then(() => line.lookUp(name, run, false)),
    againAfterMs !== undefined && line.wait(againAfterMs).then(start),
    step.isDeleted === true &&
      line.request({ client, what: 'delete definitions', name }, (own) =>
        deleteDefinitions(own, step),
      ),
  ]);
}

/** Returns the function that resumes each long wait once, also in a run whose 202 was lost. */
export function resumeLongWaits(line: ServiceLine, steps: readonly ClientStep[]) {
  const waiting = steps.filter((step) => step.do === 'run-with-waits' || step.do === 'limited');
  const names = new Set(waiting.map(({ name }) => name));
  const done = new Set<string>();
  return async (runs: readonly RunRecord[]): Promise<void> => {
    for (const { id: run, program, waits = [] } of runs) {
      const { name } = program;
      if (!names.has(name) || waits.length === 0) continue;
      const longMs = (await line.nowMs()) + LONG_WAIT_MS;
      const open = waits.find(
        ({ node, until }) => parseTime(until) > longMs && !done.has(run + node),
      );
      if (open === undefined) continue;
      const version = FIRST_VALUE_AT_REST + done.add(run + open.node).size;
      await line.lookUp(name, run, false);
      await resume(line, { client: 0, name, run, node: open.node, version });
    }
  };
}
