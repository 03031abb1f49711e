import { isName } from './quiz.ts';

/** A name stays taken and only its cookie proves it, so the cookie lasts as long as browsers allow. */
const COOKIE_SECONDS = 400 * 86_400;

const sign = (cloud: Cloud, text: string) => cloud.hmac('COOKIE_KEY', text);

export const cookieFor = async (cloud: Cloud, user: string) =>
  `player=${user}.${await sign(cloud, user)}; Path=/; HttpOnly; SameSite=Lax; Max-Age=${COOKIE_SECONDS}`;

/** The player whose signed cookie the request has, or `undefined`. */
export async function readUser(cloud: Cloud, request: EndpointRequest) {
  const [, user, given] =
    /(?:^|; )player=([\w-]+)\.(\w+)/u.exec(request.headers.cookie ?? '') ?? [];
  if (user === undefined || given === undefined) return undefined;
  // Both sides are signed once more, so that the time of the comparison reveals nothing.
  const isGenuine = (await sign(cloud, given)) === (await sign(cloud, await sign(cloud, user)));
  return isGenuine ? user : undefined;
}

/** The signed-in player, if they have a seat in the room. */
export async function readPlayer(cloud: Cloud, request: EndpointRequest, room: string) {
  const user = isName(room) ? await readUser(cloud, request) : undefined;
  return user !== undefined && (await cloud.get(`seat:${room}:${user}`)) ? user : undefined;
}
