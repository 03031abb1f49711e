/**
 * Turns the repeat guard's findings into lines in a run's log and entries in *To do*, one entry per host.
 * Either a scheduler does this, or the controller on its behalf.
 */
import { topNodeOf } from '@stormglass/core';
import { MARKED_CASES_MAX, MARKED_HOSTS_MAX } from '../../limits.ts';
import type { Findings, RequestFinding, RequestMark } from './keyed-requests.ts';

export const OWN_KEY = 'Derive the idempotency key from an id of your own, such as an invoice id';

const MISMATCH_CASE = / (?:moved|reused-key|after-doubt|unknown)$/u;

/**
 * Whether a run has this mark because it repeated or abandoned a request, and not only because no committed
 * call received an answer.
 */
export const isMarkOfRepeat = ({
  cases,
  isAbandoned,
}: Pick<RequestMark, 'cases' | 'isAbandoned'>): boolean =>
  cases.some((id) => MISMATCH_CASE.test(id)) || (cases.length > 0 && isAbandoned);

const CHECK = "Check the service's records.";
const SETTLED_BY_REPEAT =
  'Or send the same request with the same key again: a committed response settles this entry.';
const SAME_CONTENT = 'Keep the time and random values out of the key, the URL and the body.';

/** The remedy for requests without an idempotency key, such as those to a language model. */
export const harmlessRemedy = (host: string): string =>
  `If requests to this host change nothing that matters, say "stormglass host add ${host} --harmless".`;

/** A mark as a log and *To do* show it. */
export const textOfMark = ({ message, host, mayBeHarmless }: RequestMark): string =>
  mayBeHarmless === true ? `${message} ${harmlessRemedy(host)}` : message;

const HANDLER_REMEDY =
  'If the onFailure handler undoes such requests, give it the port "requests". The run then ' +
  'gets no entry in To do.';

/**
 * Adapts the remedy in a failed run's marks to how the run ended. If a failure handler has started, the marks
 * exist only because it lacks the port `requests`. Declaring the host harmless would then hide real repeats
 * too.
 */
export const withRemedyOfEnd = (
  marks: readonly RequestMark[],
  { hasHandler }: { readonly hasHandler: boolean },
): RequestMark[] =>
  marks.map((mark) =>
    hasHandler
      ? { ...mark, message: `${mark.message} ${HANDLER_REMEDY}`, mayBeHarmless: false }
      : mark,
  );

/** Why a run has abandoned an attempt. */
export interface Restart {
  /** A sentence. */
  readonly cause: string;
  /** The stored key on which it conflicted with another run, if it did. */
  readonly conflictKey?: string | undefined;
}

const stableKey = ({ hasCallKey, isKeyless }: RequestFinding): string => {
  if (isKeyless === true) return 'Send an idempotency key, made from an id of your own.';
  return hasCallKey === false ? 'Give each repeat of a request the same key.' : `${OWN_KEY}.`;
};

function withKey({ key, isKeyless }: RequestFinding): string {
  if (isKeyless === true) return 'without an idempotency key';
  return key ? `with the idempotency key ${JSON.stringify(key)}` : 'with an idempotency key';
}

/** Such as ` once, and got 201`. */
function courseOf({ timesSent, status }: RequestFinding): string {
  const times = timesSent === 1 ? ' once' : ` ${timesSent} times`;
  return `${timesSent === undefined ? '' : times}, and got ${status ?? 'no response'}`;
}

function restartText({ cause, conflictKey }: Restart): string {
  if (conflictKey === undefined) return cause;
  const key = JSON.stringify(conflictKey);
  return `Another run then changed ${key}, so this run restarted.`;
}

const lockRemedy = (key: string): string =>
  `To keep other runs from changing ${JSON.stringify(key)} meanwhile, lock it before the request: ` +
  'read it there at serializable, or call cloud.update on it there at any level.';

const TEXTS: Readonly<
  Record<
    RequestFinding['kind'],
    (request: string, one: RequestFinding, restart: Restart | undefined) => string
  >
