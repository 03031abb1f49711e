/**
 * Sends a function's request and follows its redirects. Each hop is checked before its host is contacted:
 * against the list of hosts, the hosts of the secrets that it names, and the rule for addresses.
 *
 * A hop has placeholders, unless its whole URL is a secret. Only the connection gets the values.
 */
import { networkInterfaces } from 'node:os';
import { type Delivery, deliveryOfStatus, orUndefined, refusalInBody } from '@stormglass/core';
import { nodeRunningTimers } from '@stormglass/node';
import {
  type HeaderList,
  isConnectionHeader,
  isSafeRequest,
  type OutboundLimits,
  type OutboundRequest,
  type OutboundResponse,
  type OutboundResult,
} from '@stormglass/runtime';
import { judgeAddress } from './address-rule.ts';
import { Connections, type Incoming } from './connections.ts';
import { FetchError } from '../base/fetch-error.ts';
import { addressOfHost, entryOf, isListed, type Target, targetOf } from '../base/host-pattern.ts';
import { NameResolver } from './name-resolver.ts';
import { proxyFor, type ProxySettings } from './proxies.ts';
import { RequestSecrets } from '../secrets/request-secrets.ts';
import { hideInText, type Receiving, receive } from './responses.ts';
import type { OpenSecret } from '../secrets/secrets.ts';

const REDIRECTS_MAX = 20;
const REDIRECT_STATUSES = new Set([301, 302, 303, 307, 308]);
/** With these a host has not carried the request out, and asks for the same one at another URL. */
const RESEND_STATUSES = new Set([307, 308]);
const BODY_HEADER = /^content-(?:type|encoding|language|location)$/u;
const CREDENTIAL_HEADER = /^(?:authorization|proxy-authorization|cookie)$/u;
const DEFAULT_HEADERS: HeaderList = [
  ['accept', '*/*'],
  ['accept-encoding', 'gzip, deflate, br'],
  ['user-agent', 'stormglass'],
];

/** The hosts and secrets that the functions of one space may use. */
export interface Permissions {
  readonly hosts: readonly string[];
  readonly secrets: readonly OpenSecret[];
  readonly placeholderOf: (name: string) => string;
}

export interface SenderOptions {
  /** The port of the server's API, once it listens. */
  readonly ownPort: () => number | undefined;
  /** The addresses of a name. By default a {@link NameResolver} gives them. */
  readonly resolve?: ((name: string) => Promise<readonly string[]>) | undefined;
  /** Requests in flight; further ones wait. By default it follows from the limit on open files. */
  readonly requestsMax?: number | undefined;
  readonly proxies?: ProxySettings | undefined;
}

interface Hop {
  readonly method: string;
  readonly url: URL;
  /** The path and the query as they were written. `url` has resolved their dots and escaped some signs. */
  readonly written?: { readonly path: string; readonly query: string };
  readonly headers: HeaderList;
  readonly body: OutboundRequest['body'];
}

interface Sending extends Receiving {
  readonly hosts: readonly string[];
  readonly signal: AbortSignal;
  /** The delivery so far. `acted` stays, whatever comes of the hops that follow. */
  readonly progress: { delivery: Delivery };
}

type Followed = OutboundResponse & { readonly parts?: AsyncIterator<Buffer> };

const failed = (message: string): FetchError => new FetchError('fetch-failed', message);

const ownAddresses = (): readonly string[] =>
  Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));

/** A look-up is shared with others, and a request that waits for its connection does not hear its signal. */
async function unlessAborted<T>(signal: AbortSignal, work: Promise<T>): Promise<T> {
  const aborted = Promise.withResolvers<never>();
  const abort = (): void => aborted.reject(signal.reason);
  if (signal.aborted) abort();
  signal.addEventListener('abort', abort);
  try {
    return await Promise.race([aborted.promise, work]);
  } finally {
    signal.removeEventListener('abort', abort);
  }
}

function firstHop(
  { method, url: text, headers: given, body, isVerbatim }: OutboundRequest,
  secrets: RequestSecrets,
): Hop {
  const url = URL.parse(secrets.revealUrl(text));
  if (url === null) throw failed('The URL cannot be read.');
  if (method.toUpperCase() === 'CONNECT') throw failed('CONNECT cannot be sent.');
  const headers = given
    .map(([name, value]) => [name.toLowerCase(), value] as const)
    .filter(([name]) => !isConnectionHeader(name));
  const missing = DEFAULT_HEADERS.filter(([name]) => headers.every(([other]) => other !== name));
  if (isVerbatim !== true) return { method, url, headers: [...headers, ...missing], body };
  if (!text.startsWith(`${url.origin}/`)) throw failed('The URL cannot be read.');
  const target = text.slice(url.origin.length);
  const [path = ''] = target.split('?', 1);
  const written = { path, query: target.slice(path.length) };
  // The library has to undo a compression itself, so only the library may ask for one.
  const added = missing.filter(([name]) => name !== 'accept-encoding');
  return { method, url, written, headers: [...headers, ...added], body };
}

