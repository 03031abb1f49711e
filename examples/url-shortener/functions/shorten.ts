// POST /links, as a form or as JSON: `url`, and optionally `expiresIn` in seconds.
import { findLink, type Link, newCode } from '../lib/links.ts';
import { refusal } from '../lib/pages.ts';
import { homeOf, NO_REQUEST, wantsPage } from '../lib/request.ts';

const URL_LENGTH_MAX = 2_000;
const SECONDS_MAX = 365 * 86_400;
/** Keys are listed in the order of their names. A time counted down from this one puts the newest first. */
const END_OF_TIME_MS = 9e12;

/** Only the web's addresses: a `javascript:` link would run in the browser of whoever follows it. */
function addressOf(url: unknown) {
  const parsed = typeof url === 'string' && URL.canParse(url) ? new URL(url) : undefined;
  const isWeb = parsed?.protocol === 'https:' || parsed?.protocol === 'http:';
  return isWeb && parsed.href.length <= URL_LENGTH_MAX ? parsed.href : undefined;
}

export default async function shorten(
  cloud: Cloud,
  url: unknown = '',
  expiresIn: unknown = '',
  request = NO_REQUEST,
) {
  const refuse = (error: string) => refusal(request, { url, expiresIn, error });
  const address = addressOf(url);
  if (address === undefined)
    return refuse(
      'Give an address that begins with https:// or http://, of at most 2,000 characters.',
    );
  const seconds = expiresIn === '' || expiresIn === null ? undefined : Number(expiresIn);
  if (seconds !== undefined && !(seconds > 0 && seconds <= SECONDS_MAX))
    return refuse('expiresIn is a number of seconds, of at most a year.');
  const ttlMs = seconds && Math.ceil(seconds * 1_000);

  let code = newCode();
  while (await findLink(cloud, code)) code = newCode();
  const nowMs = Date.now();
  const link: Link = {
    code,
    url: address,
    createdAt: new Date(nowMs).toISOString(),
    expiresAt: ttlMs === undefined ? undefined : new Date(nowMs + ttlMs).toISOString(),
  };
  await cloud.put(`link/${code}`, link, { ttlMs });
  await cloud.put(`newest/${END_OF_TIME_MS - nowMs}/${code}`, true, { ttlMs });
  console.log(`shortened ${address}`);

  const home = homeOf(request);
  const headers = { location: `${home}/links/${code}` };
  if (wantsPage(request)) return { statusCode: 303, headers };
  return { statusCode: 201, headers, body: { ...link, shortUrl: `${home}/${code}` } };
}
