/**
 * `POST /api/v1/key-lookups`: the whole values of many keys, in current or past versions.
 */
import { type KeyLookup, keyLookupsBody, keyStates } from '@stormglass/contract';
import { etagOfValue, fail, type Result, succeed } from '@stormglass/core';
import { failureOfRefusal } from '@stormglass/runtime';
import { keyStateText } from '../history/key-state-text.ts';
import { jsonText, refuse, refuseFailure } from '../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../http/endpoint.ts';
import { problemFor } from '../http/problem-document.ts';
import { TimeSlice } from '../http/time-slice.ts';
import type { ServerContext } from './server-context.ts';

const ANSWER_MB_MAX = 8;

async function lookUp(
  { cluster, history }: ServerContext,
  { key, etag }: KeyLookup,
): Promise<Result<string | undefined>> {
  try {
    const capsule = await cluster.gateway.get(key);
    const current = etagOfValue(capsule);
    if (etag !== undefined && etag !== current) return succeed(await history.pastValue(key, etag));
    return succeed(current === undefined ? undefined : capsule && keyStateText(key, capsule));
  } catch (error) {
    return fail(failureOfRefusal(error));
  }
}

export const keyLookupRoute = (context: ServerContext): Endpoint =>
  bodyEndpoint({
    method: 'POST',
    path: '/api/v1/key-lookups',
    isReadOnly: true,
    tag: 'Keys',
    summary: 'The whole values of many keys, in current or past versions',
    description:
      'Changes nothing. A replaced version is found by its `etag` if the history has kept it, which it ' +
      `does for values too long for a preview. An answer holds ${ANSWER_MB_MAX} MB.`,
    body: keyLookupsBody,
    answers: { 200: { description: 'The versions that were found.', schema: keyStates } },
    problems: ['value-too-large', 'unavailable'],
    handle: async (_input, { keys }) => {
      const states: string[] = [];
      let length = 0;
      const slice = new TimeSlice();
      for (const lookup of keys) {
        if (slice.isOver) await slice.renew();
        const found = await lookUp(context, lookup);
        if (!found.ok) return refuseFailure(found.failure);
        if (found.value === undefined) continue;
        states.push(found.value);
        length += found.value.length;
        if (length <= ANSWER_MB_MAX * 1024 * 1024) continue;
        const { key } = lookup;
        const detail = `With ${JSON.stringify(key)} the values exceed the ${ANSWER_MB_MAX} MB of one lookup.`;
        return refuse(problemFor('value-too-large', detail, { key }));
      }
      return jsonText(200, `{"states":[${states.join(',')}]}`);
    },
  });
