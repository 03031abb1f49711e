/**
 * `/api/v1/triggers`: HTTP endpoints and schedules.
 */
import {
  deleteTriggerRoute,
  getTriggerRoute,
  listTriggersRoute,
  putTriggerRoute,
} from '@stormglass/contract';
import {
  refusalOfDeclarations,
  isRecord,
  mapInSlices,
  type Trigger,
  triggerNotFound,
} from '@stormglass/control';
import type { Failure } from '@stormglass/core';
import { migrateBody } from '@stormglass/migrations';
import { turns } from '@stormglass/node';
import { type HttpAnswer, jsonWithList, NO_CONTENT, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint, type EndpointInput } from '../../http/endpoint.ts';
import { etagHeader } from '../../http/entity-tags.ts';
import {
  conflictAnswer,
  NOT_MODIFIED,
  preconditionHeaders,
  preconditionOf,
  revalidationHeader,
  tagged,
} from '../../http/preconditions.ts';
import type { ServerContext } from './server-context.ts';

const tag = 'Triggers';

const detailOf = (
  { triggers, endpoints }: ServerContext,
  trigger: Trigger,
  headers: EndpointInput['headers'],
) => triggers.detailOf(trigger, () => endpoints.urlOf(headers));

function read(context: ServerContext, { param, headers }: EndpointInput): HttpAnswer {
  const trigger = context.triggers.get(param('name'));
  if (trigger === undefined) return refuseFailure(triggerNotFound(param('name')));
  const detail = detailOf(context, trigger, headers);
  return {
    kind: 'json',
    status: 200,
    text: JSON.stringify(detail),
    // `url` and `nextRunAt` change under one tag.
    headers: { ...etagHeader(detail.etag), 'cache-control': 'no-store' },
  };
}

const refuseWrite = (context: ServerContext, input: EndpointInput, failure: Failure): HttpAnswer =>
  failure.type === 'version-conflict'
    ? conflictAnswer(input, failure, read(context, input))
    : refuseFailure(failure);

/** From the raw body, where each value is JSON text, because a schema drops an entry called `__proto__`. */
function argumentsIn(rawBody: unknown): Record<string, unknown> | undefined {
  const args = isRecord(rawBody) ? rawBody['arguments'] : undefined;
  if (!isRecord(args)) return undefined;
  return Object.fromEntries(
    Object.entries(args).map(([name, value]): [string, unknown] => [
      name,
      typeof value === 'string' ? JSON.parse(value) : value,
    ]),
  );
}

const putTrigger = (context: ServerContext): Endpoint =>
  bodyEndpoint({
    ...putTriggerRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Create or replace a trigger',
    description:
      'It runs a `function` or a `dag`, when a request reaches its `http` endpoint, on a `schedule`, ' +
      'when a `key` with its prefix changes, or after a `failure` that needs attention. ' +
      'The first endpoint opens `ENDPOINTS_PORT`.',
    headers: preconditionHeaders,
    migrate: migrateBody,
    valuePath: ['arguments', '*'],
    answers: {
      201: { description: 'New.' },
      200: { description: 'Replaced.' },
    },
    problems: [
      'invalid-name',
      'unknown-function',
      'unknown-dag',
      'unknown-node',
      'unknown-parameter',
      'parameter-bound-twice',
      'route-taken',
      'ineffective-declaration',
      'version-conflict',
      'unavailable',
    ],
    handle: async (input, body) => {
      const name = input.param('name');
      const named = { ...body, name, arguments: argumentsIn(input.rawBody) };
      // A stored trigger can always be switched off.
      const isStopped = body.enabled === false && context.triggers.get(name) !== undefined;
      const refusal =
        (await context.triggers.check([named])) ??
        (isStopped
          ? undefined
          : await refusalOfDeclarations(turns, context, { triggers: [named] }));
      if (refusal !== undefined) return refuseWrite(context, input, refusal);
      const saved = await context.triggers.put(named, preconditionOf(input));
      if (!saved.ok) return refuseWrite(context, input, saved.failure);
      const { trigger, created } = saved.value;
      return tagged(created ? 201 : 200, detailOf(context, trigger, input.headers));
    },
  });

export const triggerRoutes = (context: ServerContext): readonly Endpoint[] => [
  putTrigger(context),
  endpoint({
    ...listTriggersRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'List the triggers',
    isCompressed: true,
    answers: { 200: { description: 'All triggers, sorted by name.' } },
    problems: [],
    handle: async ({ headers }) => {
      const details = await mapInSlices(turns, context.triggers.all(), (trigger) =>
        detailOf(context, trigger, headers),
      );
      return jsonWithList(200, {}, 'triggers', details);
    },
  }),
  endpoint({
    ...getTriggerRoute,
    tokenNeeds: 'read',
    tag,
    summary: 'One trigger',
    headers: [revalidationHeader],
    answers: { 200: { description: 'With `ETag`.' }, ...NOT_MODIFIED },
    problems: ['trigger-not-found'],
    handle: (input) => read(context, input),
  }),
  endpoint({
    ...deleteTriggerRoute,
    tokenNeeds: 'deploy',
    tag,
    summary: 'Delete a trigger',
    description: 'Its runs stay in the history.',
    headers: preconditionHeaders,
    answers: { 204: { description: 'Deleted.' } },
    problems: ['trigger-not-found', 'version-conflict'],
    handle: async (input) => {
      const removed = await context.triggers.remove(input.param('name'), preconditionOf(input));
      return removed.ok ? NO_CONTENT : refuseWrite(context, input, removed.failure);
    },
  }),
];
