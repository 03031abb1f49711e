/**
 * Turns the events of runs into OpenTelemetry spans: one for a run, one below it for each call of a node
 * and each retry, and one below that for each nested call and `fetch`.
 * Names of keys leave the server this way, but no values.
 */
import {
  type Attributes,
  type HrTime,
  ROOT_CONTEXT,
  type Span,
  SpanKind,
  SpanStatusCode,
  trace,
  type Tracer,
} from '@opentelemetry/api';
import { entriesOf, type LogEntry, type RuntimeEvent } from '@stormglass/contract';
import type { Answered } from '@stormglass/control';
import { type InvocationId, MAIN_SPACE, outerPathsOf, type SpaceId } from '@stormglass/core';
import { LRUCache } from 'lru-cache';
import { callerOf, type RunIds } from './run-context.ts';

/** Whether a schedule has started a run that is in progress. */
export type IsScheduled = (space: SpaceId, invocation: InvocationId) => boolean;

type EventOf<Kind> = Extract<RuntimeEvent, { kind: Kind }>;

/** More than all machines run at a time. The oldest are then runs whose machine has died. */
const RUNS_MAX = 50_000;
/** A commit is answered once it is recorded, so the merges at other storage nodes may follow the end. */
const LINGER_MS = 500;
const FUNCTION_LABEL = 'function:';

interface Run {
  readonly span: Span;
  /** Fixed for the run, so that a jump of the clock changes no duration. */
  readonly originMs: number;
  /** The calls in progress, by attempt and path. */
  readonly calls: Map<string, Span>;
  lastAt: number;
  endedAt: number | undefined;
}

const callOf = ({ attempt, node }: { attempt: number; node?: string | undefined }): string =>
  `${attempt} ${node}`;

const under = (span: Span) => trace.setSpan(ROOT_CONTEXT, span);

/** The span of the nearest call above this one, or else that of the run. */
const parentOf = (run: Run, { attempt, node = '' }: Parameters<typeof callOf>[0]): Span =>
  outerPathsOf(node)
    .map((outer) => run.calls.get(callOf({ attempt, node: outer })))
    .find((span) => span !== undefined) ?? run.span;

function timeOf({ originMs }: Pick<Run, 'originMs'>, at: number): HrTime {
  const us = Math.round(originMs * 1_000 + at);
  return [Math.floor(us / 1e6), (us % 1e6) * 1_000];
}

function markFailed(span: Span, type: string, message: string): void {
  span.setAttribute('error.type', type).setStatus({ code: SpanStatusCode.ERROR, message });
}

