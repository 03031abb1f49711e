/**
 * `/api/v1/sign-in`: a cookie for a secret, because a page cannot put a header on a WebSocket.
 */
import { getSignInOptionsRoute, previewSignInRoute, signInRoute } from '@stormglass/contract';
import { cookieHeader } from '../../access/sign-in-cookie.ts';
import { detailOf } from '../../access/sign-ins.ts';
import type { Classroom } from '../../class/classroom/classroom.ts';
import { privateJson, refuse } from '../../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../../http/endpoint.ts';

const common = { tag: 'Signing in', needs: 'nothing' } as const;
const problems = ['wrong-secret', 'class-full', 'invitation-over', 'too-many-tries'] as const;

export function signInRoutes({
  admission,
  invitations,
  isStartedForClass,
  reachability,
  signIns,
}: Classroom): readonly Endpoint[] {
  return [
    bodyEndpoint({
      ...common,
      ...signInRoute,
      summary: 'Sign in with a code, a link or the token',
      description:
        'Sets a cookie that HTTP and WebSocket accept until `until`. A server without a token sets none.',
      answers: { 201: { description: 'Signed in.' } },
      problems,
      handle: async ({ headers }, { name, ...credentials }) => {
        reachability.noteForwarded(headers);
        const decision = admission.decide(credentials, headers);
        if (decision.kind === 'refused') return refuse(decision.problem);
        const { person, cookie } = await admission.admit(decision, name);
        const setCookie =
          cookie === undefined
            ? {}
            : cookieHeader(headers, cookie, signIns.cookieLifetimeMs(person));
        return privateJson(201, detailOf(person), setCookie);
      },
    }),
    endpoint({
      ...common,
      ...getSignInOptionsRoute,
      summary: 'Whether to ask for a code',
      answers: { 200: { description: 'Whether an invitation is open.' } },
      problems: [],
      handle: () =>
        privateJson(200, {
          hasInvitations: invitations.open().length > 0,
          ...(isStartedForClass && { isStartedForClass }),
        }),
    }),
    bodyEndpoint({
      ...common,
      ...previewSignInRoute,
      summary: 'Check what access a secret gives',
      description: 'Does not use up a place or a link. A wrong secret counts as a wrong try.',
      answers: { 200: { description: 'The class.' } },
      problems,
      handle: ({ headers }, credentials) => {
        const decision = admission.decide(credentials, headers);
        return decision.kind === 'refused'
          ? refuse(decision.problem)
          : privateJson(200, admission.preview(decision));
      },
    }),
  ];
}
