/**
 * `GET /api/v1/events`: authorizes WebSocket upgrades and hands the sockets to the live stream.
 */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { PersonDetail, Problem } from '@stormglass/contract';
import { type EventLog, type EventRouter, listening, type Service } from '@stormglass/control';
import type { FastifyInstance } from 'fastify';
import { WebSocketServer } from 'ws';
import { isInvited, type SignIns } from '../../access/sign-ins.ts';
import { problemFor } from '../../http/problem-document.ts';
import type { Guard } from '../plugins/security.ts';
import { type LiveDependencies, Viewers } from './live-connection.ts';
import { StreamLimits } from './stream-limits.ts';
import { STATUS_CODES } from '../../http/node-http.ts';

export const EVENTS_PATH = '/api/v1/events';
const UP_BYTES_MAX = 64 * 1024;
/** A viewer that did not answer a ping in this time is gone. */
const PING_INTERVAL_MS = 30_000;

interface Admission {
  readonly guard: Guard;
  readonly signIns: SignIns;
  readonly onSpacesChange: (listener: () => void) => void;
}

/** Writes the HTTP response by hand, because Fastify no longer owns the socket. */
function refuseUpgrade(socket: Duplex, problem: Problem): void {
  const body = JSON.stringify(problem);
  socket.on('error', () => socket.destroy());
  socket.end(
    `HTTP/1.1 ${problem.status} ${STATUS_CODES[problem.status] ?? ''}\r\n` +
      'Content-Type: application/problem+json; charset=utf-8\r\nConnection: close\r\n' +
      `Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`,
    () => socket.destroy(),
  );
}

const isEventsPath = (url: string | undefined): boolean => url?.split('?')[0] === EVENTS_PATH;

/**
 * Only images are worth compressing, but once compression is agreed a browser compresses every ping too, and
 * `ws` inflates those on the thread pool that the disk's writes share. Followers are many and need no image.
 */
function wantsImages(query: URLSearchParams, caller: PersonDetail | undefined): boolean {
  const asked = query.get('images');
  return asked === null
    ? caller?.role !== 'follow' || caller.tokenRole !== undefined
    : asked === 'true';
}

/** Handles the upgrade requests of `app`'s server while it runs. They bypass the router and its hooks. */
export function liveStream(
  app: FastifyInstance,
  deps: LiveDependencies & Pick<EventRouter, 'onAppend' | 'watch'> & { readonly mainLog: EventLog },
  { guard, signIns, onSpacesChange }: Admission,
): Service {
  const viewers = new Viewers((error) => {
    app.log.error({ err: error }, 'bug');
  });
  const limits = new StreamLimits();
  const upgrader = new WebSocketServer({
    noServer: true,
    maxPayload: UP_BYTES_MAX,
    perMessageDeflate: true,
  });
  const onUpgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
    const problem =
      guard(request) ??
      (isEventsPath(request.url)
        ? undefined
        : problemFor('not-found', `The live stream is at ${EVENTS_PATH}.`));
    if (problem !== undefined) {
      refuseUpgrade(socket, problem);
      return;
    }
    const query = new URLSearchParams(request.url?.split('?')[1]);
    if (!wantsImages(query, signIns.personOf(request.headers)))
      delete request.headers['sec-websocket-extensions'];
    upgrader.handleUpgrade(request, socket, head, (webSocket) => {
      const space = query.get('space') ?? undefined;
      const identify = signIns.track(request.headers);
      const caller = identify();
      if (caller !== undefined && isInvited(caller)) limits.add(caller.person, webSocket);
      viewers.add(webSocket, { ...deps, space }, identify);
    });
  };
  signIns.onChange(viewers.reviewAccess);
  onSpacesChange(viewers.reviewAccess);
  return listening(() => {
    app.server.on('upgrade', onUpgrade);
    const stop = deps.onAppend(viewers.onAppend);
    const stopWatching = deps.watch(() => viewers.isStreaming(deps.mainLog));
    const pinging = setInterval(viewers.ping, PING_INTERVAL_MS).unref();
    return () => {
      app.server.off('upgrade', onUpgrade);
      stop();
      stopWatching();
      clearInterval(pinging);
      viewers.close();
    };
  });
}
