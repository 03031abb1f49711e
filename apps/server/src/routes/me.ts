/**
 * `/api/v1/me`: the caller's own sign-in.
 */
import { mePatch, personDetail } from '@stormglass/contract';
import { cleanName } from '../access/person-names.ts';
import { cookieHeader, readCookie } from '../access/sign-in-cookie.ts';
import { detailOf } from '../access/sign-ins.ts';
import type { Classroom } from '../class/classroom.ts';
import { privateJson } from '../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../http/endpoint.ts';

const common = {
  path: '/api/v1/me',
  tag: 'Signing in',
  needs: 'follow',
  problems: ['unauthorized'],
} as const;
const answers = { 200: { description: 'The person.', schema: personDetail } };

export function meRoutes(classroom: Classroom): readonly Endpoint[] {
  const { signIns } = classroom;
  return [
    endpoint({
      ...common,
      method: 'GET',
      summary: 'Who is asking',
      description: "Renews an invited person's cookie, whose `until` or role may have changed.",
      answers,
      handle: ({ caller, headers }) => {
        const cookie = caller.role === 'owner' ? undefined : readCookie(headers);
        const renewal =
          cookie === undefined
            ? {}
            : cookieHeader(headers, cookie, signIns.cookieLifetimeMs(caller));
        return privateJson(200, detailOf(caller), renewal);
      },
    }),
    bodyEndpoint({
      ...common,
      method: 'PATCH',
      summary: 'Change the own name',
      body: mePatch,
      answers,
      handle: async ({ caller }, { name }) => {
        const renamed = {
          ...(signIns.find(caller.person) ?? caller),
          name: cleanName(name) ?? caller.name,
        };
        await signIns.update([renamed]);
        return privateJson(200, detailOf(renamed));
      },
    }),
    endpoint({
      ...common,
      method: 'DELETE',
      summary: 'Sign out',
      description: 'Revokes the cookie and closes the live streams that were opened with it.',
      answers: { 204: { description: 'Signed out.' } },
      handle: async ({ headers }) => {
        const person = signIns.cookieHolder(headers);
        if (person !== undefined) await classroom.remove([person]);
        return { kind: 'empty', headers: cookieHeader(headers, '', 0) };
      },
    }),
  ];
}
