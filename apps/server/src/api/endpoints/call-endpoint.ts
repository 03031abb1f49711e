/**
 * Runs the trigger of an HTTP endpoint for one request that may call it.
 */
import type { ServerResponse } from 'node:http';
import {
  ARGUMENTS_BYTES_MAX,
  asDelivery,
  fillPorts,
  type Port,
  type PortValues,
  responseRulesOf,
  warningsOfIgnored,
} from '@stormglass/control';
import {
  asData,
  fail,
  type Failure,
  type FunctionDefinition,
  isAdapted,
  succeed,
} from '@stormglass/core';
import type { Timers } from '@stormglass/runtime';
import { ENDPOINT_HEADER } from '../forwarding/destination.ts';
import { onRunOf } from '../../http/awaited-run.ts';
import type { BodyCodec } from '../../http/body-codec.ts';
import { onCloseOf } from '../../http/on-close.ts';
import { type Content, type ContentToRead, kindOfContent } from '../../http/read-content.ts';
import { inTraceOf, traceparentOf } from '../../http/traceparent.ts';
import type { MachineTracing } from '../../adapters/telemetry/machine-tracing.ts';
import { apiKeySecretsIn } from './api-key-headers.ts';
import { headersForFunction } from './credentials.ts';
import { type TriggerAddress, NOTHING_HERE } from './endpoint-address.ts';
import {
  digestOfRequest,
  resolveIdentity,
  isInBody,
  keyHeaderOf,
  maySeeReplay,
  missingIdOf,
  withContent,
  withWebhookId,
} from './endpoint-identity.ts';
import { answersNull, getsInBase64, checkOlderAction, textTypeOf } from './handler-rules.ts';
import { checkRepeat } from './other-content.ts';
import { ADDRESS_HEADER, setPublicAddress } from './public-headers.ts';
import { receiveBody } from './receive-body.ts';
import {
  base64Of,
  gatewayEventText,
  lazily,
  parseQuery,
  type RequestParts,
  requestText,
  sentHeadersOf,
} from './request-values.ts';
import {
  checkPlaceholder,
  checkTranscodedBody,
  replaceSecrets,
  unrecordedOf,
} from './request-secrecy.ts';
import {
  failureOfCall,
  isSuccess,
  refuseRequest,
  respondAsAccepted,
  respondWithRun,
  respondWithStatus,
} from './respond.ts';
import { paramsOf, type Route } from './route-table.ts';
import { submitQueued } from './submit-queued.ts';
import { submitStreamed } from './submit-streamed.ts';
import { type Watches, watchOf } from './watches.ts';

export interface CallDependencies {
  readonly codec: Pick<BodyCodec, 'readContent'>;
  /** Whether a string is an API key's secret or the server's token. */
  readonly isCredential: (text: string) => boolean;
  /** `ENDPOINTS_URL`, if it is set. */
  readonly statedUrl?: string | undefined;
  readonly nowMs: () => number;
  readonly timers: Pick<Timers, 'after'>;
  readonly watches: Watches;
  readonly tracing?: MachineTracing | undefined;
}

const WHOLE_REQUEST = 'request';
/** The room that a request's headers and address get beside its body. */
const HEAD_BYTES = 64 * 1024;

function partsOf(
  { isCredential, statedUrl }: CallDependencies,
  { prefix, path, parts, queryText, services }: TriggerAddress,
  route: Route,
  { req: request }: ServerResponse,
): RequestParts {
  return {
    method: request.method ?? 'GET',
    path,
    queryText,
    params: paramsOf(route, parts),
    query: lazily(() => parseQuery(queryText)),
    headers: lazily(() => {
      const headers = headersForFunction(request.headers, isCredential);
      replaceSecrets(headers, services.secrets);
      // During a rolling upgrade, an old machine forwards a request without the header.
      const address = statedUrl ?? request.headers[ADDRESS_HEADER];
      if (route.trigger.publicAddress === true && typeof address === 'string')
        setPublicAddress(headers, address);
      if (prefix !== '')
        headers.set('x-forwarded-prefix', (headers.get('x-forwarded-prefix') ?? '') + prefix);
      return headers;
    }),
  };
}

function whatToRead(
  ports: readonly Port[],
  { idempotencyPath }: Route,
  bytes: Uint8Array,
  contentType = '',
): ContentToRead {
  const open = ports.filter(({ fixed }) => fixed === undefined);
  const fields = open.filter(({ eventOf }) => eventOf === undefined).map(({ name }) => name);
  const needsRaw = fields.length < open.length;
  const copies = open.filter(
    ({ name, eventOf }) => eventOf !== undefined || name === WHOLE_REQUEST,
  ).length;
  return {
    bytes,
    contentType,
    // A handler parses the body itself, and decides what to answer to a broken one.
    isParsed: !needsRaw || fields.length > 0 || idempotencyPath?.[0] === 'body',
    fields,
    needsWhole: fields.includes(WHOLE_REQUEST),
    needsRaw,
    keyPath: isInBody(idempotencyPath) ? idempotencyPath : undefined,
    jsonBytesMax: ARGUMENTS_BYTES_MAX / Math.max(1, copies) - HEAD_BYTES,
  };
}

