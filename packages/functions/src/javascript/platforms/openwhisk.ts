/**
 * The form `openwhisk`: `main(params)`. At a URL it is a web action.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { dueTimeOf, type Fields, isFields, isGatewayEvent } from './gateway-event.ts';
import { type PlainRequest, respond, servePlain, toHeaders } from './messages.ts';
import { callerOf, type OwnFunction } from './own-function.ts';
import { type Call, JSON_TYPE } from './serve.ts';

const OF_RESPONSE = /^(?:statusCode|headers|body)$/u;
const TEXT_TYPE = /^(?:text\/|application\/[^;]*(?:json|xml|script|urlencoded))/iu;
const BASE64 = /^[A-Za-z\d+/]+={0,2}$/u;

const isWebResult = (result: unknown): result is Fields =>
  isFields(result) &&
  ('statusCode' in result ||
    (Object.keys(result).length > 0 && Object.keys(result).every((one) => OF_RESPONSE.test(one))));

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** Early actions had to encode JSON too, and OpenWhisk still takes that. */
const isEncoded = (body: string, type: string): boolean =>
  JSON_TYPE.test(type) || /svg/iu.test(type)
    ? body.length % 4 === 0 && BASE64.test(body) && !isJson(body)
    : !TEXT_TYPE.test(type);

function webResponseOf({ statusCode, headers: given, body }: Fields): Response {
  const headers = toHeaders(given);
  if (body === undefined || body === null || body === '') {
    headers.delete('content-type');
    return respond(statusCode ?? 204, headers, undefined);
  }
  if (typeof body !== 'string') return respond(statusCode, headers, body);
  const type = headers.get('content-type') ?? 'text/html';
  headers.set('content-type', /^text\/[^;]*$/iu.test(type) ? `${type}; charset=UTF-8` : type);
  return respond(statusCode, headers, isEncoded(body, type) ? Buffer.from(body, 'base64') : body);
}

/** An action fails by returning `{error}`. */
function throwIfFailed(result: unknown): void {
  const error = isFields(result) ? result['error'] : undefined;
  if (error === undefined || error === null) return;
  throw error instanceof Error
    ? error
    : new Error(typeof error === 'string' ? error : JSON.stringify(error));
}

/** The fields of a form. If a name comes several times, its last value counts. */
const lastFieldsOf = (text: string): Fields => Object.fromEntries(new URLSearchParams(text));

/** Throws for broken JSON. */
function bodyOf({ bytes, mediaType }: PlainRequest): unknown {
  if (bytes.length === 0) return {};
  if (JSON_TYPE.test(mediaType)) return JSON.parse(bytes.toString());
  if (mediaType === 'application/x-www-form-urlencoded') return lastFieldsOf(bytes.toString());
  return bytes.toString(TEXT_TYPE.test(mediaType) ? 'utf8' : 'base64');
}

/** The parameters, or why the request is refused. */
function paramsOf(request: PlainRequest, call: Call): Fields | string {
  let body: unknown;
  try {
    body = bodyOf(request);
  } catch {
    return 'The body is not JSON.';
  }
  const sent = { ...lastFieldsOf(request.url.search), ...(isFields(body) && body) };
  // Actions trust these, since only the platform can set them.
  if (Object.keys(sent).some((name) => name.startsWith('__ow_')))
    return 'A request may not set a parameter that begins with __ow_.';
  return {
    ...sent,
    ...call.params,
    __ow_method: request.method.toLowerCase(),
    __ow_headers: request.headers,
    __ow_path: call.subPath === '/' ? '' : call.subPath,
    ...(!isFields(body) && { __ow_body: body }),
  };
}

/**
 * The function takes all parameters as one value, then those that are ports of their own, then `cloud`.
 *
 * @public The entry of an artifact imports this by its path.
 */
export function adapt(own: unknown, settings: AdapterSettings): OwnFunction {
  const call = callerOf(own, settings);
  const { ports: [, ...names] = [], isAlsoPlain = false } = settings;
  return async (event = {}, ...rest) => {
    const cloud = rest[names.length];
    const named = names.flatMap((name, at) => (rest[at] === undefined ? [] : [[name, rest[at]]]));
    const run = (params: Fields): unknown =>
      call(cloud, { ...params, ...Object.fromEntries(named) });
    if (!isGatewayEvent(event)) {
      const scheduledAt = dueTimeOf(event);
      const given = scheduledAt === undefined ? event : { scheduledAt };
      if (isAlsoPlain) return call(cloud, given);
      const result = await run(isFields(given) ? given : { value: given });
      throwIfFailed(result);
      return result;
    }
    // A result that describes no response is passed on as it is, also to the next node of a DAG.
    let plain: { readonly result: unknown } | undefined;
    const response = await servePlain(async (request, at) => {
      const params = paramsOf(request, at);
      if (typeof params === 'string') return respond(400, {}, { error: params });
      const result = await run(params);
      const meant = isFields(result) && isWebResult(result['error']) ? result['error'] : result;
      if (isWebResult(meant)) return webResponseOf(meant);
      throwIfFailed(result);
      plain = { result };
      return new Response();
    })(event, { cloud, awsRequestId: '', functionName: '' });
    return plain === undefined ? response : plain.result;
  };
}
