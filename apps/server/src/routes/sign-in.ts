/**
 * `/api/v1/sign-in` and `/api/v1/me`: a cookie for the token, because a page cannot put a header on a
 * WebSocket.
 */
import { personDetail, signInBody } from '@stormglass/contract';
import { cookieHeader } from '../access/sign-in-cookie.ts';
import { OWNER, SIGN_IN_LIFETIME_MS, type SignIns } from '../access/sign-ins.ts';
import { WrongTries } from '../access/wrong-tries.ts';
import { json, jsonText, refuse } from '../http/answer.ts';
import { bodyEndpoint, endpoint, type Endpoint } from '../http/endpoint.ts';
import { problemFor } from '../http/problem-document.ts';
import { unauthorizedProblem } from '../plugins/security.ts';

const tag = 'Signing in';
const NO_STORE = { 'cache-control': 'no-store' };

function signInRoute(signIns: SignIns): Endpoint {
  const wrongTries = new WrongTries();
  return bodyEndpoint({
    method: 'POST',
    path: '/api/v1/sign-in',
    needs: 'nothing',
    tag,
    summary: 'Sign in with the token',
    description:
      'Sets a cookie that HTTP and WebSocket accept for 30 days. A server without a token sets none.',
    body: signInBody,
    answers: { 201: { description: 'Signed in.', schema: personDetail } },
    problems: ['wrong-secret', 'too-many-tries'],
    handle: async ({ headers }, { secret, name }) => {
      if (!signIns.hasToken) return json(201, OWNER);
      const retryAfterSeconds = wrongTries.waitSeconds(performance.now());
      if (retryAfterSeconds > 0) {
        const detail = `Too many wrong codes just now. Try again in ${retryAfterSeconds} s.`;
        return refuse(problemFor('too-many-tries', detail, { retryAfterSeconds }));
      }
      if (!signIns.isToken(secret)) {
        wrongTries.add(performance.now());
        return refuse(problemFor('wrong-secret', 'That is not the token of this server.'));
      }
      const { person, cookie } = await signIns.signIn(name);
      return jsonText(201, JSON.stringify(person), {
        ...NO_STORE,
        ...cookieHeader(headers, cookie, SIGN_IN_LIFETIME_MS),
      });
    },
  });
}

export function signInRoutes(signIns: SignIns): readonly Endpoint[] {
  return [
    signInRoute(signIns),
    endpoint({
      method: 'GET',
      path: '/api/v1/me',
      tag,
      summary: 'Who is asking',
      answers: { 200: { description: 'The person.', schema: personDetail } },
      problems: ['unauthorized'],
      handle: ({ headers }) => {
        const person = signIns.personOf(headers);
        return person === undefined
          ? refuse(unauthorizedProblem(headers))
          : jsonText(200, JSON.stringify(person), NO_STORE);
      },
    }),
    endpoint({
      method: 'DELETE',
      path: '/api/v1/me',
      tag,
      summary: 'Sign out',
      description: 'Revokes the cookie and closes the live streams that were opened with it.',
      answers: { 204: { description: 'Signed out.' } },
      problems: ['unauthorized'],
      handle: async ({ headers }) => {
        await signIns.signOut(headers);
        return { kind: 'empty', headers: cookieHeader(headers, '', 0) };
      },
    }),
  ];
}
