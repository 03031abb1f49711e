/**
 * Counts the requests that a family has sent, over all attempts, tries and retries.
 */
import type { RecordOf, RequestEffect } from '@stormglass/contract';
import { countDeliveries } from '@stormglass/core';
import { hostOfUrl, isSafeRequest, keyKindOf } from '@stormglass/runtime';
import { hasRunEnded, keySourceOf } from '../protocol/run-record.ts';
import {
  attemptOf,
  committedSegmentsOf,
  neverRunsAgain,
  newestAttemptsOf,
  type TracedRun,
} from './traced-run.ts';

type Fetch = RecordOf<'fetch.finished'>;

interface Sent {
  /** Empty for a request without a key, and absent if its event does not say. */
  readonly key: string | undefined;
  readonly invocation: string;
  /** Names one try of the call, in one attempt of one run. */
  readonly call: string;
  readonly isByDryRun?: boolean | undefined;
  readonly event: Fetch;
  readonly isCommitted: boolean;
}

const nameOf = ({ node, method, url }: Fetch): string => JSON.stringify([node, method, url]);

/** The run's requests, each listed once even if several attempts received its response. */
function sentBy(traced: TracedRun): Sent[] {
  const { run, events } = traced;
  const segments = committedSegmentsOf(traced);
  const isFinal = neverRunsAgain(run, events);
  const tries = new Map<string, number>();
  const numbers = new Set<string>();
  const sent: Sent[] = [];
  for (const event of events) {
    if (event.kind === 'function.started') {
      const place = `${attemptOf(event)} ${event.node}`;
      tries.set(place, (tries.get(place) ?? 0) + 1);
    }
    if (event.kind !== 'fetch.finished' || event.notSent !== undefined) continue;
    const { segment = 1, replayed, request, idempotencyKey: key } = event;
    const number = `${segment} ${request}`;
    const isOfEarlier = replayed || event.error === 'interrupted';
    if (isOfEarlier && numbers.has(number)) continue;
    numbers.add(number);
    // An earlier attempt sent this request. If that attempt gave up on it, it logged an event too, so drop
    // that.
    const givenUp = isOfEarlier
      ? sent.findIndex(
          ({ event: earlier }) =>
            earlier.request === undefined &&
            earlier.segment === event.segment &&
            earlier.attempt < event.attempt &&
            nameOf(earlier) === nameOf(event),
        )
      : -1;
    if (givenUp >= 0) sent.splice(givenUp, 1);
    const place = `${attemptOf(event)} ${event.node}`;
    const call = `${run.id} ${place} ${tries.get(place)}`;
    sent.push({
      event,
      key,
      call,
      invocation: run.id,
      isCommitted: segment <= segments || isFinal,
    });
  }
  return sent;
}

/** The calls that were stopped or lost. A request that was in flight then has no event in that attempt. */
function interruptedCallsOf(traced: TracedRun): RecordOf<'function.started'>[] {
  const { run, events, silentFunctions } = traced;
  const open = new Map<string, RecordOf<'function.started'>>();
  for (const event of events) {
    if (event.kind === 'function.started') {
      const isCode = (event.dag ?? event.items ?? event.given) === undefined;
      if (isCode && !silentFunctions.has(event.function))
        open.set(`${attemptOf(event)} ${event.node}`, event);
    } else if (event.kind === 'function.finished' && event.status !== 'cancelled')
      open.delete(`${attemptOf(event)} ${event.node}`);
  }
  const isNewest = newestAttemptsOf(traced);
  const segments = committedSegmentsOf(traced);
  return [...open.values()].filter(
    (call) => !isNewest(call) || (hasRunEnded(run) && (call.segment ?? 1) > segments),
  );
}

/** Why the run may have sent requests that are missing from its events. */
export function whyRequestsUnknown(traced: TracedRun): string | undefined {
  const { events, missing } = traced;
  if (missing !== undefined) return missing;
  if (
    events.some(
      (event) => event.kind === 'events.omitted' && (event.requests ?? 0) + (event.calls ?? 0) > 0,
    )
  )
    return 'Its trace leaves out some calls or requests.';
  if (traced.wasCutOff && traced.silentFunctions.size < traced.program.functions.length)
    return 'A server stopped during the run, so a request may have been sent that is not in its trace.';
  const isNewest = newestAttemptsOf(traced);
  const interrupted = interruptedCallsOf(traced);
  const stopped = interrupted.find(isNewest);
  if (stopped !== undefined)
    return `${stopped.node} was stopped while it ran, and may have had a request in flight.`;
  // The next attempt reports an interrupted request only if it makes the same request again.
  const mark = events
    .filter((event) => event.kind === 'log')
    .find((event) => event.repeatedRequest);
  return mark?.repeatedRequest !== undefined && interrupted.length > 0
    ? `An abandoned attempt may have had a request to ${mark.repeatedRequest.host} in flight.`
    : undefined;
}

