/**
 * Turns a recorded run into an experiment. The recording supplies the initial state, the clocks and the
 * order. The production roles then decide every read, and the outcome is compared with the recording.
 */
import { getCluster, getDag, getFunction, getProgram, getTrace } from '@stormglass/client';
import {
  type InvocationStatus,
  type InvocationTrace,
  type KeyState,
  type Timeline,
  timelineOf,
} from '@stormglass/contract';
import { type Experiment, LAB_STEPS_MAX } from '@stormglass/contract/lab';
import { isNestedPath, wallMsOf } from '@stormglass/core';
import { programOf } from '@stormglass/lab/races';
import type { Comparison, ReplayReport } from '../replay-report.ts';
import { compareReplay } from './compare-replay.ts';
import { cuesOf, type Timing } from './cues.ts';
import { keyPastsOf } from './key-past.ts';
import { loadCallees } from './load-callees.ts';
import { inputsOfRun } from './run-inputs.ts';
import { loadResponses } from './recorded-responses.ts';
import { recordedSetup } from './recorded-setup.ts';
import { unwrapResponse, checkedExperiment, checkKeyCount, type Sources } from './sources.ts';
import { loadWholeValues } from './whole-values.ts';
import { withArtifact } from './with-artifact.ts';
import { withReplicas } from './with-replicas.ts';
import { withServerData, withServerIndexes } from './with-server-data.ts';
import { writeStampsOf } from './write-stamps.ts';

export interface Replay {
  readonly experiment: Experiment;
  readonly report: ReplayReport;
}

/** The history does not pin the callees of `cloud.invoke`, so they are today's. */
export async function loadProgram(
  { client }: Sources,
  status: InvocationStatus,
  invoked: readonly string[] = [],
): Promise<Experiment> {
  const [{ dag, functions, subDags = [] }, { storage }] = await Promise.all([
    unwrapResponse(getProgram(client, status.invocation)),
    unwrapResponse(getCluster(client)),
  ]);
  const name = dag?.name ?? functions[0]?.name ?? '';
  const graph = dag ?? {
    nodes: [{ id: name, function: name }],
    onFailure: functions[0]?.onFailure,
  };
  const loaders = {
    function: async (wanted: string) => {
      const ran = functions.find((fn) => fn.name === wanted);
      return ran === undefined
        ? withArtifact(client, await unwrapResponse(getFunction(client, wanted)))
        : withArtifact(client, ran, ran.current?.name);
    },
    dag: async (wanted: string) =>
      subDags.find((subDag) => subDag.name === wanted) ?? unwrapResponse(getDag(client, wanted)),
  };
  const program = checkedExperiment({
    ...programOf(name, graph, await loadCallees(loaders, graph, invoked)),
    arguments: inputsOfRun({ ...status, function: name }),
    level: status.consistency,
    storages: storage.map(({ id }) => id),
    startMs: Date.parse(status.startedAt),
  });
  return withServerIndexes(client, program);
}

function whyIncomplete({ missing, events }: InvocationTrace): string | undefined {
  if (events.some(({ kind }) => kind === 'events.omitted'))
    return 'Some of its reads and writes were only counted.';
  if (events.some(({ kind }) => kind === 'invocation.suspended'))
    return 'It was suspended at a wait, and a replay cannot follow a run past a checkpoint.';
  return missing ?? (events.length === 0 ? 'It has not begun yet.' : undefined);
}

/** The history does not keep a run's `store` option. It shows as a put of the result that no code makes. */
function storeKeyOf({ divergence }: Comparison, { ownRecords }: Timeline): string | undefined {
  const write = divergence?.missing;
  if (write?.kind !== 'cache.write') return undefined;
  const end = ownRecords.findLast((record) => record.kind === 'function.finished');
  const isResult =
    end?.node === write.node && (end?.result ?? 'null').startsWith(write.preview ?? '');
  return isResult ? write.key : undefined;
}

/** The number of Lab steps up to the step of the recording that has the event `seq`. */
function stepAt(
  { moments, bySeq }: Timeline,
  { steps }: Comparison,
  seq: number,
): number | undefined {
  const head = bySeq.get(seq);
  return (
    head &&
    moments
      .filter(({ step }) => step <= head.step)
      .reduce((last, { record }) => Math.max(last, steps.get(record.seq) ?? 0), 0)
  );
}