function valuesOf(
  parts: RequestParts,
  content: Content,
  event: (handler: FunctionDefinition) => string,
): PortValues {
  const whole = lazily(() => asData(requestText(parts, content)));
  return ({ name, eventOf }) => {
    if (eventOf !== undefined) return asData(event(eventOf));
    if (name === WHOLE_REQUEST) return whole();
    const param = parts.params.get(name);
    if (param !== undefined) return JSON.stringify(param);
    const field = content.fields.get(name);
    return (field && asData(field)) ?? JSON.stringify(parts.query().get(name));
  };
}

const SPACE = 0x20;

/** How a body begins that has no fields, although its type says so. `curl -d` sends JSON as a form. */
const WITHOUT_FIELDS = {
  json: /^[["\dtf-]/u,
  urlencoded: /^[[{]/u,
  multipart: /$^/u,
  other: /\S/u,
};

/** Refuses a body that can fill no parameter, since the run would take its defaults in place of it. */
function checkUnreadBody(
  ports: readonly Port[],
  valueOf: PortValues,
  body: Buffer | undefined,
  contentType = '',
): Failure | undefined {
  const first = body?.find((byte) => byte > SPACE);
  if (
    first === undefined ||
    !WITHOUT_FIELDS[kindOfContent(contentType)].test(String.fromCodePoint(first))
  )
    return undefined;
  const open = ports.filter(({ fixed, isClosed }) => fixed === undefined && isClosed === undefined);
  if (open.some(({ name, eventOf }) => eventOf !== undefined || name === WHOLE_REQUEST))
    return undefined;
  const empty = open.filter((port) => valueOf(port) === undefined);
  const { name: parameter } = empty.find(({ required }) => required) ?? empty[0] ?? {};
  return parameter === undefined
    ? undefined
    : { type: 'missing-argument', detail: 'The body has no fields.', parameter };
}

export async function callEndpoint(
  deps: CallDependencies,
  address: TriggerAddress,
  found: Route,
  response: ServerResponse,
): Promise<void> {
  const route = withWebhookId(found, response.req);
  const { headers, httpVersion } = response.req;
  const { triggers, cluster, invocations } = address.services;
  const { kind, name: called } = route.trigger.target;
  const refusal = invocations.checkBeforeReading(
    kind === 'dag' ? { dag: called } : { function: called },
    route.http.async !== true && (route.idempotencyPath ?? keyHeaderOf(response.req)) === undefined,
  );
  if (refusal !== undefined) {
    refuseRequest(response, refusal);
    return;
  }
  const bytes = await receiveBody(response, cluster);
  // The trigger may have been deleted or disabled while the body arrived.
  if (triggers.get(route.trigger.name)?.enabled !== true) {
    refuseRequest(response, NOTHING_HERE);
    return;
  }
  const open = triggers.portsOf(route.trigger);
  const ports = open.ok ? open.value.ports : [];
  const content = bytes.ok
    ? await deps.codec.readContent(whatToRead(ports, route, bytes.value, headers['content-type']))
    : bytes;
  const parts = partsOf(deps, address, route, response);
  const body = bytes.ok ? bytes.value : undefined;
  const forged =
    checkPlaceholder(headers, parts, body, address.services.secrets) ??
    (content.ok ? checkTranscodedBody(content.value, address.services.secrets) : undefined) ??
    ports.map(({ eventOf }) => checkOlderAction(eventOf, parts.queryText, body)).find(Boolean);
  if (forged !== undefined) {
    refuseRequest(response, forged);
    return;
  }
  const bind = (read: Content) => {
    const eventWith = (raw: Content['raw'], sentHeaders?: readonly object[]): string => {
      const sourceIp = String(headers[ENDPOINT_HEADER]);
      return gatewayEventText(parts, raw, route, {
        sourceIp,
        httpVersion,
        nowMs: deps.nowMs(),
        sentHeaders,
      });
    };
    const asItCame = lazily(() => eventWith(read.raw));
    const inBase64 = lazily(() =>
      eventWith(read.raw && bytes.ok ? base64Of(bytes.value) : undefined),
    );
    const event = (handler: FunctionDefinition): string =>
      handler.runsAs === 'lambda-1.0'
        ? eventWith(read.raw, sentHeadersOf(response.req.rawHeaders, parts.headers()))
        : (getsInBase64(handler, headers['content-type']) ? inBase64 : asItCame)();
    const { consistency, name } = route.trigger;
    const valueOf = valuesOf(parts, read, event);
    const unread = checkUnreadBody(ports, valueOf, body, headers['content-type']);
    if (unread !== undefined) return fail(unread);
    return open.ok
      ? fillPorts(open.value, valueOf, { consistency, trigger: name, isOfRequest: true })
      : open;
  };
  // A repeated request gets the first response even if it could not run itself.
  const bound = inTraceOf(headers['traceparent'], content.ok ? bind(content.value) : content);
  // After a failure or a refusal the sender may try again, and a forged request uses up no key.
  const keyed = { address, route, request: response.req, parts, content };
  const isSent = (name: string): boolean =>
    (content.ok && content.value.fields.has(name)) || parts.query().has(name);
  const warnings = warningsOfIgnored(ports, isSent);
  const missingId = missingIdOf(keyed);
  const apiKey = address.services.apiKeys.keyForTrigger(apiKeySecretsIn(headers), route.trigger);
  // The sender of a request without its id must hear how that ends, and a handshake needs its response.
  const isAsync = route.http.async === true && missingId === undefined;
  const withRules = bound.ok
    ? succeed({
        ...bound.value,
        usesUpKey: isSuccess,
        ...(apiKey && { related: { apiKey: `${apiKey.id} ${apiKey.name}` } }),
        ...responseRulesOf(route.trigger),
        ...(missingId !== undefined && { missingId, isQueued: undefined }),
        ...(warnings.length > 0 && { warnings }),
      })
    : bound;
  const submitted = await address.use(async () => {
    const resolved = await resolveIdentity(keyed);
    const options = {
      onClose: onCloseOf(response.req),
      onRun: onRunOf(response.req),
      unrecorded: unrecordedOf(parts, headers, route),
      failureOf: (failure: Failure, isVoid: boolean) =>
        open.ok ? failureOfCall(failure, open.value, route.trigger.name, isVoid) : failure,
    };
    if (!resolved.ok) return resolved;
    const identity = resolved.value && withContent(resolved.value, keyed, body);
    const request =
      withRules.ok && identity !== undefined
        ? succeed(asDelivery(withRules.value, identity, route.http.stableKeys === true))
        : withRules;
    const { unrecorded } = options;
    const checked = (made: Parameters<typeof checkRepeat>[1]) =>
      identity === undefined ? made : checkRepeat({ address, identity, request, unrecorded }, made);
    if (isAsync) {
      const delivery = {
        address,
        timers: deps.timers,
        digestOf: () => digestOfRequest(parts, body),
      };
      return checked(await submitQueued(delivery, request, identity, { unrecorded }));
    }
    const mayBeEarly = ports.some(({ eventOf }) => isAdapted(eventOf?.runsAs));
    const sent = await (route.http.stream === true || mayBeEarly
      ? submitStreamed(
          { address, route, response, timers: deps.timers },
          request,
          identity,
          options,
        )
      : invocations.submit(request, identity, false, options));
    const made = identity === undefined ? sent : await checked(sent);
    if (!made.ok || made.value.status !== 'replayed' || identity === undefined) return made;
    const isShown = await maySeeReplay({ address, route }, identity);
    return isShown ? made : succeed({ status: 'withheld', answer: made.value.answer } as const);
  });
  if (!submitted.ok) refuseRequest(response, submitted.failure);
  else if (submitted.value.status === 'withheld')
    respondWithStatus(response, submitted.value.answer);
  else if (submitted.value.status === 'accepted') {
    const { invocation, isReplayed = false } = submitted.value;
    respondAsAccepted(response, invocation, isReplayed);
  } else if (isAsync) respondAsAccepted(response, submitted.value.answer.invocation, true);
  else {
    const { answer, status } = submitted.value;
    const handler = kind === 'function' ? ports[0]?.eventOf : undefined;
    const nothing = handler !== undefined && answersNull(handler) ? 'null' : '';
    const watch = route.http.stream === true ? watchOf(submitted.value) : undefined;
    if (watch !== undefined) deps.watches.open(address.services, route, response, watch);
    else
      respondWithRun(response, route, answer, {
        isReplayed: status === 'replayed',
        nothing,
        textType: handler && textTypeOf(handler),
        ports,
      });
    if (status === 'replayed') return;
    deps.tracing?.onAnswered(
      {
        invocation: answer.invocation,
        method: parts.method,
        route: route.http.path,
        status: response.statusCode,
      },
      traceparentOf(headers['traceparent']),
    );
  }
}
