/** Calls a DAG again and again from the browser, through ordinary invocations. */
import { type ApiResult, invokeDag } from '@stormglass/client';
import { type Draft, draftIdOf, type Problem } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { type Backend, nowOf, perBackend } from '../backend/backend.ts';
import { argumentsOfCall, CALLERS_MAX, type TrafficPlan } from './traffic-plan.ts';
import { type Traffic, trafficStoreOf } from './traffic-store.ts';

/** The store changes at this pace, and not with each of hundreds of answers a second. */
const PUBLISH_INTERVAL_MS = 250;
/** The pause after a fault of the server or the network that names no `Retry-After`. */
const FAULT_PAUSE_MS = 500;

/** Refusals of the request itself, which every further call would meet too. */
const isFinal = ({ type, status }: Problem): boolean =>
  [400, 401, 403, 404].includes(status) && type !== 'invalid-session';

const isPutOff = ({ type, status }: Problem): boolean => type === 'overloaded' || status === 429;

/** Resolves early when the signal aborts. */
function pause(delayMs: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, signal.aborted ? 0 : delayMs);
    signal.addEventListener('abort', end);
  });
}

function counted(traffic: Traffic, result: ApiResult<unknown>, tookMs: number): Traffic {
  const longestMs = Math.max(traffic.longestMs, tookMs);
  if (result.ok) return { ...traffic, longestMs, answered: traffic.answered + 1 };
  const { problem, retryAfterMs } = result;
  const pauses = traffic.pauses + (retryAfterMs === undefined ? 0 : 1);
  if (retryAfterMs !== undefined && isPutOff(problem)) return { ...traffic, pauses };
  return { ...traffic, longestMs, pauses, failed: traffic.failed + 1, lastFailure: problem.detail };
}

const latestOf = perBackend(() => ({ requests: new AbortController() }));

/** Stops the traffic, gives up its calls in progress, and takes it off the screen. */
export function dismissTraffic(backend: Backend): void {
  trafficStoreOf(backend).getState()?.stop();
  latestOf(backend).requests.abort();
  trafficStoreOf(backend).setState(undefined, true);
}

/**
 * Replaces any earlier traffic. The calls name no level, so they have that of the DAG or its draft. Resolves
 * when the last call has been answered.
 */
export async function sendTraffic(
  backend: Backend,
  dag: DagName,
  plan: TrafficPlan,
  draft?: Draft,
): Promise<void> {
  dismissTraffic(backend);
  latestOf(backend).requests = new AbortController();
  const { signal } = latestOf(backend).requests;
  const sending = new AbortController();
  const startMs = performance.now();
  const durationMs = plan.seconds * 1_000;
  let calls = 0;
  let traffic: Traffic = {
    dag,
    draftId: draft && draftIdOf(draft),
    status: 'sending',
    callers: Math.min(plan.callers, CALLERS_MAX),
    startedAtMs: nowOf(backend).getTime(),
    durationMs,
    elapsedMs: 0,
    answered: 0,
    failed: 0,
    pauses: 0,
    longestMs: 0,
    stop,
  };

  function publish() {
    if (traffic.status === 'sending')
      traffic = { ...traffic, elapsedMs: Math.min(durationMs, performance.now() - startMs) };
    if (!signal.aborted) trafficStoreOf(backend).setState(traffic, true);
  }

  function stop() {
    sending.abort();
    publish();
    traffic = { ...traffic, status: 'ended' };
    publish();
  }

  // A hidden tab's timers are late, so each caller also reads the clock.
  const isOver = () => sending.signal.aborted || performance.now() - startMs >= durationMs;

  async function call() {
    let session: string | undefined;
    while (!isOver()) {
      calls += 1;
      const sentMs = performance.now();
      const body = { arguments: argumentsOfCall(plan, calls), session, draft };
      const result = await invokeDag(backend, dag, body, { signal });
      traffic = counted(traffic, result, performance.now() - sentMs);
      if (result.ok) {
        ({ session } = result.value);
        continue;
      }
      const { problem, retryAfterMs } = result;
      if (isFinal(problem)) stop();
      else if (problem.type === 'invalid-session') session = undefined;
      else if (retryAfterMs !== undefined || problem.status === 0 || problem.status >= 500)
        await pause(retryAfterMs ?? FAULT_PAUSE_MS, sending.signal);
    }
  }

  publish();
  const ticker = setInterval(publish, PUBLISH_INTERVAL_MS);
  const deadline = setTimeout(stop, durationMs);
  await Promise.all(Array.from({ length: traffic.callers }, call));
  clearInterval(ticker);
  clearTimeout(deadline);
  stop();
}
