/**
 * How a worker process ended, and which call caused that.
 */
import { constants } from 'node:os';
import { getSystemErrorMessage } from 'node:util';
import { parseCallAddress } from '@stormglass/core';
import { type MessageOf, workerStatusMessage } from '@stormglass/runtime';

export interface WorkerExit {
  readonly code: number | null;
  readonly signal: string | null;
  /** The last line on the watchdog's descriptor that was not a thread report. */
  readonly exitReport: string | undefined;
  /** Why the process could not be spawned ({@link startErrorOf}). */
  readonly startError?: string | undefined;
  /** Why the tunnel to a lent process has closed, if that came before its end. */
  readonly tunnelError?: string | undefined;
}

/** The system's message for a failed spawn, such as `too many open files`. */
export function startErrorOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return 'errno' in error && typeof error.errno === 'number'
    ? getSystemErrorMessage(error.errno)
    : error.message;
}

/** Describes the exit for the log and the cluster view. */
export function describeExit(exit: WorkerExit): string {
  const { code, signal, exitReport, startError, tunnelError } = exit;
  if (tunnelError !== undefined) return `The link to its machine closed: ${tunnelError}`;
  if (startError !== undefined) return `The system refused: ${startError}`;
  const how =
    signal === null ? `It ended with code ${code ?? 'unknown'}` : `It was ended by ${signal}`;
  const detail = exitReport === undefined ? undefined : parseReport(exitReport)?.detail;
  return detail === undefined ? how : `${how}: ${stringOr(detail, '')}`;
}

/** The jail passes a signal on as the code 128 plus its number. */
const ENDS_FROM_OUTSIDE: ReadonlySet<string | number | null> = new Set(
  (['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP'] as const).flatMap((name) => [
    name,
    128 + constants.signals[name],
  ]),
);

/** Whether the process is known to have failed by itself, and not to have been stopped or cut off. */
export function hasCrashed({ code, signal }: Pick<WorkerExit, 'code' | 'signal'>): boolean {
  const end = signal ?? code;
  return end !== null && end !== 0 && !ENDS_FROM_OUTSIDE.has(end);
}

/** The call that brought the worker down, when the watchdog of the worker said so. */
export function failedCallOf({
  exitReport,
}: WorkerExit): MessageOf<'scheduler.worker'>['failedCall'] {
  const report = exitReport === undefined ? undefined : parseReport(exitReport);
  const call = parseCallAddress(stringOr(report?.failedCall, ''));
  if (report === undefined || call === undefined) return undefined;
  const { invocation, attempt, node } = call;
  const { type, detail } = report;
  return workerStatusMessage.shape.failedCall.safeParse({ invocation, attempt, node, type, detail })
    .data;
}

const stringOr = (value: unknown, otherwise: string): string =>
  typeof value === 'string' ? value : otherwise;

/** Parses a `WatchdogReport`. Its fields are untrusted, because the process ran user code. */
function parseReport(
  text: string,
):
  | { readonly failedCall?: unknown; readonly type?: unknown; readonly detail?: unknown }
  | undefined {
  try {
    const report: unknown = JSON.parse(text);
    return typeof report === 'object' && report !== null ? report : undefined;
  } catch {
    return undefined;
  }
}
