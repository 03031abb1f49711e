/**
 * The events of calls and triggers.
 */
import {
  PREVIEW_LENGTH_MAX,
  type RuntimeEvent,
  toVersionVector,
  toVersionVectors,
  type VersionVectors,
} from '@stormglass/contract';
import {
  copyOfText,
  type EncodedValue,
  type NodeId,
  type Session,
  setOwn,
  type SkipReason,
  versionOf,
} from '@stormglass/core';
import { ACCESSES_TRACED_MAX, CLOCK_CHANGES_TRACED_MAX } from '../../limits.ts';
import type { Outcome } from '../../ports/function-host.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Call } from './local-attempt.ts';
import type { Trigger } from './trigger-inbox.ts';

/** Writes listed in `function.triggered`. Bounded, because every trigger of a chain repeats them. */
const WRITES_SHOWN_MAX = 64;
/** The maximum length of an argument or a result in the events of a run with `keepsResults`. */
const KEPT_LENGTH_MAX = 256 * 1024;

type FinishedEvent = Extract<RuntimeEvent, { kind: 'function.finished' }>;
type Origin = Pick<Call, 'local' | 'path' | 'worker' | 'executor'>;

/** A function call, or a composite call that consists of nested calls. */
export interface TracedCall
  extends Origin, Pick<Call, 'retry' | 'startedUs' | 'session' | 'clock' | 'usesSeed'> {
  readonly definition: {
    readonly name: string;
    readonly parameters: readonly { readonly name: string }[];
  };
}

export type TracedOutcome =
  | (Exclude<Outcome, { status: 'cut-off' }> & { readonly isTimedOut?: true | undefined })
  | { readonly status: 'cancelled' };

export const originOf = ({ local, path, worker, executor }: Origin) => ({
  space: local.space,
  invocation: local.invocation,
  attempt: local.attempt,
  node: path,
  worker,
  executor,
});

export function emitStarted(
  { events }: Ports,
  call: TracedCall,
  values: readonly (EncodedValue | undefined)[],
  nested?: { readonly dag?: string; readonly items?: number; readonly given?: true },
): void {
  if (!call.local.trace || !events.isListening('function.started')) return;
  const previews: Record<string, string> = {};
  call.definition.parameters.forEach(({ name }, index) => {
    const value = values[index];
    if (value !== undefined) setOwn(previews, name, preview(value, call));
  });
  events.emit({
    kind: 'function.started',
    ...originOf(call),
    function: call.definition.name,
    arguments: previews,
    ...(call.retry > 0 && { retry: call.retry }),
    ...nested,
  });
}

export function emitSkipped({ events }: Ports, origin: Origin, reason: SkipReason): void {
  if (!origin.local.trace || !events.isListening('function.skipped')) return;
  events.emit({
    kind: 'function.skipped',
    ...originOf(origin),
    because: reason.because,
    ...('parameter' in reason && { parameter: reason.parameter }),
    ...('from' in reason && { from: reason.from }),
  });
}

/** @param isDropped whether the call's writes are dropped, so that the attempt can continue without them */
export function emitFinished(
  { events, clock }: Ports,
  call: TracedCall,
  outcome: TracedOutcome,
  isDropped: boolean,
): void {
  if (!call.local.trace || !events.isListening('function.finished')) return;
  events.emit({
    kind: 'function.finished',
    ...originOf(call),
    function: call.definition.name,
    durationUs: clock.nowUs() - call.startedUs,
    ...describeOutcome(outcome, call),
    ...(call.retry > 0 && { retry: call.retry }),
    ...(call.clock && { clock: call.clock.slice(0, CLOCK_CHANGES_TRACED_MAX) }),
    ...(call.usesSeed && { usedSeed: true }),
    ...(isDropped && droppedFields(call.session)),
  });
}

function droppedFields({ lasting }: Session): Pick<FinishedEvent, 'dropped' | 'flushed'> {
  const flushed = lasting && versionsOf(lasting.writes, ACCESSES_TRACED_MAX);
  return { dropped: true, ...(flushed && { flushed }) };
}

const describeOutcome = (
  outcome: TracedOutcome,
  origin: Origin,
): Pick<FinishedEvent, 'status' | 'result' | 'error' | 'timedOut'> => {
  switch (outcome.status) {
    case 'cancelled':
      return { status: 'cancelled' };
    case 'returned':
      return {
        status: 'succeeded',
        result: outcome.value === undefined ? undefined : preview(outcome.value, origin),
        ...(outcome.isTimedOut && { timedOut: true }),
      };
    case 'failed': {
      const { type, detail, error } = outcome.failure;
      return {
        status: 'failed',
        error: {
          type,
          name: error?.name ?? type,
          message: error?.message ?? detail,
          ...(error?.code === undefined ? {} : { code: error.code }),
          stack: error?.stack,
          ...(error?.file === undefined ? {} : { file: error.file }),
          line: error?.line,
          column: error?.column,
        },
      };
    }
  }
};

/**
 * Truncates a value for an event. The result is a copy, because a slice would keep the whole value in memory
 * until the event is sent.
 */
function preview(text: EncodedValue, { local, path }: Origin): string {
  if (text.length <= PREVIEW_LENGTH_MAX) return text;
  // A trace may have a thousand nested calls, so only the DAG's own nodes keep more.
  const isKept = local.start.keepsResults === true && local.start.schedule.has(path);
  const lengthMax = isKept ? KEPT_LENGTH_MAX : PREVIEW_LENGTH_MAX;
  return text.length <= lengthMax ? text : copyOfText(text.slice(0, lengthMax));
}

export function emitTriggered(
  { events }: Ports,
  { local, path, worker, executor }: Origin,
  to: NodeId,
  { session, value, taken }: Pick<Trigger, 'session' | 'value' | 'taken'>,
): void {
  const readSet = [...session.reads].map(
    ([key, { version, holders }]) =>
      [key, { version: toVersionVector(version), cache: holders[0] ?? worker }] as const,
  );
  const requirements = new Map(
    [...session.readRequirements].map(([key, { clock }]) => [key, clock]),
  );
  const length = (taken ?? [{ value }]).reduce((sum, one) => sum + (one.value?.length ?? 0), 0);
  events.emit({
    kind: 'function.triggered',
    space: local.space,
    invocation: local.invocation,
    attempt: local.attempt,
    worker,
    executor,
    from: path,
    to,
    bytes: length + metadataBytes(session),
    readSet: Object.fromEntries(readSet),
    dependencies: toVersionVectors(requirements),
    writes: versionsOf(session.writes, WRITES_SHOWN_MAX),
    writeCount: session.writes.size > WRITES_SHOWN_MAX ? session.writes.size : undefined,
    ...(taken && { taken: taken.length > 0, edges: taken.map(({ edge }) => edge) }),
  });
}

function versionsOf(writes: Session['writes'], countMax: number): VersionVectors | undefined {
  if (writes.size === 0) return undefined;
  const shown = writes.entries().take(countMax);
  return toVersionVectors(new Map(shown.map(([key, capsule]) => [key, versionOf(capsule)])));
}

/** Approximate wire size of the session's read metadata: the keys, and 9 bytes per clock entry. */
const metadataBytes = (session: Session): number => {
  let bytes = 0;
  for (const [key, { version }] of session.reads) bytes += key.length + 9 * version.size;
  for (const [key, { clock }] of session.readRequirements) bytes += key.length + 9 * clock.size;
  return bytes;
};