async function replay(sources: Sources, program: Experiment, trace: InvocationTrace) {
  const timeline = timelineOf(trace);
  checkKeyCount(timeline.byKey.size);
  if (timeline.steps.length > LAB_STEPS_MAX)
    throw new Error(
      `It has ${timeline.steps.length} steps. The Lab plays at most ${LAB_STEPS_MAX}.`,
    );
  const { startMs = 0 } = program;
  const pasts = keyPastsOf(timeline);
  const keys = await loadWholeValues(sources.client, pasts);
  const stamps = writeStampsOf(timeline, pasts, startMs);
  const setup = checkedExperiment({
    ...program,
    ...recordedSetup(timeline, keys, program.workers),
    ...withReplicas(
      program,
      Array.from(timeline.replicas, ([key, nodes]) => [key, nodes.length]),
    ),
    stamps,
  });
  const unknown = new Map(keys.map((values) => [values.past.key, values.unknown]));
  const follow = async (timing: Timing) => {
    const played = await sources.play(setup, { cues: cuesOf(timeline, pasts, timing) });
    return {
      ...compareReplay(timeline, played, unknown),
      lines: played.steps.map(({ line }) => line),
    };
  };
  const first = await follow('as-recorded');
  const second = first.sameReads === first.reads ? first : await follow('on-demand');
  const best = second.sameReads > first.sameReads ? second : first;
  const recorded = { ...setup, store: storeKeyOf(best, timeline), schedule: best.lines.join('\n') };
  // Other interleavings may read other keys. Their values of then are known if they have not been written
  // since.
  const accepts = ({ siblings }: KeyState): boolean =>
    siblings?.every(({ timestamp }) => wallMsOf(timestamp) < startMs) ?? false;
  // The recorded interleaving is complete without those keys, so it opens even if another exceeds a limit.
  const experiment = await withServerData(sources, recorded, {
    settled: unknown.keys(),
    accepts,
  }).catch(() => recorded);
  return {
    experiment,
    comparison: compareReplay(timeline, await sources.play(experiment), unknown),
  };
}

/** The trace as if its last attempt had been the only one. */
function lastAttemptOf(trace: InvocationTrace, last: number): InvocationTrace {
  const events = trace.events.flatMap((event): InvocationTrace['events'] => {
    if (event.kind === 'cluster.changed') return [];
    if (event.of === 'others' || !('attempt' in event)) return [event];
    return event.attempt === last ? [{ ...event, attempt: 1 }] : [];
  });
  return { ...trace, events };
}

/** A server also starts a run again for reasons that the Lab does not have, such as a busy worker. */
async function replayAttempts(sources: Sources, program: Experiment, trace: InvocationTrace) {
  const whole = { ...(await replay(sources, program, trace)), omittedAttempts: 0 };
  const last = trace.events.findLast((event) => event.kind === 'invocation.started')?.attempt ?? 1;
  if (last === 1 || whole.comparison.divergence === undefined) return whole;
  const alone = await replay(sources, program, lastAttemptOf(trace, last));
  return alone.comparison.divergence === undefined
    ? { ...alone, omittedAttempts: last - 1 }
    : whole;
}

/** Opens at the event `seq` or else at the end, but not beyond the first difference. */
export async function replayRun(
  sources: Sources,
  run: InvocationStatus,
  seq?: number,
): Promise<Replay> {
  const trace = await unwrapResponse(getTrace(sources.client, run.invocation, { with: 'keys' }));
  const called = trace.events.flatMap((event) =>
    event.kind === 'function.started' && event.of === undefined && isNestedPath(event.node ?? '')
      ? event.function
      : [],
  );
  const code = await loadProgram(sources, run, [...new Set(called)]);
  const program = { ...code, responses: await loadResponses(sources.client, trace) };
  const reason = whyIncomplete(trace);
  if (reason !== undefined) {
    const experiment = await withServerData(sources, { ...program, startMs: undefined });
    return { experiment, report: { kind: 'unrecorded', reason } };
  }
  const { experiment, comparison, omittedAttempts } = await replayAttempts(sources, program, trace);
  const { reads, sameReads, divergence } = comparison;
  const stops = [
    seq === undefined ? undefined : stepAt(timelineOf(trace), comparison, seq),
    divergence?.step,
  ];
  const [step] = stops.filter((stop) => stop !== undefined).toSorted((a, b) => a - b);
  return {
    experiment: {
      ...experiment,
      view: { step, key: step === divergence?.step ? divergence?.key : undefined },
    },
    report: { kind: 'replayed', reads, sameReads, divergence, omittedAttempts },
  };
}
