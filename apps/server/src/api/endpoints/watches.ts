/**
 * The open watches of this machine. Admits them, and ends those whose trigger, API key or space has gone.
 */
import type { ServerResponse } from 'node:http';
import { isDeepStrictEqual } from 'node:util';
import type { Usage } from '@stormglass/contract';
import { outputOf, type Submission } from '@stormglass/control';
import { type Failure, MAIN_SPACE, SPACE_LIMITS, spaceFull } from '@stormglass/core';
import type { Timers } from '@stormglass/runtime';
import { apiKeySecretsIn } from './api-key-headers.ts';
import type { TriggerServices } from './endpoint-address.ts';
import { refuse } from './respond.ts';
import type { Route } from './route-table.ts';
import { EVENT_STREAM_HEADERS } from './server-sent-events.ts';
import { WatchConnection } from './watch-connection.ts';
import { groundsListener } from './watch-grounds.ts';

const CONNECTIONS_MAX = 10_000;

const MACHINE_FULL: Failure = {
  type: 'overloaded',
  detail: 'This machine has reached its limit of connections that watch keys. Try again later.',
};

interface Watch {
  readonly invocation: string;
  readonly keys: readonly string[];
  readonly grounds: ReadonlyMap<string, string | null>;
}

/** `undefined` unless the request's own run has called `cloud.watch`, and has ended without a result. */
export function watchOf(submission: Submission): Watch | undefined {
  if (submission.status !== 'ended') return undefined;
  const { answer } = submission;
  if (answer.watched === undefined) return undefined;
  const results = outputOf(answer).output.join('');
  const hasResult = results !== '' && results !== 'null';
  const { invocation, watched: keys, grounds = new Map() } = answer;
  return hasResult ? undefined : { invocation, keys, grounds };
}

/** The connections of one space, each with the check that its caller may still use the endpoint. */
interface SpaceWatches {
  readonly connections: Map<WatchConnection, () => boolean>;
  readonly stopListening: () => void;
}

function isAllowed(
  { triggers, apiKeys, invocations }: TriggerServices,
  { trigger, http }: Route,
  { req: request }: ServerResponse,
): boolean {
  if (invocations.scope.signal.aborted) return false;
  if (!isDeepStrictEqual(triggers.get(trigger.name), trigger)) return false;
  if (http.auth === 'none') return true;
  return apiKeys.keyForTrigger(apiKeySecretsIn(request.headers), trigger) !== undefined;
}

export class Watches {
  readonly #timers: Pick<Timers, 'after'>;
  readonly #spaces = new Map<TriggerServices, SpaceWatches>();
  #size = 0;
  #isStopped = false;

  constructor(timers: Pick<Timers, 'after'>) {
    this.#timers = timers;
  }

  get size(): number {
    return this.#size;
  }

  get usage(): Usage {
    return { used: this.#size, limit: CONNECTIONS_MAX };
  }

  open(services: TriggerServices, route: Route, response: ServerResponse, watch: Watch): void {
    if (response.headersSent || response.destroyed) return;
    const { invocation, keys, grounds } = watch;
    response.setHeader('x-invocation-id', invocation);
    const refusal = this.#refusalOf(services);
    if (refusal !== undefined) {
      refuse(response, refusal.type, refusal.detail, { limit: refusal.limit, invocation });
      return;
    }
    response.writeHead(200, EVENT_STREAM_HEADERS);
    const mayContinue = (): boolean => !this.#isStopped && isAllowed(services, route, response);
    // A browser reconnects after an empty stream, and gives up after any other status.
    if (response.req.method === 'HEAD' || !mayContinue()) {
      response.end();
      return;
    }
    const { connections, stopListening } = this.#watchesOf(services);
    const connection = new WatchConnection(response, this.#timers, () => {
      stopWatching();
      stopChecking();
      this.#size -= 1;
      connections.delete(connection);
      if (connections.size === 0) stopListening();
    });
    const { gateway } = services.cluster;
    const stopWatching = gateway.watchKeys(keys, connection);
    const listener = groundsListener(grounds, keys, () => connection.end());
    const stopChecking = gateway.watchKeys([...grounds.keys()], listener);
    this.#size += 1;
    connections.set(connection, mayContinue);
  }

  /** Ends all watches, and from now on each new one, so that their callers move to another machine. */
  stop(): void {
    this.#isStopped = true;
    for (const { connections } of this.#spaces.values()) endDisallowed(connections);
  }

  #refusalOf(services: TriggerServices): Failure | undefined {
    const ofSpace = this.#spaces.get(services)?.connections.size ?? 0;
    if (services.cluster.space !== MAIN_SPACE && ofSpace >= SPACE_LIMITS.watches)
      return spaceFull('watches');
    return this.#size >= CONNECTIONS_MAX ? MACHINE_FULL : undefined;
  }

  #watchesOf(services: TriggerServices): SpaceWatches {
    const known = this.#spaces.get(services);
    if (known !== undefined) return known;
    const connections: SpaceWatches['connections'] = new Map();
    const check = (): void => endDisallowed(connections);
    const { signal } = services.invocations.scope;
    signal.addEventListener('abort', check);
    const stops = [services.triggers.onChange(check), services.apiKeys.onChange(check)];
    const stopListening = (): void => {
      this.#spaces.delete(services);
      signal.removeEventListener('abort', check);
      for (const stop of stops) stop();
    };
    const watches = { connections, stopListening };
    this.#spaces.set(services, watches);
    return watches;
  }
}

function endDisallowed(connections: SpaceWatches['connections']): void {
  for (const [connection, mayContinue] of connections) if (!mayContinue()) connection.end();
}
