/**
 * A run's inputs and outputs, call by call, in the form in which two runs are compared.
 */
import type { ComparedRow, ComparedSide } from './run-comparison.ts';
import { droppedWritesOf } from './dropped-writes.ts';
import { PREVIEW_LENGTH_MAX } from './function-events.ts';
import { SAFE_METHODS } from './run-summary.ts';
import type { EventRecord } from './runtime-event.ts';
import { VALUE_PREVIEW_LENGTH_MAX } from './value-preview.ts';

export interface RunFact extends Omit<ComparedSide, 'preview'> {
  readonly node: string;
  readonly kind: ComparedRow['kind'];
  /** JSON text. Absent where there is no value. */
  readonly text?: string | undefined;
  /** The beginning of a value of which `text` does not have all. Empty if nothing of it is known. */
  readonly cut?: string | undefined;
  /** The length of the whole value, if it is cut and the length is known. */
  readonly length?: number | undefined;
  /** Further values that must be equal, by the name under which a difference is shown, such as `$ttlMs`. */
  readonly extras?: Readonly<Record<string, unknown>> | undefined;
  /** For code: equal for equal code, whatever its version. By default the version decides. */
  readonly digest?: string | undefined;
}

export interface RunFacts {
  /** In the order in which they happened. */
  readonly facts: readonly RunFact[];
  /** The edges along which calls gave each other their results, as pairs of paths. */
  readonly edges: readonly (readonly [from: string, to: string])[];
  /** The calls of which facts may be missing, with their callees. The empty path stands for all. */
  readonly incomplete?: readonly string[] | undefined;
  /** The run's own arguments. */
  readonly inputs?: unknown;
  readonly id?: string | undefined;
  /** By path, the times that a call has read. The empty path has the run's start. */
  readonly clocks: ReadonlyMap<string, readonly number[]>;
}

type Of<Kind extends EventRecord['kind']> = Extract<EventRecord, { kind: Kind }>;
type Value = Pick<RunFact, 'text' | 'cut' | 'length'>;

