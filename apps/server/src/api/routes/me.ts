/**
 * `/api/v1/me`: the caller's own sign-in.
 */
import {
  changeMyNameRoute,
  getPersonalLinkRoute,
  getPersonRoute,
  revokePersonalLinkRoute,
  signOutRoute,
} from '@stormglass/contract';
import { cleanName } from '../../access/person-names.ts';
import { joinLink } from '../../access/secrets.ts';
import { cookieHeader, readCookie } from '../../access/sign-in-cookie.ts';
import { detailOf } from '../../access/sign-ins.ts';
import type { Classroom } from '../../class/classroom/classroom.ts';
import { NO_CONTENT, privateJson, refuse } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';
import { problemFor } from '../../http/problem-document.ts';

const common = {
  tag: 'Signing in',
  needs: 'follow',
  problems: ['unauthorized'],
} as const;
const answers = { 200: { description: 'The person.' } };

export function personalLinkRoutes({
  personalLinks,
  reachability,
  signIns,
}: Classroom): readonly Endpoint[] {
  return [
    endpoint({
      ...common,
      ...getPersonalLinkRoute,
      summary: 'Get your personal link',
      description:
        'It signs its holder in as the caller, on any device. It stays the same until it is revoked.',
      answers: { 200: { description: 'The link.' } },
      problems: ['unauthorized', 'invalid-request'],
      handle: async ({ caller, headers }) => {
        if (caller.role === 'owner')
          return refuse(problemFor('invalid-request', 'The owner signs in again with the token.'));
        const secret = await personalLinks.issue(signIns.find(caller.person) ?? caller);
        return privateJson(200, { link: joinLink(reachability.bestOrigin(headers), secret) });
      },
    }),
    endpoint({
      ...common,
      ...revokePersonalLinkRoute,
      summary: 'Revoke your personal link',
      answers: { 204: { description: 'The link no longer works.' } },
      handle: async ({ caller }) => {
        const person = signIns.find(caller.person);
        if (person?.linkSeed !== undefined) await personalLinks.revoke(person);
        return NO_CONTENT;
      },
    }),
  ];
}

export function meRoutes(classroom: Classroom): readonly Endpoint[] {
  const { signIns } = classroom;
  return [
    endpoint({
      ...common,
      ...getPersonRoute,
      tokenNeeds: 'read',
      summary: 'Identify the caller',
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
      ...changeMyNameRoute,
      summary: 'Change your name',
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
      ...signOutRoute,
      tokenNeeds: 'read',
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
