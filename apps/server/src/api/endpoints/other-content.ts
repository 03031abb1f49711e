/**
 * Handles a request that has the idempotency key of an earlier request, but another body or query
 * (docs/reference/endpoints.md#idempotent-webhooks). It does not run, and is never dropped unseen.
 */
import {
  argumentsText,
  type BoundRequest,
  type InvocationService,
  isRecord,
  OTHER_CONTENT,
  type RunRecord,
  type Unrecorded,
} from '@stormglass/control';
import { fail, maskCredentials, type Result, segmentOfId } from '@stormglass/core';
import {
  CONTENT_PART,
  hasDeclaredId,
  hasOtherContent,
  noteIdOf,
  type RequestIdentity,
} from '@stormglass/runtime';
import type { TriggerAddress } from './endpoint-address.ts';

type Submitted = Awaited<ReturnType<InvocationService['submit']>>;

interface Repeat {
  readonly address: TriggerAddress;
  readonly identity: RequestIdentity;
  readonly request: Result<BoundRequest>;
  readonly unrecorded: Unrecorded | undefined;
}

const SHOWN_LENGTH_MAX = 500;

/** It is longer than the cause of a group in *To do*, so that the bodies do not split the group. */
const KEPT =
  'This request has the id of an earlier request, but another body or query. It has not run, and its sender ' +
  'has got the earlier response. If it is a new event, retry this run, and let the "idempotencyKey" of the ' +
  'trigger name a value that differs for each event. If it only repeats the earlier request, dismiss it.';

/** How much of what two requests have in common is shown before their first difference. */
const COMMON_LENGTH_MAX = 100;

/** A port's value. Of a whole request, only its body and query count, since headers always differ. */
function textOfPort(name: string, value: unknown): string {
  if (name !== 'request' || !isRecord(value)) return `${name}: ${JSON.stringify(value)}`;
  const query = JSON.stringify(value['query'] ?? {});
  return JSON.stringify(value['body']) + (query === '{}' ? '' : ` with the query ${query}`);
}

/** @param text arguments, as a run's record has them */
function textOfArguments(kind: string, text: string): string {
  const all: Record<string, Record<string, unknown>> = JSON.parse(text || '{}');
  return (kind === 'dag' ? Object.values(all) : [all])
    .flatMap((ports) => Object.entries(ports).map(([name, value]) => textOfPort(name, value)))
    .join(', ');
}

function comparisonOf(earlier: RunRecord, request: BoundRequest): string {
  const { kind } = request.target;
  const masked = maskCredentials(argumentsText(request), { isByNode: kind === 'dag' });
  const first = textOfArguments(earlier.program.kind, earlier.arguments);
  const second = textOfArguments(kind, masked);
  if (first === second)
    return `It differs from the run ${earlier.id} in a credential, or in a part that no parameter takes.`;
  let common = 0;
  while (first[common] === second[common]) common += 1;
  const from = common < SHOWN_LENGTH_MAX - COMMON_LENGTH_MAX ? 0 : common - COMMON_LENGTH_MAX;
  const shown = (text: string): string =>
    (from > 0 ? '…' : '') +
    text.slice(from, from + SHOWN_LENGTH_MAX).toWellFormed() +
    (text.length > from + SHOWN_LENGTH_MAX ? '…' : '');
  return `The run ${earlier.id} had ${shown(first)}. This request has ${shown(second)}.`;
}

/** Returns `submitted`, unless the caller is to be refused. */
export async function checkRepeat(
  { address, identity, request, unrecorded }: Repeat,
  submitted: Submitted,
): Promise<Submitted> {
  if (!submitted.ok) return submitted;
  const { value } = submitted;
  if (value.status === 'accepted' ? !value.isReplayed : value.status === 'ended') return submitted;
  const { invocations, cluster, runs } = address.services;
  const { run } = segmentOfId(
    value.status === 'accepted' ? value.invocation : value.answer.invocation,
  );
  const running = invocations.accepted.table.get(run)?.saved.request?.identity;
  const first =
    running?.key === identity.key
      ? running
      : (await cluster.gateway.recall(identity.key))?.identity;
  if (first === undefined || !hasOtherContent(first, identity)) return submitted;
  // A request whose body may not be kept could never be retried, so its sender has to hear of it.
  if (!hasDeclaredId(identity) || unrecorded?.bodies === true) return fail(OTHER_CONTENT);
  if (!request.ok) return request;
  const earlier = await runs.find(run);
  const bodies =
    earlier === undefined ? `The earlier run is ${run}.` : comparisonOf(earlier, request.value);
  const id = noteIdOf(`${identity.key} ${run} ${identity.digests.get(CONTENT_PART)}`);
  const failure = { type: 'idempotency-key-reused', detail: `${KEPT} ${bodies}` } as const;
  await invocations.keepUnrun(id, request.value, failure, unrecorded);
  return submitted;
}
