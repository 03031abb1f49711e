/**
 * Migrates the marks that the repeat guard leaves on a run, and the concerns that are made from them.
 */
import { hasFields } from '../fields.ts';

/** How 1.3.0 began the message about an abandoned request. Do not update these when the messages change. */
const ABANDONED_OPENINGS = [
  'An earlier attempt, try or run has sent',
  'An abandoned attempt',
  'A fault has interrupted',
];

/**
 * The case of a finding of format 17, which recorded no ids. Its ending makes it count as a mismatch of the
 * kind `unknown`, so nothing withdraws it.
 */
export const UNKNOWN_CASE = 'request unknown';

/** Before format 19 a mark has no `isAbandoned`, and only its message tells. */
function withIsAbandoned(mark: unknown): unknown {
  if (!hasFields(mark) || mark['isAbandoned'] !== undefined) return mark;
  const { message } = mark;
  if (typeof message !== 'string') return mark;
  return { ...mark, isAbandoned: ABANDONED_OPENINGS.some((text) => message.startsWith(text)) };
}

/** How a mark's message ended before format 20, which has `mayBeHarmless` instead. */
const HARMLESS_ENDING =
  / If requests to this host change nothing that matters, say "stormglass host add \S+ --harmless"\.$/u;

export function migrateMark(old: unknown): unknown {
  const mark = withIsAbandoned(old);
  if (!hasFields(mark) || typeof mark['message'] !== 'string') return mark;
  const message = mark['message'].replace(HARMLESS_ENDING, '');
  return message === mark['message'] ? mark : { ...mark, message, mayBeHarmless: true };
}

/** The cause of a `repeated-request` in format 17, which is all that names its host. */
const CAUSE = /^The service at (?<host>.*) may not have acted exactly once\.$/su;

/** Up to format 19, the case of requests without an idempotency key, of which a run kept no record. */
const isKeylessCase = (id: unknown): boolean => typeof id === 'string' && id.endsWith(' keyless');

/** In format 17 a `repeated-request` has neither `host` nor `cases`. */
export function migrateConcern(concern: unknown): unknown {
  if (!hasFields(concern) || concern['type'] !== 'repeated-request') return concern;
  const { host, cases, cause } = concern;
  if (host !== undefined && Array.isArray(cases))
    return withIsAbandoned(
      cases.some(isKeylessCase) ? { ...concern, isUnknownToRetry: true } : concern,
    );
  const named = typeof cause === 'string' ? CAUSE.exec(cause)?.groups?.['host'] : undefined;
  return withIsAbandoned({
    ...concern,
    host: host ?? named ?? 'unknown',
    cases: cases ?? [UNKNOWN_CASE],
  });
}

/**
 * Migrates the answer in an accepted run's record, which holds the run's marks until its concerns are
 * durable. Format 17 has `repeatedRequest` instead of `marks`, and formats 18 and 19 have both.
 */
export function migrateSavedAnswer(answer: unknown): unknown {
  if (!hasFields(answer)) return answer;
  const first = answer['repeatedRequest'];
  if (!hasFields(first)) return answer;
  const { repeatedRequest: _first, ...rest } = answer;
  const { host, node } = first;
  if (rest['marks'] !== undefined || typeof host !== 'string') return rest;
  const message = `The service at ${host} may not have acted exactly once.`;
  return { ...rest, marks: [{ host, node, message, cases: [UNKNOWN_CASE], isAbandoned: false }] };
}