export class RunSpans {
  readonly #tracer: Tracer;
  readonly #originMs: () => number;
  readonly #ids: RunIds;
  readonly #isScheduled: IsScheduled;
  /** An answer may overtake the events of its run, so it waits here for the span's end. */
  readonly #answers = new LRUCache<InvocationId, Answered>({ max: RUNS_MAX });
  readonly #runs = new LRUCache<InvocationId, Run>({
    max: RUNS_MAX,
    dispose: (run, invocation) => this.#end(run, invocation),
  });

  /** @param originMs gives the wall time from which `at` of events counts */
  constructor(tracer: Tracer, originMs: () => number, ids: RunIds, isScheduled: IsScheduled) {
    this.#ids = ids;
    this.#isScheduled = isScheduled;
    this.#tracer = tracer;
    this.#originMs = originMs;
  }

  /** The events of a run that the sampler has dropped are not even parsed. */
  readonly add = (entry: LogEntry): void => {
    const { invocation, kind } = entry;
    if (invocation === undefined) return;
    const run = this.#runs.get(invocation);
    if (run === undefined) {
      const event = kind === 'invocation.started' ? entry.event() : undefined;
      if (event?.kind === 'invocation.started' && event.cause === undefined)
        this.#startRun(event, entry);
      return;
    }
    for (const part of entriesOf(entry)) {
      run.lastAt = part.at;
      this.#follow(run, part.event(), part.at);
    }
  };

  readonly addAnswer = (answer: Answered): void => {
    this.#answers.set(answer.invocation, answer);
  };

  /** Ends the spans of all runs, also of those in progress. */
  close(): void {
    this.#runs.clear();
  }

  #startRun(event: EventOf<'invocation.started'>, { at, space }: LogEntry): void {
    const { dag, invocation, traceparent } = event;
    const isFunction = dag.startsWith(FUNCTION_LABEL);
    const name = isFunction ? dag.slice(FUNCTION_LABEL.length) : dag;
    const isScheduled = this.#isScheduled(space ?? MAIN_SPACE, invocation);
    const attributes = {
      'faas.invocation_id': invocation,
      'faas.trigger': isScheduled ? 'timer' : 'other',
      [isFunction ? 'stormglass.function' : 'stormglass.dag']: name,
      'stormglass.consistency': event.consistency,
      'stormglass.space': space ?? MAIN_SPACE,
    };
    const kind = isScheduled ? SpanKind.INTERNAL : SpanKind.SERVER;
    const originMs = this.#originMs();
    const options = { kind, startTime: timeOf({ originMs }, at), attributes };
    const span = this.#ids.forRun(invocation, () =>
      this.#tracer.startSpan(`run ${name}`, options, callerOf(traceparent)),
    );
    if (span.isRecording())
      this.#runs.set(invocation, {
        span,
        originMs,
        calls: new Map(),
        lastAt: at,
        endedAt: undefined,
      });
  }

  #follow(run: Run, event: RuntimeEvent, at: number): void {
    const note = (span: Span | undefined, name: string, attributes: Attributes): void =>
      void (span ?? run.span).addEvent(name, attributes, timeOf(run, at));
    if (event.kind === 'function.started') this.#startCall(run, event, at);
    else if (event.kind === 'function.finished') this.#finishCall(run, event, at);
    else if (event.kind === 'fetch.finished') this.#addFetch(run, event, at);
    else if (event.kind === 'invocation.finished') this.#finishRun(run, event, at);
    else if (event.kind === 'invocation.started')
      note(run.span, 'attempt', {
        'stormglass.attempt': event.attempt,
        'stormglass.cause': event.cause,
      });
    else if (event.kind === 'function.skipped')
      note(parentOf(run, event), 'skip', {
        'stormglass.node': event.node,
        'stormglass.cause': event.because,
      });
    else if (event.kind === 'function.retried')
      note(parentOf(run, event), 'retry', {
        'stormglass.node': event.node,
        'stormglass.retry': event.retry,
        'stormglass.delay_ms': event.delayMs,
      });
    else if (event.kind === 'commit.refused')
      note(run.span, 'refusal', { 'stormglass.key': event.key, 'stormglass.cause': event.because });
    else if (event.kind === 'cache.read')
      note(run.calls.get(callOf(event)), 'read', {
        'stormglass.key': event.key,
        'stormglass.outcome': event.outcome,
        'stormglass.version': JSON.stringify(event.version),
        'stormglass.bytes': event.bytes,
        'stormglass.duration_us': event.durationUs,
      });
    else if (event.kind === 'cache.write')
      note(run.calls.get(callOf(event)), 'write', {
        'stormglass.key': event.key,
        'stormglass.operation': event.operation,
        'stormglass.bytes': event.bytes,
      });
    else if (event.kind === 'storage.merged')
      note(run.span, 'commit', {
        'stormglass.key': event.key,
        'stormglass.storage': event.storage,
        'stormglass.version': JSON.stringify(event.after),
        'stormglass.relation': event.relation,
      });
  }

  #startCall(run: Run, event: EventOf<'function.started'>, at: number): void {
    const attributes = {
      'stormglass.node': event.node,
      [event.dag === undefined ? 'stormglass.function' : 'stormglass.dag']: event.function,
      'stormglass.retry': event.retry,
      'stormglass.items': event.items,
      'stormglass.worker': event.worker,
      'stormglass.attempt': event.attempt,
    };
    const options = { startTime: timeOf(run, at), attributes };
    const span = this.#tracer.startSpan(
      event.node ?? event.function,
      options,
      under(parentOf(run, event)),
    );
    run.calls.set(callOf(event), span);
  }

  #finishCall(run: Run, event: EventOf<'function.finished'>, at: number): void {
    const { calls } = run;
    const span = calls.get(callOf(event));
    if (span === undefined) return;
    calls.delete(callOf(event));
    span.setAttribute('stormglass.status', event.status);
    const { error } = event;
    if (error !== undefined && event.status === 'failed') {
      const { name, message, stack } = error;
      span.recordException({ name, message, ...(stack && { stack }) }, timeOf(run, at));
      markFailed(span, error.type, message);
    }
    span.end(timeOf(run, at));
  }

  #addFetch(run: Run, event: EventOf<'fetch.finished'>, at: number): void {
    const { method, status, error, notSent } = event;
    if (notSent !== undefined) return;
    const url = URL.parse(event.url);
    const attributes = {
      'http.request.method': method,
      'http.response.status_code': status,
      // Without the query, which often has values.
      'url.full': url === null ? undefined : url.origin + url.pathname,
      'server.address': url?.hostname,
      'stormglass.replayed': event.replayed,
    };
    const span = this.#tracer.startSpan(
      method,
      { kind: SpanKind.CLIENT, startTime: timeOf(run, at - event.durationUs), attributes },
      under(run.calls.get(callOf(event)) ?? run.span),
    );
    if (status === undefined || status >= 400) markFailed(span, error ?? String(status), '');
    span.end(timeOf(run, at));
  }

  #finishRun(run: Run, event: EventOf<'invocation.finished'>, at: number): void {
    const { status, attempts, error, invocation } = event;
    run.endedAt = at;
    run.span.setAttributes({ 'stormglass.status': status, 'stormglass.attempts': attempts });
    if (error !== undefined && status === 'failed') markFailed(run.span, error.type, error.detail);
    setTimeout(() => this.#runs.delete(invocation), LINGER_MS).unref();
  }

  #end(run: Run, invocation: InvocationId): void {
    const { span, calls, endedAt, lastAt } = run;
    const answer = this.#answers.get(invocation);
    this.#answers.delete(invocation);
    if (answer !== undefined)
      span.setAttributes({
        'faas.trigger': 'http',
        'http.request.method': answer.method,
        'http.route': answer.route,
        'http.response.status_code': answer.status,
      });
    const endTime = timeOf(run, endedAt ?? lastAt);
    for (const call of calls.values()) call.setAttribute('stormglass.status', 'lost').end(endTime);
    if (endedAt === undefined) span.setAttribute('stormglass.status', 'lost');
    span.end(endTime);
  }
}
