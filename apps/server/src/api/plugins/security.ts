/**
 * Access control, applied before every route and WebSocket upgrade. Checks `Host` against an allow-list
 * (DNS rebinding), `Origin` against an allow-list (cross-site requests), the token or cookie if a token
 * is set, and the caller's role.
 */
import { type AccessRole, hasRole, type Problem } from '@stormglass/contract';
import type { SignIn } from '@stormglass/control';
import type { IncomingHttpHeaders } from 'node:http';
import type { FastifyContextConfig, FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { isTokenSecret } from '../../access/named-tokens.ts';
import { checkTokenRole, roleNeeded } from '../../access/role-needed.ts';
import { readCookie } from '../../access/sign-in-cookie.ts';
import { bearerOf, type SignIns } from '../../access/sign-ins.ts';
import { sendProblem } from '../../http/answer.ts';
import { refusalPage } from '../../http/docs-page.ts';
import type { Endpoint } from '../../http/endpoint.ts';
import { HELP_PATH, problemFor } from '../../http/problem-document.ts';
import { addCors } from './cors.ts';
import { watchMethods } from './methods.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** The lowest role that may use the route; by default `owner`. */
    needs?: AccessRole | 'nothing' | undefined;
    tokenNeeds?: Endpoint['tokenNeeds'];
    refusalOf?: Endpoint['refusalOf'];
    action?: string | undefined;
  }
  interface FastifyRequest {
    /** Absent on routes that need nothing. */
    caller: SignIn | undefined;
  }
}

export interface SecurityConfig {
  /** Names this server may be called by, without port; `undefined` when the token alone decides. */
  readonly allowedHosts: readonly string[] | undefined;
  /** Origins of pages besides the server's own. */
  readonly allowedOrigins: readonly string[];
  readonly token: string | undefined;
  /** The secret of the link that makes one owner, in the first ten minutes. */
  readonly ownerSecret?: string;
}

/**
 * Browsers send `Origin` for the page's own scripts, and a proxy may have changed `Host`. The files are
 * served all the same, so that the page can say what to set. Without CORS headers no other page reads them.
 */
const STUDIO_FILES = '/*';
/** Routes besides endpoints that reveal no data and need no token: help, and the studio's files. */
const OPEN_ROUTES: ReadonlySet<string | undefined> = new Set([
  `${HELP_PATH}/:type`,
  '/',
  STUDIO_FILES,
]);

interface GuardedRequest {
  readonly headers: IncomingHttpHeaders;
}

/** Returns the reason to refuse a request; `undefined` if it is allowed. */
export type Guard = (request: GuardedRequest) => Problem | undefined;

/** The name in a Host header or authority, without port, lower case; IPv6 keeps its brackets. */
export function hostName(authority: string): string {
  const name = /^(?<name>\[[^\]]*\]|[^:]*)(?::\d*)?$/u.exec(authority)?.groups?.['name'];
  return (name ?? '').toLowerCase();
}

function hostProblem(
  { headers }: GuardedRequest,
  allowed: ReadonlySet<string>,
): Problem | undefined {
  const { host } = headers;
  if (host !== undefined && allowed.has(hostName(host))) return undefined;
  const detail =
    `The Host header names ${JSON.stringify(host ?? '')}; this server answers to ` +
    `${[...allowed].join(', ')}. Add the name to ALLOWED_HOSTS if it is yours.`;
  return problemFor('forbidden-host', detail);
}

/** A page's own origin is the host it was loaded from. */
const isOwn = (origin: string, host: string | undefined): boolean =>
  origin === `http://${host}` || origin === `https://${host}`;

/** Clients other than pages send no origin. */
function originProblem(
  { headers }: GuardedRequest,
  allowed: ReadonlySet<string>,
): Problem | undefined {
  const { origin, host } = headers;
  if (origin === undefined || isOwn(origin, host)) return undefined;
  if (allowed.has(origin)) return undefined;
  const detail =
    `A page at ${origin} may not use this server, which was called as ${host}. ` +
    'Behind a reverse proxy, pass on the Host header with its port ' +
    '(nginx: "proxy_set_header Host $http_host;", Apache: "ProxyPreserveHost On"). ' +
    `Or, if that page is yours, start the server with ALLOWED_ORIGINS=${origin}.`;
  return problemFor('forbidden-origin', detail);
}

