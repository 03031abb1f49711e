/**
 * The warning about an `onFailure` handler that may undo requests, but lacks the port `requests`. The run then
 * enters *To do* although its handler has succeeded. The sources are only searched for words, so the warning
 * may be missing or needless, and it never changes what runs.
 */
import {
  codeTextsOf,
  dagsCalledBy,
  functionsCalledBy,
  handlerNodeOf,
  signaturesOf,
  withSubDags,
} from '@stormglass/core';
import type { DagDraft, FunctionDraft } from './drafts.ts';

interface Definitions {
  readonly function: (name: string) => FunctionDraft | undefined;
  readonly dag: (name: string) => DagDraft | undefined;
}

const IDEMPOTENCY_KEY = /idempotency[-_]?key/iu;
const FETCH = /\bfetch\(/u;

const maySendKeyedRequest = (code: string): boolean =>
  IDEMPOTENCY_KEY.test(code) || (FETCH.test(code) && code.includes('invocation.key'));

const maySendRequest = (code: string): boolean => IDEMPOTENCY_KEY.test(code) || FETCH.test(code);

/** The code of a function, or of all nodes of a DAG and its sub-DAGs. */
function codeOf(draft: DagDraft | FunctionDraft, find: Definitions): readonly string[] {
  if (!('nodes' in draft)) return codeTextsOf(draft);
  const dags = [draft, ...withSubDags(dagsCalledBy(draft), find.dag).values()];
  return [...new Set(dags.flatMap((dag) => functionsCalledBy(dag)))]
    .flatMap((name) => find.function(name) ?? [])
    .flatMap((definition) => codeTextsOf(definition));
}

export function warningsOfHandler(
  draft: DagDraft | FunctionDraft,
  find: Definitions,
): { readonly detail: string }[] {
  if (draft.onFailure === undefined) return [];
  const { function: name = '', dag } = draft.onFailure;
  const handler = dag === undefined ? find.function(name) : find.dag(dag);
  const signature = signaturesOf(find.function, find.dag)(handlerNodeOf(draft.onFailure));
  // A handler of another platform has only the port `event`, so it could not follow the advice.
  if (signature?.parameters.some((port) => port.name === 'requests' || port.name === 'event'))
    return [];
  if (handler === undefined || !codeOf(handler, find).some(maySendRequest)) return [];
  if (!codeOf(draft, find).some(maySendKeyedRequest)) return [];
  const detail =
    `The onFailure handler ${handler.name} has no port "requests". So a run that fails after a request with an ` +
    'idempotency key can enter To do, even if the handler undoes that request. If it does, give it the port.';
  return [{ detail }];
}