/** Follows the Fetch standard, except that a header with a secret is left to that secret's hosts. */
function nextHop(hop: Hop, status: number, location: string, secrets: RequestSecrets): Hop {
  const url = URL.parse(
    secrets.revealUrl(Buffer.from(location, 'latin1').toString()),
    hop.url.href,
  );
  if (url === null) throw failed(`${hop.url.host} redirects to a URL that cannot be read.`);
  const becomesGet = status === 303 ? hop.method !== 'HEAD' : status < 303 && hop.method === 'POST';
  const headers = hop.headers.filter(([name, value]) => {
    if (becomesGet && BODY_HEADER.test(name)) return false;
    const isForOrigin = CREDENTIAL_HEADER.test(name) && !secrets.hasPlaceholder(value);
    return !isForOrigin || url.origin === hop.url.origin;
  });
  const body = becomesGet ? undefined : hop.body;
  const texts = [
    location,
    url.href,
    ...headers.map(([, value]) => value),
    Buffer.from(body ?? '').toString(),
  ];
  const losesTls = hop.url.protocol === 'https:' && url.protocol === 'http:';
  if (losesTls && texts.some((text) => secrets.hasPlaceholder(text))) {
    const message = `${hop.url.host} redirects from HTTPS to HTTP, where a secret would not be encrypted.`;
    throw new FetchError('secret-not-allowed', message);
  }
  return { method: becomesGet ? 'GET' : hop.method, url, headers, body };
}

const isRefusal = ({ status, body }: Pick<OutboundResponse, 'status' | 'body'>): boolean =>
  status < 300 &&
  orUndefined(() => refusalInBody(JSON.parse(new TextDecoder().decode(body)))) !== undefined;

function reasonOf(error: unknown): string {
  // Each address that was tried has an error of its own.
  const cause: unknown = error instanceof AggregateError ? error.errors[0] : error;
  return (cause instanceof Error ? cause.message : String(cause)).trim().replace(/[.:]$/u, '');
}

function failureOf(
  error: unknown,
  secrets: RequestSecrets,
): Extract<OutboundResult<never>, { ok: false }> {
  if (error instanceof FetchError) return { ok: false, code: error.code, message: error.message };
  const reason = orUndefined(() => hideInText(reasonOf(error), secrets));
  const message = `The request failed: ${reason ?? 'its reason cannot be shown'}.`;
  return { ok: false, code: 'fetch-failed', message };
}

export class Sender {
  readonly #options: SenderOptions;
  readonly #connections: Connections;
  readonly #names = new NameResolver();

  constructor(options: SenderOptions) {
    this.#options = options;
    this.#connections = new Connections(options.requestsMax);
  }

  /** Never rejects. */
  async send(
    request: OutboundRequest,
    { hosts, secrets: all, placeholderOf }: Permissions,
    {
      timeoutMs,
      responseBytesMax,
      streamedBytesMax,
      streamsAnyType = false,
      signal: cancel,
    }: OutboundLimits,
  ): Promise<OutboundResult<OutboundResponse>> {
    const secrets = new RequestSecrets(all, placeholderOf, responseBytesMax);
    const aborter = new AbortController();
    const { signal } = aborter;
    const cancelTimeout = nodeRunningTimers.after(timeoutMs, () =>
      aborter.abort(failed(`The request took longer than ${timeoutMs} ms.`)),
    );
    signal.addEventListener('abort', cancelTimeout);
    const giveUp = (): void => aborter.abort(failed('The request was aborted.'));
    if (cancel?.aborted === true) giveUp();
    cancel?.addEventListener('abort', giveUp);
    const progress: Sending['progress'] = { delivery: 'not-sent' };
    const fail = (error: unknown): OutboundResult<never> => {
      cancelTimeout();
      // A body that streams may still be open.
      aborter.abort(error);
      return { ...failureOf(error, secrets), delivery: progress.delivery };
    };
    const streams = streamedBytesMax !== undefined && request.method !== 'HEAD';
    try {
      const receiving = { secrets, streams, streamsAnyType, bytesMax: responseBytesMax };
      const isVerbatim = request.isVerbatim === true;
      const followed = this.#follow(request, { ...receiving, isVerbatim, hosts, signal, progress });
      const { parts, ...response } = await unlessAborted(signal, followed);
      if (parts === undefined) {
        cancelTimeout();
        return { ok: true, value: response };
      }
      const next = async (): Promise<OutboundResult<Uint8Array | undefined>> => {
        const step = await unlessAborted(signal, parts.next());
        if (step.done === true) cancelTimeout();
        return { ok: true, value: step.done === true ? undefined : step.value };
      };
      return { ok: true, value: { ...response, next: () => next().catch(fail) } };
    } catch (error) {
      return fail(error);
    }
  }

  close(): Promise<void> {
    return this.#connections.close();
  }