> = {
  moved: (request, finding) =>
    `The run sent ${request} under a different idempotency key than before. The service may ` +
    `have acted twice. ${CHECK} ${stableKey(finding)}`,
  'reused-key': (request, { hasCallKey }) =>
    `The run sent ${request} with an idempotency key that was already used for a different ` +
    `request. The service may have treated it as a repeat and ignored it. ${CHECK} ` +
    `${hasCallKey === false ? '' : `${OWN_KEY}. `}${SAME_CONTENT}`,
  replaced: (request, finding, restart) =>
    `The run sent ${request} ${withKey(finding)}${courseOf(finding)}. ` +
    `${restart ? restartText(restart) : 'It then restarted.'} It would have sent a different ` +
    `request, and stopped instead, so it has no record of the first. ${CHECK}` +
    (restart?.conflictKey === undefined ? '' : ` ${lockRemedy(restart.conflictKey)}`),
  'after-doubt': (request, finding) =>
    `The run repeated ${request} ` +
    `${finding.isKeyless === true ? 'without an' : 'under a different'} idempotency key, ` +
    'although the first may have taken effect. The service may have acted twice. ' +
    `${CHECK} ${stableKey(finding)}`,
  unknown: (request) =>
    'The requests of the failed run were not kept, so there is no way to check that ' +
    `${request} was neither a repeat nor taken for one. ${CHECK}`,
  open: (request, finding, restart) =>
    `An earlier attempt, try or run sent ${request} ${withKey(finding)}${courseOf(finding)}. ` +
    `${restart ? `${restartText(restart)} ` : ''}The run continued without that request, so it ` +
    `has no record of it. ${CHECK}` +
    (restart?.conflictKey === undefined ? '' : ` ${lockRemedy(restart.conflictKey)}`),
  uncommitted: (request, finding) =>
    `The service accepted ${request} ${withKey(finding)}, but none of the calls that ` +
    `received its response committed, so the run has no record of it. ${CHECK}`,
  unanswered: (request, finding) =>
    `The run sent ${request} ${withKey(finding)}${courseOf(finding)}. The service may have ` +
    `acted anyway. ${CHECK}${finding.isKeyless === true ? '' : ` ${SETTLED_BY_REPEAT}`}`,
};

/** A mark with its line for the log. */
export interface MarkLine {
  readonly mark: RequestMark;
  readonly line?: {
    readonly level: 'warn';
    readonly node: string;
    readonly text: string;
    /** Marks the trace as well. A mark in the trace cannot be withdrawn. */
    readonly repeatedRequest?: { readonly host: string; readonly key?: string | undefined };
  };
}

/** The message about `first`, including a count of other findings of the same kind. */
function textOf(first: RequestFinding, all: readonly RequestFinding[], restart?: Restart): string {
  const { size } = new Set(all.filter(({ kind }) => kind === first.kind).map(({ node }) => node));
  const more = size === 1 ? '' : ` and ${size - 1} more`;
  return TEXTS[first.kind](
    `a ${first.method} of ${first.node}${more} to ${first.host}`,
    first,
    restart,
  );
}

function markOf(
  first: RequestFinding,
  all: readonly RequestFinding[],
  restart?: Restart,
): RequestMark {
  const { host, kind } = first;
  // A host that is sent idempotency keys acts on its requests.
  const mayBeHarmless = all.every(({ isKeyless }) => isKeyless === true);
  const isAbandoned = kind === 'open' || kind === 'replaced';
  const conflictKey = isAbandoned ? restart?.conflictKey : undefined;
  return {
    host,
    node: topNodeOf(first.node),
    message: textOf(first, all, restart),
    cases: all.map(({ id }) => id).slice(-MARKED_CASES_MAX),
    isAbandoned,
    ...(mayBeHarmless && { mayBeHarmless }),
    ...(conflictKey !== undefined && { conflictKey }),
  };
}

/**
 * @param continues whether the run continues. A later segment may then still account for a request, so the
 * log warns about it only once and the trace is not marked yet
 */
export function marksOfFindings(
  { mismatches, unaccounted }: Pick<Findings, 'mismatches' | 'unaccounted'>,
  continues: boolean,
  restart?: Restart,
): MarkLine[] {
  const byHost = Map.groupBy([...mismatches, ...unaccounted], ({ host }) => host);
  return [...byHost].slice(0, MARKED_HOSTS_MAX).flatMap(([host, all]) => {
    const untold = all.find(({ isTold }) => isTold !== true);
    const first = untold ?? all[0];
    if (first === undefined) return [];
    const mark = markOf(first, all, restart);
    if (continues && untold === undefined) return { mark };
    const isFinal =
      !continues ||
      mismatches.some(
        (one) => one.host === host && one.isTold !== true && one.clearedBy === undefined,
      );
    const line = { level: 'warn', node: mark.node, text: textOfMark(mark) } as const;
    return {
      mark,
      line: isFinal
        ? { ...line, repeatedRequest: { host, ...(mark.conflictKey && { key: mark.conflictKey }) } }
        : line,
    };
  });
}

export const withdrawalText = ({ length }: readonly string[]): string =>
  `${length === 1 ? 'A request' : `${length} requests`} that this log warned about ` +
  `${length === 1 ? 'is' : 'are'} accounted for now.`;