function outcomesOf(sent: readonly Sent[]): RequestEffect['outcomes'] {
  const byOutcome = Map.groupBy(sent, ({ event }) => event.status ?? event.error);
  return Array.from(byOutcome, ([outcome, { length: count }]) =>
    typeof outcome === 'number' ? { status: outcome, count } : { error: outcome, count },
  );
}

/** Whether a retry would send these requests with the same idempotency keys. */
function kindOfKeys(sent: readonly Sent[], firstRun: string): RequestEffect['idempotencyKey'] {
  if (sent.some(({ key }) => key === undefined)) return 'unknown';
  const byKey = Map.groupBy(sent, ({ key }) => key);
  if (byKey.has('')) return keyKindOf(sent, firstRun);
  // One call may send several requests to one URL, each with a key of its own.
  const isStaying = Map.groupBy(sent, ({ call }) => call)
    .values()
    .some((ofCall) => new Set(ofCall.map(({ key }) => key)).size === byKey.size);
  if (!isStaying) return 'changed';
  // A dry run is given its inputs, so its key proves nothing about a retry, which computes them again.
  const isConstant = (uses: readonly Sent[]): boolean =>
    keyKindOf(
      uses.filter(({ isByDryRun }) => isByDryRun !== true),
      firstRun,
    ) === 'constant';
  return byKey.values().every(isConstant) ? 'constant' : 'unproven';
}

/** The calls that were interrupted, and whose next attempt was not notified of any earlier request. */
function uncountedCallsOf(traced: TracedRun): (string | undefined)[] {
  const replayed = new Set(
    traced.events.flatMap((event) =>
      event.kind === 'fetch.finished' && (event.replayed || event.error === 'interrupted')
        ? [event.node]
        : [],
    ),
  );
  return interruptedCallsOf(traced).flatMap(({ node }) => (replayed.has(node) ? [] : [node]));
}

/**
 * @param dryRuns the dry runs that sent requests with the family's keys. Their safe requests are not counted
 */
export function requestsOf(
  runs: readonly TracedRun[],
  dryRuns: readonly TracedRun[],
  isHarmless: (host: string) => boolean,
): RequestEffect[] {
  const byDryRuns = dryRuns
    .flatMap(sentBy)
    .filter(({ event }) => !isSafeRequest(event))
    .map((one) => ({ ...one, isByDryRun: true }));
  const groups = Map.groupBy([...runs.flatMap(sentBy), ...byDryRuns], ({ event }) => nameOf(event));
  if (groups.size === 0) return [];
  const firstRun = runs[0] === undefined ? '' : keySourceOf(runs[0].run);
  const uncounted = new Set(runs.flatMap(uncountedCallsOf));
  return [...groups.values()].flatMap((sent) => {
    const last = sent.at(-1);
    if (last === undefined) return [];
    const { node = '', method, url } = last.event;
    const isSafe = isSafeRequest({ method });
    const own = sent.filter(({ isByDryRun }) => isByDryRun !== true);
    return {
      ...{ node, method, url, isSafe, count: sent.length },
      ...(uncounted.has(node) && { isLowerBound: true }),
      ...(own.length < sent.length && { byDryRuns: sent.length - own.length }),
      outcomes: outcomesOf(sent),
      deliveries: countDeliveries(sent.map(({ event }) => event.delivery ?? 'unknown')),
      ...(isHarmless(hostOfUrl(url)) && { isHarmless: true }),
      invocations: [...new Set(sent.map(({ invocation }) => invocation))],
      idempotencyKey: isSafe ? undefined : kindOfKeys(sent, firstRun),
      mayRepeat: !(own.at(-1)?.isCommitted ?? runs.at(-1)?.run.status === 'succeeded'),
    };
  });
}
