/**
 * An app with a token, and people who use it over HTTP and the live stream.
 */
import { once } from 'node:events';
import {
  down,
  type Down,
  invitationDetail,
  type InvitedRole,
  personDetail,
} from '@stormglass/contract';
import type { LightMyRequestResponse } from 'fastify';
import { WebSocket } from 'ws';
import type { Method } from '../http/endpoint-description.ts';
import { makeTestApp } from './test-app.ts';
import type { TestCluster } from './test-cluster.ts';

export const TOKEN = 'correct horse battery';
export const OWNER_SECRET = 'link-of-the-owner';

async function openStream(
  url: string,
  headers: Record<string, string>,
  { autoPong = true, rounds = false, followsClass = true },
) {
  const socket = new WebSocket(`${url}/api/v1/events`, { headers, autoPong });
  const frames: Down[] = [];
  socket.on('message', (data: Buffer) => frames.push(down.parse(JSON.parse(data.toString()))));
  const closed = new Promise<number>((resolve) => socket.on('close', resolve));
  await once(socket, 'open');
  const all = <Type extends Down['type']>(type: Type) =>
    frames.filter((frame): frame is Extract<Down, { type: Type }> => frame.type === type);
  /** Resolves when the server has handled the frames. */
  const send = async (...sent: readonly object[]): Promise<void> => {
    const pongs = all('pong').length;
    for (const frame of [...sent, { type: 'ping' }]) socket.send(JSON.stringify(frame));
    while (all('pong').length === pongs) await once(socket, 'message');
  };
  const last = <Type extends Down['type']>(type: Type) => all(type).at(-1);
  /** Resolves with the newest frame of this type, as soon as that one passes. */
  const until = async <Type extends Down['type']>(
    type: Type,
    passes: (frame: Extract<Down, { type: Type }>) => boolean,
  ) => {
    for (;;) {
      const frame = last(type);
      if (frame !== undefined && passes(frame)) return frame;
      await once(socket, 'message');
    }
  };
  await (followsClass ? send({ type: 'follow', ...(rounds && { rounds }) }) : send());
  return { socket, closed, send, all, last, until };
}

/** @param cluster that of an earlier app, for a restart */
export async function makeTestClass(
  cluster?: TestCluster,
  token = TOKEN,
  options: Parameters<typeof makeTestApp>[0] = {},
) {
  const security = {
    allowedHosts: undefined,
    allowedOrigins: [],
    token,
    ownerSecret: OWNER_SECRET,
  };
  const server = await makeTestApp({ ...options, security, ...(cluster && { cluster }) });
  const url = await server.listen();
  const visitor = (credentials: Record<string, string>) => {
    const headers = { host: 'class.test:4600', ...credentials };
    const send = (
      method: Method,
      path: string,
      body?: unknown,
      more?: Record<string, string>,
    ): Promise<LightMyRequestResponse> =>
      server.send(method, `/api/v1${path}`, body, { ...headers, ...more });
    return {
      headers,
      send,
      json: async (...request: Parameters<typeof send>) =>
        (await send(...request)).json<Record<string, unknown>>(),
      follow: (asked = {}) => openStream(url, headers, asked),
    };
  };
  const anonymous = visitor({});
  const owner = visitor({ authorization: `Bearer ${token}` });
  const invite = async (role: InvitedRole, fields = {}) =>
    invitationDetail.parse(await owner.json('POST', '/invitations', { role, ...fields }));
  const signIn = async (secret: string, name?: string, from = anonymous) => {
    const answer = await from.send('POST', '/sign-in', { secret, name });
    const [cookie = ''] = String(answer.headers['set-cookie']).split(';');
    return { ...personDetail.parse(answer.json()), ...visitor({ cookie }) };
  };
  const join = async (role: InvitedRole, name?: string) => signIn((await invite(role)).link, name);
  return { ...server, url, visitor, anonymous, owner, invite, signIn, join };
}
