/**
 * `POST /api/v1/key-lookups`: the whole values of many keys, in current or past versions.
 */
import { type KeyLookup, lookUpKeysRoute } from '@stormglass/contract';
import {
  type Capsule,
  etagOfValue,
  fail,
  type Failure,
  type Key,
  type Result,
  succeed,
} from '@stormglass/core';
import { keyStateText } from '@stormglass/history';
import { turns } from '@stormglass/node';
import { failureOfRefusal } from '@stormglass/runtime';
import { jsonText, refuseFailure } from '../../http/answer.ts';
import { bodyEndpoint, type Endpoint } from '../../http/endpoint.ts';
import { valueInSlices } from '../../http/value-in-slices.ts';
import type { ServerContext } from './server-context.ts';

const ANSWER_MB_MAX = 8;

function tooLarge(key: Key): Failure {
  const detail = `With ${JSON.stringify(key)} the values exceed the ${ANSWER_MB_MAX} MB of one lookup.`;
  return { type: 'value-too-large', detail, key };
}

/** The characters that a set or map stores, which are counted far faster than they are sorted and joined. */
function collectionLength(capsule: Capsule): number {
  let length = 0;
  if (capsule.kind === 'set') {
    for (const element of capsule.elements) length += element.length + ','.length;
  } else if (capsule.kind === 'map') {
    for (const [name, { value }] of capsule.fields)
      length += name.length + value.length + '"":,'.length;
  }
  return length;
}

async function lookUp(
  { cluster, history }: ServerContext,
  { key, etag }: KeyLookup,
  lengthLeft: number,
): Promise<Result<string | undefined>> {
  try {
    const capsule = await cluster.gateway.get(key);
    const current = etagOfValue(capsule);
    if (etag !== undefined && etag !== current) return succeed(await history.pastValue(key, etag));
    if (current === undefined || capsule === undefined) return succeed(undefined);
    if (collectionLength(capsule) > lengthLeft) return fail(tooLarge(key));
    return succeed(keyStateText(key, capsule, await valueInSlices(capsule)));
  } catch (error) {
    return fail(failureOfRefusal(error));
  }
}

export const keyLookupRoute = (context: ServerContext): Endpoint =>
  bodyEndpoint({
    ...lookUpKeysRoute,
    tokenNeeds: 'read',
    isReadOnly: true,
    tag: 'Keys',
    summary: 'The whole values of many keys, in current or past versions',
    description:
      'Changes nothing. A replaced version is found by its `etag` if the history has kept ' +
      'it, which it does for values too long for a preview. An answer holds at most ' +
      `${ANSWER_MB_MAX} MB.`,
    answers: { 200: { description: 'The versions that were found.' } },
    problems: ['value-too-large', 'unavailable'],
    handle: async (_input, { keys }) => {
      const { cluster } = context;
      // A value that another machine has replaced comes with its events.
      if (!cluster.machines.isAlone && keys.some(({ etag }) => etag !== undefined))
        await cluster.whenLogged();
      const states: string[] = [];
      let lengthLeft = ANSWER_MB_MAX * 1024 * 1024;
      for (const lookup of keys) {
        if (turns.isSliceOver()) await turns.nextTurn();
        const found = await lookUp(context, lookup, lengthLeft);
        if (!found.ok) return refuseFailure(found.failure);
        if (found.value === undefined) continue;
        states.push(found.value);
        lengthLeft -= found.value.length;
        if (lengthLeft < 0) return refuseFailure(tooLarge(lookup.key));
      }
      return jsonText(200, `{"states":[${states.join(',')}]}`);
    },
  });