/** The events of each segment's last attempt, with those that belong to no attempt. */
export function lastAttemptsIn(events: readonly EventRecord[]): readonly EventRecord[] {
  // After a restart of the server, a segment counts its attempts from 1 again.
  const starts = new Map<number, { readonly attempt: number; readonly at: number }>();
  for (const [at, event] of events.entries())
    if (event.kind === 'invocation.started')
      starts.set(event.segment ?? 1, { attempt: event.attempt, at });
  return events.filter((event, at) => {
    if (!('attempt' in event)) return true;
    const start = starts.get(event.segment ?? 1);
    return start === undefined || (event.attempt === start.attempt && at >= start.at);
  });
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** An integer that a double cannot hold would equal its neighbours, so it keeps its digits. */
const withExactIntegers = (_name: string, value: unknown, context?: { source?: string }): unknown =>
  typeof value === 'number' &&
  !Number.isSafeInteger(value) &&
  /^-?\d+$/u.test(context?.source ?? '')
    ? `${context?.source}n`
    : value;

/** The value of a JSON text, for comparing it. Any other text stands for itself. */
export function valueOfText(text: string | undefined): unknown {
  try {
    return text === undefined
      ? undefined
      : JSON.parse(text, /\d{16}/u.test(text) ? withExactIntegers : undefined);
  } catch {
    return text;
  }
}

/** An argument or a result, as an event has it. */
export const valueOfPreview = (text: string | undefined): Value =>
  text === undefined || text.length < PREVIEW_LENGTH_MAX || isJson(text) ? { text } : { cut: text };

/** The value of a key, as an event has it. */
export function valueOfKeyPreview({
  preview,
  bytes,
}: Pick<Of<'cache.read'>, 'preview' | 'bytes'>): Value {
  if (preview === undefined) return { cut: '', length: bytes };
  // A preview does not end inside a surrogate pair.
  const isWhole = preview.length < VALUE_PREVIEW_LENGTH_MAX - 1 || preview.length === bytes;
  return isWhole && isJson(preview) ? { text: preview } : { cut: preview, length: bytes };
}

/** An object of arguments. A cut argument is left out of `text`, and has its beginning in `cut`. */
export function valueOfArguments(
  given: Readonly<Record<string, string>> = {},
  valueOf: (text: string) => Value = valueOfPreview,
): Value {
  const values = Object.entries(given).map(([name, text]) => ({
    name: JSON.stringify(name),
    ...valueOf(text),
  }));
  const whole = values.flatMap(({ name, text }) => (text === undefined ? [] : `${name}:${text}`));
  const cuts = values.flatMap(({ name, cut }) => (cut === undefined ? [] : `${name}:${cut}`));
  return { text: `{${whole.join(',')}}`, ...(cuts.length > 0 && { cut: cuts.join(',') }) };
}

/** A result that is an error. The stack is left out, since every edit above the error changes it. */
export const failedResult = ({
  name,
  message,
}: {
  readonly name: string;
  readonly message: string;
}) => ({ kind: 'result', operation: 'failed', text: JSON.stringify({ name, message }) }) as const;

function readFact(read: Of<'cache.read'>): Omit<RunFact, 'node'> {
  const { key: name, version, etag, siblings, values, allSiblings } = read;
  const extras =
    allSiblings === true && values
      ? { $siblings: values.map(({ preview }) => preview) }
      : undefined;
  return {
    kind: 'read',
    name,
    version,
    etag,
    extras,
    ...(siblings > 0 && valueOfKeyPreview(read)),
  };
}

function writeFact(write: Of<'cache.write'>): Omit<RunFact, 'node'> {
  const { key: name, version, operation, added, ttlMs } = write;
  const fact = { kind: 'write', name, version, operation, extras: { $ttlMs: ttlMs } } as const;
  if (operation === 'delete') return fact;
  return { ...fact, ...(added === undefined ? valueOfKeyPreview(write) : { text: String(added) }) };
}

function scanFact(scan: Of<'keys.listed' | 'keys.queried'>): Omit<RunFact, 'node'> {
  const { prefix, count, keys, limit } = scan;
  if (scan.kind === 'keys.listed') {
    const extras = { $after: scan.after, $limit: limit };
    return { kind: 'query', operation: 'list', name: prefix, text: JSON.stringify(keys), extras };
  }
  const { index = prefix, where, order, isCount } = scan;
  return {
    ...{ kind: 'query', operation: isCount === true ? 'count' : 'query', name: index },
    text: JSON.stringify(isCount === true ? count : keys),
    extras: { $where: where, $order: order, $limit: limit },
  };
}

/** A trace has no bodies. The server adds those that the history has kept. */
function fetchFacts({
  method: operation,
  url: name,
  status,
  error,
  bytes,
}: Of<'fetch.finished'>): readonly Omit<RunFact, 'node'>[] {
  const extras = { $status: status, $error: error };
  const response = {
    kind: 'response',
    operation,
    name,
    extras,
    ...(bytes > 0 && { cut: '', length: bytes }),
  } as const;
  return SAFE_METHODS.has(operation)
    ? [response]
    : [{ kind: 'request', operation, name, cut: '' }, response];
}

function factsOfEvent(
  event: EventRecord,
  starts: ReadonlyMap<string, Of<'function.started'>>,
): readonly Omit<RunFact, 'node'>[] {
  switch (event.kind) {
    case 'function.started':
      if (event.given !== undefined || event.items !== undefined) return [];
      return [
        {
          kind: 'code',
          name: event.function,
          operation: event.dag === undefined ? 'function' : 'dag',
        },
        ...(event.dag === undefined
          ? [{ kind: 'input', ...valueOfArguments(event.arguments) } as const]
          : []),
      ];
    case 'function.finished': {
      const start = starts.get(event.node ?? '');
      const isGiven = start?.given !== undefined;
      if (event.status === 'cancelled' || (!isGiven && (start?.dag ?? start?.items) !== undefined))
        return [];
      const fact = event.error
        ? failedResult(event.error)
        : { kind: 'result' as const, ...valueOfPreview(event.result) };
      return [isGiven ? { ...fact, kind: 'answer' } : fact];
    }
    case 'cache.read':
      return [readFact(event)];
    case 'cache.write':
      return [writeFact(event)];
    case 'keys.listed':
    case 'keys.queried':
      return [scanFact(event)];
    case 'fetch.finished':
      return fetchFacts(event);
    case 'function.deferred': {
      const { operation, target: name, startAt } = event;
      return [
        {
          kind: 'start',
          operation,
          name,
          extras: { $at: startAt },
          ...valueOfArguments(event.arguments),
        },
      ];
    }
    case 'message.sent':
      return [{ kind: 'start', operation: 'send', name: event.to, cut: '', length: event.bytes }];
    default:
      return [];
  }
}

/** The facts of a trace. Abandoned attempts are left out. @param all the run's own events */
export function factsOfTrace(all: readonly EventRecord[]): RunFacts {
  const events = lastAttemptsIn(all);
  const dropped = droppedWritesOf(events);
  const starts = new Map<string, Of<'function.started'>>();
  const facts: RunFact[] = [];
  const edges: [string, string][] = [];
  const incomplete: string[] = [];
  const clocks = new Map<string, readonly number[]>();
  for (const event of events) {
    const node = ('node' in event ? event.node : undefined) ?? '';
    if (event.kind === 'function.triggered') edges.push([event.from, event.to]);
    if (event.kind === 'events.omitted') incomplete.push(node);
    if (event.kind === 'function.started') starts.set(node, event);
    if (event.kind === 'function.finished' && event.clock !== undefined)
      clocks.set(node, [...(clocks.get(node) ?? []), ...event.clock.map(([ms]) => ms)]);
    for (const fact of factsOfEvent(event, starts)) {
      const extras = dropped.has(event) ? { ...fact.extras, $dropped: true } : fact.extras;
      facts.push({ ...fact, extras, node, seq: event.seq });
    }
  }
  return { facts, edges, clocks, incomplete };
}
