/**
 * The answers of a machine that has no app yet. It may wait for the engine or for other machines for any
 * time, and its supervisor must not take that for a hang.
 */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Condition } from '@stormglass/contract';
import { ENGINE_STORE_TIMEOUT_MS } from '@stormglass/runtime';
import { isSameSecret } from '../access/secrets.ts';
import { bearerOf } from '../access/sign-ins.ts';
import type { Config } from '../config/config.ts';
import { type Conditions, withoutDetails } from '../data/conditions.ts';
import { writeProblem } from '../http/answer.ts';
import { problemFor } from '../http/problem-document.ts';
import { hostName } from '../api/plugins/security.ts';

/** Until a start has met an obstacle or has lasted this long, probes wait for its end like other requests. */
const PROBE_WAIT_MS = 10_000;

const NOT_JOINED =
  'This machine has not joined its cluster yet, and keeps trying. This request had no ' +
  'effect; ask another machine, or try again in a moment.';

/** The faults that hold a start up. */
export const obstaclesIn = (conditions: Conditions): Condition[] =>
  conditions
    .all()
    .filter(({ type }) => type === 'engine-unreachable' || type === 'machine-unreachable');

function isOwner({ headers }: IncomingMessage, { token, isClass, allowedHosts }: Config): boolean {
  if (token !== undefined) return isSameSecret(bearerOf(headers) ?? '', token);
  return !isClass && allowedHosts?.includes(hostName(headers.host ?? '')) === true;
}

/** Returns false if the request keeps waiting for the app. */
export type EarlyAnswer = (
  request: IncomingMessage,
  response: ServerResponse,
  waitedMs: number,
) => boolean;

export function answersWhileStarting(config: Config, conditions: Conditions): EarlyAnswer {
  const sinceMs = performance.now();
  return (request, response, waitedMs) => {
    const obstacles = obstaclesIn(conditions);
    const probe = /^\/(?<name>healthz|readyz)\/?(?:\?|$)/u.exec(request.url ?? '')?.groups?.[
      'name'
    ];
    const mayWait =
      probe === undefined
        ? waitedMs < ENGINE_STORE_TIMEOUT_MS
        : performance.now() - sinceMs < PROBE_WAIT_MS;
    if (mayWait && obstacles.length === 0) return false;
    if (probe === 'healthz') {
      response.writeHead(200, { 'content-type': 'application/json' }).end('{"status":"ok"}');
      return true;
    }
    const shown = isOwner(request, config) ? obstacles : withoutDetails(obstacles);
    const more = probe === 'readyz' && shown.length > 0 ? { conditions: shown } : undefined;
    writeProblem(response, problemFor('unavailable', NOT_JOINED, more));
    return true;
  };
}
