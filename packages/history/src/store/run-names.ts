/**
 * The other runs and the key that a run's record names, and the search terms for them.
 */
import type { LogEntry } from '@stormglass/contract';
import type { RunRecord } from '@stormglass/control';
import type { InvocationId, Key } from '@stormglass/core';

export interface RunNames {
  /** Its earlier runs, and the run that it handles or that handles it. */
  readonly family: readonly InvocationId[];
  /** The run that has started it, or whose failure a trigger has given it. */
  readonly parent: InvocationId | undefined;
  /** The key whose values a key trigger with `on` has given it, which it need not read. */
  readonly changedKey: Key | undefined;
}

/** The start of the value that a failure trigger gives. */
const FAILURE_ARGUMENT = /\{"invocation":"(?<id>[\w-]+)"/u;

/** The start of the value that a key trigger with `on` gives. */
const CHANGE_ARGUMENT = /\{"key":(?<key>"(?:[^"\\]|\\.)*"),"cause":/u;

export function namesOf(run: RunRecord): RunNames {
  const { retryOf, firstRun, handles, handledBy } = run.related ?? {};
  const failedRun =
    run.trigger === undefined ? undefined : FAILURE_ARGUMENT.exec(run.arguments)?.groups?.['id'];
  const key =
    run.trigger === undefined ? undefined : CHANGE_ARGUMENT.exec(run.arguments)?.groups?.['key'];
  return {
    family: [retryOf, firstRun, handles, handledBy].filter((id) => id !== undefined),
    parent: run.startedBy ?? failedRun,
    changedKey: key && String(JSON.parse(key)),
  };
}

export const UNTRACED_TERM = 'untraced';
export const familyTerm = (id: InvocationId): string => `family ${id}`;
export const parentTerm = (id: InvocationId): string => `parent ${id}`;
export const changedKeyTerm = (key: Key): string => `triggered ${key}`;

/** The kinds of events that can concern a forgetting without naming a key. Each is also a term. */
export const LATE_KINDS = ['keys.queried', 'invocation.resumed'] as const;

export const isLateKind = (kind: string): boolean => LATE_KINDS.some((late) => late === kind);

/** The term of blocks in which a trace is truncated. */
export const TRUNCATED_TERM = 'events.omitted';

/** The term that an event adds to its block, apart from those of its run and its keys. */
export function termsOfEvent(entry: LogEntry): readonly string[] | undefined {
  if (entry.kind === TRUNCATED_TERM) return [TRUNCATED_TERM];
  if (!isLateKind(entry.kind)) return undefined;
  const event = entry.kind === 'invocation.resumed' ? entry.event() : undefined;
  const caller = event?.kind === 'invocation.resumed' ? event.caller : undefined;
  return caller === undefined ? [entry.kind] : [entry.kind, parentTerm(caller)];
}

/** The first term of each part that a machine has closed with the terms of this file. */
export const NAMES_INDEXED_TERM = 'names indexed';

export function addTermsOfNames(terms: Set<string>, run: RunRecord): void {
  if (!run.isTraced) terms.add(UNTRACED_TERM);
  if ((run.related ?? run.startedBy ?? run.trigger) === undefined) return;
  const { family, parent, changedKey } = namesOf(run);
  for (const id of family) terms.add(familyTerm(id));
  if (parent !== undefined) terms.add(parentTerm(parent));
  if (changedKey !== undefined) terms.add(changedKeyTerm(changedKey));
}
