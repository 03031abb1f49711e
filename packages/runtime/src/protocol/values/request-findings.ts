/**
 * Turns the repeat guard's findings into lines in a run's log and entries in *To do*, one entry per host.
 * Either a scheduler does this, or the controller on its behalf.
 */
import { tagOfText, topNodeOf } from '@stormglass/core';
import { MARKED_CASES_MAX, MARKED_HOSTS_MAX } from '../../limits.ts';
import type { Findings, RequestFinding, RequestMark } from './keyed-requests.ts';

export const OWN_KEY = 'Derive the idempotency key from an id of your own, such as an invoice id';

const KEYLESS = ' keyless';

/**
 * The case id for a segment's abandoned requests without an idempotency key, which the repeat guard does not
 * track.
 */
export const keylessCaseOf = (segment: string): string => tagOfText(segment) + KEYLESS;
export const isKeylessCase = (id: string): boolean => id.endsWith(KEYLESS);

const MISMATCH_CASE = / (?:moved|reused-key|after-doubt|unknown)$/u;

/**
 * Whether a run has this mark because it repeated or abandoned a request, and not only because no committed
 * call received an answer.
 */
export const isMarkOfRepeat = ({
  cases,
  isAbandoned,
}: Pick<RequestMark, 'cases' | 'isAbandoned'>): boolean =>
  cases.some((id) => isKeylessCase(id) || MISMATCH_CASE.test(id)) ||
  (cases.length > 0 && isAbandoned);

const CHECK = "Check the service's records.";
const SAME_CONTENT = 'Keep the time and random values out of the key, the URL and the body.';

/** The remedy that ends each mark's message. */
export const harmlessRemedy = (host: string): string =>
  `If requests to this host change nothing that matters, say "stormglass host add ${host} --harmless".`;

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
      ? { ...mark, message: mark.message.replace(harmlessRemedy(mark.host), HANDLER_REMEDY) }
      : mark,
  );

const stableKey = ({ hasCallKey }: RequestFinding): string =>
  hasCallKey === false ? 'Give each repeat of a request the same key.' : `${OWN_KEY}.`;

const withKey = ({ key }: RequestFinding): string =>
  key ? `with the idempotency key ${JSON.stringify(key)}` : 'with an idempotency key';

const TEXTS: Readonly<
  Record<RequestFinding['kind'], (request: string, one: RequestFinding) => string>
> = {
  moved: (request, finding) =>
    `The run sent ${request} under a different idempotency key than before. The service may ` +
    `have acted twice. ${CHECK} ${stableKey(finding)}`,
  'reused-key': (request, { hasCallKey }) =>
    `The run sent ${request} with an idempotency key that was already used for a different ` +
    `request. The service may have treated it as a repeat and ignored it. ${CHECK} ` +
    `${hasCallKey === false ? '' : `${OWN_KEY}. `}${SAME_CONTENT}`,
  'after-doubt': (request, finding) =>
    `The run repeated ${request} under a different idempotency key, after no response or a ` +
    `server error. The service may have acted twice. ${CHECK} ${stableKey(finding)}`,
  unknown: (request) =>
    'The requests of the failed run were not kept, so there is no way to check that the key ' +
    `of ${request} still identifies the same operation. ${CHECK}`,
  'reused-response': (request, finding) =>
    `The run did not send ${request} with the key ${JSON.stringify(finding.otherKey)}. Its ` +
    'call received the response to an identical request with the key ' +
    `${JSON.stringify(finding.key)}. If they are separate operations, the service did not ` +
    `act on the second. ${CHECK} Give the function the setting "idempotencyKeys": "own" if ` +
    'you choose its keys, or "drawn" if a package does.',
  open: (request, finding) =>
    `An earlier attempt, try or run sent ${request} ${withKey(finding)}, and this attempt ` +
    'continued without repeating it. The service may have acted on something that the run ' +
    `has not committed. ${CHECK}`,
  uncommitted: (request, finding) =>
    `The service accepted ${request} ${withKey(finding)}, but none of the calls that ` +
    `received its response committed, so the run has no record of it. ${CHECK}`,
  unanswered: (request, finding) =>
    `The run sent ${request} ${withKey(finding)}, and recorded no response, or only a server ` +
    `error such as 500. The service may have acted anyway. ${CHECK}`,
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
function textOf(first: RequestFinding, all: readonly RequestFinding[]): string {
  const { size } = new Set(all.filter(({ kind }) => kind === first.kind).map(({ node }) => node));
  const more = size === 1 ? '' : ` and ${size - 1} more`;
  return TEXTS[first.kind](`a ${first.method} of ${first.node}${more} to ${first.host}`, first);
}

function markOf(host: string, first: RequestFinding, all: readonly RequestFinding[]): RequestMark {
  // Always mention a request that was not sent, because it leaves no trace in the service's records.
  const unsent = all.find(({ kind }) => kind === 'reused-response' && kind !== first.kind);
  const texts = [first, unsent ?? []].flat().map((one) => textOf(one, all));
  return {
    host,
    node: topNodeOf(first.node),
    message: [...texts, harmlessRemedy(host)].join(' '),
    cases: all.map(({ id }) => id).slice(-MARKED_CASES_MAX),
    isAbandoned: first.kind === 'open',
  };
}

/**
 * @param continues whether the run continues. A later segment may then still account for a request, so the
 * log warns about it only once and the trace is not marked yet
 */
export function marksOfFindings(
  { mismatches, unaccounted }: Pick<Findings, 'mismatches' | 'unaccounted'>,
  continues: boolean,
): MarkLine[] {
  const byHost = Map.groupBy([...mismatches, ...unaccounted], ({ host }) => host);
  return [...byHost].slice(0, MARKED_HOSTS_MAX).flatMap(([host, all]) => {
    const untold = all.find(({ isTold }) => isTold !== true);
    const first = untold ?? all[0];
    if (first === undefined) return [];
    const mark = markOf(host, first, all);
    if (continues && untold === undefined) return { mark };
    const isFinal =
      !continues ||
      mismatches.some(
        (one) => one.host === host && one.isTold !== true && one.clearedBy === undefined,
      );
    const line = { level: 'warn', node: mark.node, text: mark.message } as const;
    return { mark, line: isFinal ? { ...line, repeatedRequest: { host } } : line };
  });
}

export const withdrawalText = ({ length }: readonly string[]): string =>
  `${length === 1 ? 'A request' : `${length} requests`} that this log warned about ` +
  `${length === 1 ? 'is' : 'are'} accounted for now.`;
