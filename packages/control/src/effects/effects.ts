/**
 * Reports the effects of a run and its family from their traces, and says where the traces have gaps.
 */
import {
  type InvocationEffects,
  type RequestMismatch,
  invocationEffects,
  isRiskyToRepeat,
} from '@stormglass/contract';
import type { InvocationId } from '@stormglass/core';
import * as z from 'zod';
import type { RunRecord } from '../protocol/run-record.ts';
import { isoTimeOf } from '../service/calendar.ts';
import { requestsOf, whyRequestsUnknown } from './requests.ts';
import { parseKeyedRequests } from '@stormglass/runtime';
import { type Family, jsonOrNothing, type TracedRun } from './traced-run.ts';
import { writesOf } from './writes.ts';

const LISTED_MAX = 200;
const FORGOTTEN = 'The history is missing the original run or one of its retries.';
const DRY_RUN_FORGOTTEN =
  'The history lacks a dry run that was told to send a request with its keys.';

const IN_DOUBT =
  'It failed while a part of the cluster was unreachable, so a commit may still have taken effect.';

const failure = z.object({ type: z.string(), node: z.string().optional() });

const failureOf = ({ outputField, output }: RunRecord) =>
  outputField === 'error' ? failure.safeParse(jsonOrNothing(output.join(''))).data : undefined;

const isInDoubt = ({ run, events }: TracedRun): boolean =>
  failureOf(run)?.type === 'unavailable' &&
  run.isDryRun !== true &&
  events.some(({ kind }) => kind === 'cache.write');

function whyWritesUnknown(traced: TracedRun): string | undefined {
  const { events, missing } = traced;
  if (isInDoubt(traced)) return IN_DOUBT;
  const isCut = events.some(
    (event) => event.kind === 'events.omitted' && event.writes + (event.calls ?? 0) > 0,
  );
  return missing ?? (isCut ? 'Its trace leaves out some calls or writes.' : undefined);
}

function mismatchOf(traced: TracedRun | undefined): RequestMismatch | undefined {
  const end = traced?.events.findLast((event) => event.kind === 'invocation.finished');
  const { stopped } =
    end?.error?.type === 'retry-does-not-fit' ? parseKeyedRequests(end.keyedRequests) : {};
  if (stopped === undefined) return undefined;
  const { kind, earlier, request, remedy } = stopped;
  const shown = ({ call: node, ...parts }: NonNullable<typeof earlier>) => ({ node, ...parts });
  return { kind, earlier: earlier && shown(earlier), stopped: shown(request), remedy };
}

export function effectsOf(
  invocation: InvocationId,
  family: Family,
  isHarmless: (host: string) => boolean,
): InvocationEffects {
  const { runs, lacksEarlier, lacksLater, dryRuns, lacksDryRun } = family;
  const soFar = runs.slice(0, runs.findIndex(({ run }) => run.id === invocation) + 1);
  const writes = soFar.map(writesOf);
  const committed = writes.flatMap((ofRun) => ofRun.committed);
  // If events are missing, a write without a merge event may still have been committed.
  const isCertain = soFar.slice(-1).every((one) => one.missing === undefined && !isInDoubt(one));
  const dropped = (isCertain && writes.at(-1)?.dropped) || [];
  const requests = requestsOf(runs, dryRuns, isHarmless).toSorted(
    (a, b) =>
      Number(isRiskyToRepeat(b)) - Number(isRiskyToRepeat(a)) ||
      Number(a.isSafe) - Number(b.isSafe) ||
      b.count - a.count,
  );
  const firstReason = (of: readonly TracedRun[], why: typeof whyWritesUnknown) =>
    of.flatMap((traced) => {
      const reason = why(traced);
      if (reason === undefined) return [];
      return traced.run.id === invocation ? reason : `Run ${traced.run.id}: ${reason}`;
    })[0];
  const beyond = ({ length }: readonly unknown[]): number => Math.max(0, length - LISTED_MAX);
  return {
    invocation,
    runs: invocationEffects.shape.runs.parse(
      runs.map(({ run }) => ({
        invocation: run.id,
        status: run.status,
        startedAt: isoTimeOf(run.startedAtMs),
        node: failureOf(run)?.node,
      })),
    ),
    committed: committed.slice(0, LISTED_MAX),
    dropped: dropped.slice(0, LISTED_MAX),
    requests: requests.slice(0, LISTED_MAX),
    mismatch: mismatchOf(soFar.at(-1)),
    omitted: { committed: beyond(committed), dropped: beyond(dropped), requests: beyond(requests) },
    unknown: {
      writes: lacksEarlier ? FORGOTTEN : firstReason(soFar, whyWritesUnknown),
      requests:
        lacksEarlier || lacksLater
          ? FORGOTTEN
          : lacksDryRun
            ? DRY_RUN_FORGOTTEN
            : firstReason([...runs, ...dryRuns], whyRequestsUnknown),
    },
  };
}
