/**
 * The form `openwhisk`: `main(params)`. At a URL it is a web action.
 */
import type { AdapterSettings } from '../host/analyze-function.ts';
import { dueTimeOf, type Fields, isFields, isGatewayEvent } from './gateway-event.ts';
import { type PlainRequest, respond, servePlain, TEXT_TYPE, toHeaders } from './messages.ts';
import { callerOf, type OwnFunction } from './own-function.ts';
import type { Call } from './serve.ts';

const OF_RESPONSE = /^(?:statusCode|headers|body)$/u;

const isWebResult = (result: unknown): result is Fields =>
  isFields(result) &&
  ('statusCode' in result ||
    (Object.keys(result).length > 0 && Object.keys(result).every((one) => OF_RESPONSE.test(one))));

function webResponseOf({ statusCode, headers: given, body }: Fields): Response {
  const headers = toHeaders(given);
  const status = statusCode ?? (body === undefined || body === '' ? 204 : 200);
  if (typeof body !== 'string') return respond(status, headers, body);
  const type = headers.get('content-type');
  if (type === null && /^\s*</u.test(body)) headers.set('content-type', 'text/html; charset=utf-8');
  return respond(status, headers, TEXT_TYPE.test(type ?? '') ? body : Buffer.from(body, 'base64'));
}

/** An action fails by returning `{error}`. */
function throwIfFailed(result: unknown): void {
  const error = isFields(result) ? result['error'] : undefined;
  if (error === undefined || error === null) return;
  throw error instanceof Error
    ? error
    : new Error(typeof error === 'string' ? error : JSON.stringify(error));
}

function paramsOf({ method, headers, query, body, bytes }: PlainRequest, call: Call): Fields {
  const isText = TEXT_TYPE.test(headers['content-type'] ?? '');
  const isRaw = body !== undefined && !isFields(body);
  return {
    ...query,
    ...(isFields(body) && body),
    ...call.params,
    __ow_method: method.toLowerCase(),
    __ow_headers: headers,
    __ow_path: call.subPath === '/' ? '' : call.subPath,
    ...(isRaw && { __ow_body: bytes.toString(isText ? 'utf8' : 'base64') }),
  };
}

/**
 * The function takes all parameters as one value, then those that are ports of their own, then `cloud`.
 *
 * @public The entry of an artifact imports this by its path.
 */
export function adapt(own: unknown, settings: AdapterSettings): OwnFunction {
  const call = callerOf(own, settings);
  const { ports: [whole = '', ...names] = [], isAlsoPlain = false } = settings;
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
    // A result that describes no response goes on as it is, also to the next node of a DAG.
    let plain: { readonly result: unknown } | undefined;
    const response = await servePlain(async (request, at) => {
      const params = paramsOf(request, at);
      const isPlainCall = isAlsoPlain && Object.hasOwn(params, whole);
      const result = await (isPlainCall ? call(cloud, params[whole]) : run(params));
      const meant = isFields(result) && isWebResult(result['error']) ? result['error'] : result;
      if (!isPlainCall && isWebResult(meant)) return webResponseOf(meant);
      if (!isPlainCall) throwIfFailed(result);
      plain = { result };
      return new Response();
    })(event, { cloud, awsRequestId: '', functionName: '' });
    return plain === undefined ? response : plain.result;
  };
}
