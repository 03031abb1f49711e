/**
 * Shorthands for tests of HTTP endpoints, which are called over a real port.
 */
import { type TriggerBody, triggerDetail } from '@stormglass/contract';
import type { TestApp } from './test-app.ts';

type Http = Partial<NonNullable<TriggerBody['http']>>;

/** @param root the prefix of the space's routes */
export function endpointsOf(send: TestApp['send'], root = '/api/v1') {
  const put = async (path: string, body: unknown): Promise<unknown> => {
    const answer = await send('PUT', root + path, body);
    if (answer.statusCode >= 300) throw new Error(answer.body);
    return answer.json();
  };
  /** Makes an endpoint for everybody, by default `ANY /{name}`. Returns the URL that its path follows. */
  const trigger = async (name: string, http: Http = {}, rest: TriggerBody = { function: name }) => {
    const { path = `/${name}`, method = 'ANY' } = http;
    const body = { ...rest, http: { auth: 'none', ...http, path, method } };
    const { url = '' } = triggerDetail.parse(await put(`/triggers/${name}`, body));
    return url.slice(0, -path.length);
  };
  /** The same, with a new function of that name. */
  const serve = async (name: string, code: string, http?: Http, rest?: TriggerBody) => {
    await put(`/functions/${name}`, {
      source: code.includes('export ') ? code : `export default ${code}`,
    });
    return trigger(name, http, { function: name, ...rest });
  };
  return { put, trigger, serve };
}

export const postJson = (body: unknown, headers = {}): RequestInit => ({
  method: 'POST',
  headers: { 'content-type': 'application/json', ...headers },
  body: typeof body === 'string' ? body : JSON.stringify(body),
});

/** The status, the headers, and the body as text and, if it is that, as JSON. */
export async function call(url: string, init?: RequestInit) {
  const response = await fetch(url, { redirect: 'manual', ...init });
  const text = await response.text();
  const isJson = text !== '' && response.headers.get('content-type')?.includes('json') === true;
  const json: unknown = isJson ? JSON.parse(text) : undefined;
  const cookies = response.headers.getSetCookie();
  return {
    status: response.status,
    headers: Object.fromEntries(response.headers),
    cookies,
    text,
    json,
  };
}