/** Whether the route reads or changes data. Other sites may link to the remaining routes. */
const isData = (route: string | undefined): boolean =>
  route !== undefined && (route.startsWith('/api/') || route === '/metrics');

const originOf = (address: string | undefined): string | undefined =>
  address !== undefined && URL.canParse(address) ? new URL(address).origin : undefined;

/**
 * Browsers send no `Origin` with a GET for an image, script or link. `Sec-Fetch-Site` shows whether such a
 * request is cross-site, and `Referer` usually names the site.
 */
function isFromOtherPage(headers: IncomingHttpHeaders): boolean {
  const site = headers['sec-fetch-site'];
  if (site !== undefined) return site === 'cross-site' || site === 'same-site';
  // Over plain HTTP that header is missing, and browsers send the cookie from any port of this host.
  const origin = originOf(headers.referer);
  return origin !== undefined && !isOwn(origin, headers.host) && readCookie(headers) !== undefined;
}

function siteProblem(
  { headers }: GuardedRequest,
  allowed: ReadonlySet<string>,
): Problem | undefined {
  if (headers.origin !== undefined || !isFromOtherPage(headers)) return undefined;
  const origin = originOf(headers.referer);
  if (origin !== undefined && allowed.has(origin)) return undefined;
  const detail =
    `A page ${origin === undefined ? 'of another site' : `at ${origin}`} may not use this server. ` +
    'Type the address into the browser, or add the origin of the page to ALLOWED_ORIGINS if it is yours.';
  return problemFor('forbidden-origin', detail);
}

const TOKEN_ENDED = problemFor(
  'unauthorized',
  'This token is unknown here, was deleted, or has expired.',
);

function unauthorizedProblem(headers: IncomingHttpHeaders, { tokens }: SignIns): Problem {
  if (isTokenSecret(bearerOf(headers)))
    return tokens.isCurrent
      ? TOKEN_ENDED
      : problemFor(
          'unavailable',
          'The tokens have not reached this machine yet. Try again in a moment.',
        );
  const what =
    bearerOf(headers) === undefined ? 'has none' : 'has a different one, perhaps from a proxy';
  const detail =
    `This server needs the header "Authorization: Bearer <token>"; the request ${what}. ` +
    'In a browser, open the studio and sign in.';
  return problemFor('unauthorized', detail);
}

interface Guards {
  /** Checks the host alone. */
  readonly named: Guard;
  /** Checks host and origin, but not the token. */
  readonly open: Guard;
  readonly full: Guard;
  /** Refuses cross-site requests that have no `Origin`. */
  readonly site: Guard;
}

function makeGuards(
  config: SecurityConfig,
  origins: ReadonlySet<string>,
  signIns: SignIns,
): Guards {
  const hosts =
    config.allowedHosts && new Set(config.allowedHosts.map((name) => name.toLowerCase()));
  const named: Guard = (request) => hosts && hostProblem(request, hosts);
  const open: Guard = (request) => named(request) ?? originProblem(request, origins);
  const full: Guard = (request) =>
    open(request) ??
    (signIns.personOf(request.headers) === undefined
      ? unauthorizedProblem(request.headers, signIns)
      : undefined);
  return { named, open, full, site: (request) => siteProblem(request, origins) };
}

/** Sets the request's caller, and checks the role before the body is read. */
function admit(
  request: FastifyRequest,
  needs: AccessRole,
  signIns: SignIns,
  route: Pick<FastifyContextConfig, 'action' | 'tokenNeeds'> = request.routeOptions.config,
): Problem | undefined {
  request.caller = signIns.personOf(request.headers);
  if (request.caller === undefined) return unauthorizedProblem(request.headers, signIns);
  const { action = 'This request', tokenNeeds = 'owner' } = route;
  if (request.caller.tokenRole !== undefined)
    return checkTokenRole(request.caller, tokenNeeds, action);
  return hasRole(request.caller, needs) ? undefined : roleNeeded(needs, action);
}

/**
 * Returns a function that ties an answer to its caller's named token. A long poll, a download or a call that
 * is in progress must not outlast the token.
 */
function answersOfTokens({ tokens }: SignIns): (token: string, reply: FastifyReply) => void {
  const open = new Map<FastifyReply, string>();
  tokens.onChange(() => {
    for (const [reply, token] of open) {
      if (tokens.get(token) !== undefined) continue;
      open.delete(reply);
      // A refusal would say that a change has not been made.
      if (reply.request.method === 'GET' && !reply.raw.headersSent) sendProblem(reply, TOKEN_ENDED);
      else reply.raw.destroy();
    }
  });
  return (token, reply) => {
    open.set(reply, token);
    const forget = (): void => void open.delete(reply);
    reply.raw.once('finish', forget).once('close', forget);
  };
}