  async #follow(request: OutboundRequest, sending: Sending): Promise<Followed> {
    const { secrets, progress } = sending;
    let hop = firstHop(request, secrets);
    let isSecretUrl = !URL.canParse(request.url);
    for (let redirects = 0; redirects <= REDIRECTS_MAX; redirects += 1) {
      const isDecided = progress.delivery === 'acted';
      const note = (delivery: Delivery): void => {
        if (!isDecided) progress.delivery = delivery;
      };
      const incoming = await this.#exchange(hop, sending, () => note('unknown'));
      // Following it would turn the POST into a GET, which succeeds although nothing was done.
      const hasMoved = incoming.status === 301 && hop.method === 'POST';
      note(hasMoved ? 'rejected' : deliveryOfStatus(incoming.status));
      const location = REDIRECT_STATUSES.has(incoming.status)
        ? incoming.headers.find(([name]) => name === 'location')?.[1]
        : undefined;
      // A library that implements HTTP itself would follow the redirect.
      const isFollowed = request.redirect !== 'manual' || request.isVerbatim === true;
      if (hasMoved && location !== undefined && isFollowed) {
        incoming.discard();
        const hidden = secrets.hideInLocation(location);
        const address = (!isSecretUrl && URL.parse(hidden, hop.url.href)?.href) || hidden;
        throw failed(
          `The address has moved to ${address} (301), so the POST had no effect. Send it there.`,
        );
      }
      const stops = request.stopAt302 === true && incoming.status === 302 && !isSafeRequest(hop);
      if (location === undefined || request.redirect === 'manual' || stops) {
        const response = await receive(incoming, sending);
        if (request.judgeBody === true && isRefusal(response)) note('rejected');
        const href = hop.url.href.replace(/#.*/u, '');
        const url = isSecretUrl ? secrets.hide(href) : href;
        return {
          ...response,
          url,
          isRedirected: redirects > 0,
          delivery: progress.delivery,
        };
      }
      incoming.discard();
      if (request.redirect === 'error')
        throw failed(`${hop.url.host} redirects, and the request has redirect: 'error'.`);
      if (RESEND_STATUSES.has(incoming.status)) note('not-sent');
      // A value in the location becomes its placeholder, so the next host gets it only if it may.
      const hidden = secrets.hideInLocation(location);
      isSecretUrl ||= hidden !== location;
      hop = nextHop(hop, incoming.status, hidden, secrets);
    }
    throw failed(`The request was redirected more than ${REDIRECTS_MAX} times.`);
  }

  async #exchange(hop: Hop, sending: Sending, onSending: () => void): Promise<Incoming> {
    const { method, url, written = { path: url.pathname, query: url.search }, headers, body } = hop;
    const { hosts, secrets, signal } = sending;
    const target = targetOf(url);
    if (target === undefined) throw failed('Only http: and https: URLs can be fetched.');
    if (!isListed(hosts, target)) {
      const message =
        `${entryOf(target)} is not an outbound host. The owner can add it in the studio's settings, ` +
        'with `stormglass host add`, or with PUT /api/v1/outbound-hosts.';
      throw new FetchError('host-not-allowed', message);
    }
    if (url.username !== '' || url.password !== '')
      throw failed('A URL cannot have a user or a password. Use the header Authorization.');
    const parts = secrets.reveal({ ...written, headers, body }, target);
    const { proxies, ownPort } = this.#options;
    const proxy = proxies && proxyFor(proxies, url.protocol, target);
    // Behind a proxy the server may be unable to resolve names, and the proxy decides where they lead.
    const isLocal =
      addressOfHost(target.host) !== undefined || /(?:^|\.)localhost$/u.test(target.host);
    const isJudged = proxy === undefined || isLocal || target.port === ownPort();
    const addresses = isJudged ? await this.#addressesOf(target, hosts) : [];
    signal.throwIfAborted();
    return this.#connections.send({
      ...parts,
      origin: url.origin,
      addresses,
      proxy,
      method,
      signal,
      onSending,
    });
  }

  /** Resolves a name once: the connection is made to these addresses, whatever the name gives later. */
  async #addressesOf({ host, port }: Target, hosts: readonly string[]): Promise<readonly string[]> {
    const { ownPort, resolve = this.#names.resolve } = this.#options;
    const literal = addressOfHost(host);
    const found = literal === undefined ? await resolve(host) : [literal];
    const rule = { hosts, ownPort: ownPort(), ownAddresses };
    const allowed = found.filter((address) => judgeAddress(address, port, rule) === 'allowed');
    if (allowed.length > 0) return allowed;
    const first = found.find((address) => !address.includes(':')) ?? found[0];
    if (first === undefined) throw failed(`${host} has no address.`);
    const entry = `${first.includes(':') ? `[${first}]` : first}:${port}`;
    const message =
      judgeAddress(first, port, rule) === 'own-port'
        ? `Port ${port} is the server's own, which no function may call at ${host}.`
        : `${host} leads to an address outside the public internet. To allow that, add ${entry} to the outbound hosts too.`;
    throw new FetchError('host-not-allowed', message);
  }
}
