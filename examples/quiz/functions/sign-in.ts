// POST /sign-in: claims a name, and sets a cookie that proves it.
import { isName, refuse } from '../lib/quiz.ts';
import { cookieFor } from '../lib/session.ts';

export default async function signIn(name: unknown, cloud: Cloud) {
  if (!isName(name)) return refuse(400, 'Choose a name of 2 to 20 letters or digits.');
  if (!(await cloud.putIfAbsent(`user:${name}`, { at: Date.now() })))
    return refuse(409, 'That name is taken.');
  return { statusCode: 204, headers: { 'set-cookie': await cookieFor(cloud, name) } };
}