/** A body can take long to arrive, and its sender may have lost role or sign-in meanwhile. */
function admitAgainAfterBody(app: FastifyInstance, signIns: SignIns): void {
  app.addHook('preValidation', (request, reply, done) => {
    const isInvited = request.caller !== undefined && request.caller.role !== 'owner';
    const needs = isInvited ? (request.routeOptions.config.needs ?? 'owner') : 'nothing';
    const problem = needs === 'nothing' ? undefined : admit(request, needs, signIns);
    if (problem === undefined) done();
    else sendProblem(reply, problem);
  });
}

function sendRefusal(reply: FastifyReply, problem: Problem): void {
  if (problem.type === 'forbidden-host' && reply.request.headers.accept?.startsWith('text/html')) {
    const page = refusalPage(problem.title, problem.detail);
    reply.code(problem.status).headers(PAGE_HEADERS).type('text/html; charset=utf-8').send(page);
  } else sendProblem(reply, problem);
}

/**
 * Guards every route that is added later, and refuses the methods that its path lacks. Returns the guard for
 * WebSocket upgrades, which bypass the router.
 */
export function addSecurity(app: FastifyInstance, config: SecurityConfig, signIns: SignIns): Guard {
  const origins = new Set(config.allowedOrigins);
  addCors(app, origins);
  const { named, open, full, site } = makeGuards(config, origins, signIns);
  const tieToToken = answersOfTokens(signIns);
  const wrongMethodOf = watchMethods(app, (url) => url !== STUDIO_FILES && url !== '/');
  app.decorateRequest('caller');
  app.addHook('onRequest', (request, reply, done) => {
    const wrong = wrongMethodOf(request);
    if (wrong !== undefined) {
      const refusal =
        open(request) ??
        (OPEN_ROUTES.has(wrong.url) ? undefined : admit(request, 'follow', signIns, {})) ??
        (isData(wrong.url) ? site(request) : undefined);
      if (refusal === undefined) reply.header('allow', wrong.allow.join(', '));
      sendRefusal(reply, refusal ?? wrong.problem);
      return;
    }
    // The route, not the address as it was spelled: `/%61pi` is `/api` to the router.
    const { url, config: route } = request.routeOptions;
    const { needs = 'owner' } = route;
    const isOpen = needs === 'nothing' || OPEN_ROUTES.has(url) || request.is404;
    const problem =
      (url === STUDIO_FILES ? named : open)(request) ??
      (isOpen ? undefined : admit(request, needs, signIns)) ??
      (isData(url) ? site(request) : undefined) ??
      route.refusalOf?.(request);
    if (problem === undefined) {
      if (request.caller?.token !== undefined) tieToToken(request.caller.token, reply);
      done();
      return;
    }
    sendRefusal(reply, problem);
  });
  if (signIns.hasToken) admitAgainAfterBody(app, signIns);
  return full;
}

/** Response headers for scripts and style sheets. */
export const PART_HEADERS = {
  'x-content-type-options': 'nosniff',
  'cross-origin-resource-policy': 'same-origin',
};

/**
 * For pages. Styles may be inline because the code editor and the canvas write style elements and
 * attributes; scripts may not.
 */
export const PAGE_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy': [
    "default-src 'none'",
    "script-src 'self'",
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self' data:",
    "connect-src 'self'",
    "worker-src 'self' blob:",
    "frame-src 'self'",
    "manifest-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; '),
  ...PART_HEADERS,
  'referrer-policy': 'no-referrer',
  'cross-origin-opener-policy': 'same-origin',
};

/**
 * For the frame in which the Lab runs users' code: an opaque origin without network. The frame's own
 * policy, which also applies, narrows the inline scripts down to one.
 */
export const LAB_FRAME_HEADERS: Readonly<Record<string, string>> = {
  'content-security-policy': [
    'sandbox allow-scripts',
    "default-src 'none'",
    "script-src 'unsafe-inline' 'unsafe-eval'",
    'worker-src blob:',
    "frame-ancestors 'self'",
  ].join('; '),
  ...PART_HEADERS,
  'referrer-policy': 'no-referrer',
};
