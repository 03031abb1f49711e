/**
 * Handles a request that has the idempotency key of an earlier request, but another body or query
 * (docs/reference/endpoints.md#idempotent-webhooks). It does not run, and is never dropped unseen.
 */
import {
  type BoundRequest,
  type InvocationService,
  OTHER_CONTENT,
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

/** The body among a run's arguments, or else the arguments. */
function shownOf(values: readonly string[]): string {
  const [whole] = values.flatMap((text) => /^\{"method":.*?,"body":(.*)/su.exec(text)?.[1] ?? []);
  const text = (whole ?? values.join(', ')).split(',"text":')[0] ?? '';
  return text.length > SHOWN_LENGTH_MAX
    ? `${text.slice(0, SHOWN_LENGTH_MAX).toWellFormed()}…`
    : text;
}

const textsOf = ({ arguments: args }: BoundRequest): string[] =>
  [...args.values()].flatMap((ports) =>
    [...ports].flatMap(([name, one]) => {
      if (!('value' in one)) return [];
      return name === 'request' ? one.value : `${name}: ${one.value}`;
    }),
  );

function textsOfRun(kind: string, text: string): string[] {
  const all: Record<string, Record<string, unknown>> = JSON.parse(text || '{}');
  return (kind === 'dag' ? Object.values(all) : [all]).flatMap((ports) =>
    Object.entries(ports).map(
      ([name, value]) => (name === 'request' ? '' : `${name}: `) + JSON.stringify(value),
    ),
  );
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
  if (!hasDeclaredId(identity)) return fail(OTHER_CONTENT);
  if (!request.ok) return request;
  const earlier = unrecorded?.bodies === true ? undefined : await runs.find(run);
  const bodies =
    earlier === undefined
      ? `The earlier run is ${run}.`
      : `The run ${run} had ${shownOf(textsOfRun(earlier.program.kind, maskCredentials(earlier.arguments)))}. ` +
        `This request has ${shownOf(textsOf(request.value))}.`;
  const id = noteIdOf(`${identity.key} ${run} ${identity.digests.get(CONTENT_PART)}`);
  const failure = { type: 'idempotency-key-reused', detail: `${KEPT} ${bodies}` } as const;
  await invocations.keepUnrun(id, request.value, failure, unrecorded);
  return submitted;
}
