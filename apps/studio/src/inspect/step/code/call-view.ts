/** One call of a function as far as it has come: what it did on which line, and where it stands. Pure. */
import type { Moment, Timeline } from '@stormglass/contract';
import { isOperation } from './operations.ts';

export interface CallView {
  /** The node, or the path of a nested call. */
  readonly node: string;
  /** Absent if the call is that of a DAG, or has not started. */
  readonly function: string | undefined;
  readonly worker: string | undefined;
  readonly status: 'waiting' | 'running' | 'returned' | 'failed' | 'committed';
  /** The last operation of each line. */
  readonly byLine: ReadonlyMap<number, Moment>;
  /** Its last operation, and the line of that if the trace has it. */
  readonly last: Moment | undefined;
  readonly line: number | undefined;
  /** The line of its first call of `cloud`, which may be still to come. */
  readonly firstLine: number | undefined;
  /** False if the trace lacks the line of an operation, as an old one does. */
  readonly hasLines: boolean;
}

const pathOf = ({ isOwn, record }: Moment): string | undefined =>
  isOwn && 'node' in record ? record.node : undefined;

function lineOf({ record }: Moment): number | undefined {
  if (record.kind !== 'function.finished') return 'line' in record ? record.line : undefined;
  // The failure of a nested call has a line of the callee.
  const { error } = record;
  return error?.file === undefined ? error?.line : undefined;
}

/** The event's own node, or else that of the latest event which has one. */
export function nodeAt({ moments, calls }: Timeline, head: Moment): string | undefined {
  const latest = pathOf(head)
    ? head
    : moments.findLast((moment) => moment.step <= head.step && pathOf(moment));
  return latest === undefined ? calls[0]?.node : pathOf(latest);
}

/**
 * @param isPast whether an event of the run has happened
 * @param head of the events of one step, this one stands for its line
 */
export function callViewOf(
  { moments }: Timeline,
  node: string,
  isPast: (moment: Moment) => boolean,
  head?: Moment,
): CallView {
  const own = moments.filter((moment) => pathOf(moment) === node);
  const isStart = ({ record }: Moment) => record.kind === 'function.started';
  const start = own.findLast((one) => isStart(one) && isPast(one)) ?? own.find(isStart) ?? own[0];
  const since = own.slice(start === undefined ? 0 : own.indexOf(start));
  const next = since.findIndex((one, at) => at > 0 && isStart(one));
  const operations = since.slice(0, next < 0 ? undefined : next).filter(isOperation);
  const done = [...operations.filter(isPast), ...(head && operations.includes(head) ? [head] : [])];
  const end = done.find(({ record }) => record.kind === 'function.finished');
  // A write that nobody awaits can follow the return.
  const last = end && done.at(-1) !== head ? end : done.at(-1);
  const isCommitted = moments.some(
    (moment) =>
      moment.isOwn &&
      moment.record.kind === 'storage.merged' &&
      moment.index > (end?.index ?? Infinity) &&
      isPast(moment),
  );
  const hasFailed = end?.record.kind === 'function.finished' && end.record.status !== 'succeeded';
  const ended = hasFailed ? 'failed' : isCommitted ? 'committed' : 'returned';
  const { record } = start ?? {};
  return {
    node,
    function:
      record?.kind === 'function.started' && record.dag === undefined ? record.function : undefined,
    worker: record && 'worker' in record ? record.worker : undefined,
    status: end ? ended : start && isStart(start) && isPast(start) ? 'running' : 'waiting',
    byLine: new Map(
      done.flatMap((operation) => {
        const line = lineOf(operation);
        return line ? [[line, operation]] : [];
      }),
    ),
    last,
    line: last && lineOf(last),
    firstLine: operations.map(lineOf).find(Boolean),
    hasLines:
      operations.some(lineOf) ||
      operations.every((operation) => operation.record.kind === 'function.finished'),
  };
}
