// Requests to one space of a server. Not through `fetch`, which refuses some ports and gives up on a run
// after five minutes.
import { Readable } from 'node:stream';
import { text as textOf } from 'node:stream/consumers';
import { CommandFailure, refused, unreachable, wrongUsage } from './command-failure.mjs';

/**
 * @typedef {'GET' | 'PUT' | 'POST' | 'DELETE'} Method
 * @typedef {string | AsyncIterable<Buffer>} Body JSON text, or the bytes of a file
 * @typedef {import('node:http').IncomingMessage} Response
 */

export const URL_DEFAULT = 'http://127.0.0.1:4600';

const CONNECT_MS_MAX = 10_000;
/** The longest silence of a server. A run may take ten minutes, and so may storing a file. */
const SILENCE_MS_MAX = { GET: 60_000, PUT: 60_000, DELETE: 60_000, POST: 11 * 60_000 };

/**
 * Drops spaces, newlines and quotes around a variable's value, as the server does.
 *
 * @param {string | undefined} text
 */
const settingOf = (text = '') => text.trim().replace(/^(["'])(.*)\1$/u, '$2') || undefined;

/** @param {string} text */
const withScheme = (text) => (text.includes('://') ? text : `http://${text}`);

/** @param {string} text */
function parseUrl(text) {
  const whole = withScheme(text);
  const url = URL.canParse(whole) ? new URL(whole) : undefined;
  if (url === undefined || !/^https?:$/u.test(url.protocol) || /^[\d:]*$/u.test(text))
    throw wrongUsage(`'${text}' is not the address of a server, such as ${URL_DEFAULT}.`);
  return url;
}

/**
 * @param {string} text
 * @returns {object | undefined}
 */
function parseObject(text) {
  try {
    return Object(JSON.parse(text));
  } catch {
    return undefined;
  }
}

/** @param {string} pathname */
const prefixOf = (pathname) => pathname.replace(/(?:\/api\/v1)?\/*$/u, '');

/**
 * Equal for the ways to write one server's address.
 *
 * @param {URL} url
 */
function placeOf({ hostname, port, pathname }) {
  const host = hostname.replace(/\.$/u, '');
  const isLocal = /^(?:localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1?\])$/u.test(host);
  return `${isLocal ? 'localhost' : host}:${port}${prefixOf(pathname)}`;
}

/**
 * After a refusal, the rest of the file is not sent and the connection is closed. The other side may have
 * stopped reading, so the next request on that connection would wait behind the file's unread bytes.
 *
 * @param {AsyncIterable<Buffer>} pieces
 * @param {import('node:http').ClientRequest} sent
 */
function sendFile(pieces, sent) {
  const file = Readable.from(pieces, { objectMode: false });
  file.on('error', (error) => sent.destroy(error)).pipe(sent);
  sent.on('close', () => file.destroy());
  sent.on('response', (response) => {
    if (sent.writableEnded && response.statusCode === 200) return;
    file.unpipe(sent);
    const { socket } = response;
    response.on('end', () => socket.destroy());
  });
}

export class Server {
  #url;
  #root;
  #token;

  /**
   * @param {{ url?: string | undefined, space?: string | undefined }} options
   * @param {NodeJS.ProcessEnv} env
   */
  constructor(options, env) {
    this.#url = parseUrl(options.url ?? settingOf(env['STORMGLASS_URL']) ?? URL_DEFAULT);
    const prefix = prefixOf(this.#url.pathname);
    const space = options.space ?? settingOf(env['STORMGLASS_SPACE']);
    this.#root = `${prefix}/api/v1${space === undefined ? '' : `/spaces/${encodeURIComponent(space)}`}`;
    this.#token = settingOf(env['STORMGLASS_TOKEN']);
    if (/[^ -~]/u.test(this.#token ?? ''))
      throw wrongUsage('STORMGLASS_TOKEN contains a character that is not valid in a token.');
    /** Without the password that the URL may have for a proxy. */
    this.address = `${this.#url.origin}${prefix}`;
    this.space = space;
    this.isLocal = placeOf(this.#url).startsWith('localhost:');
  }

  /** For what belongs to the server, whichever space is chosen. */
  withoutSpace() {
    return new Server({ url: this.#url.href }, { STORMGLASS_TOKEN: this.#token });
  }

  /** @param {string} address as people write it; a string that is no address means no server */
  isAt(address) {
    const whole = withScheme(address.trim());
    return URL.canParse(whole) && placeOf(new URL(whole)) === placeOf(this.#url);
  }

  /**
   * Resolves to the JSON text of the answer, and rejects with the failure of the command.
   *
   * @param {Method} method
   * @param {string} path below `/api/v1`
   * @param {Body} [body]
   * @param {Record<string, string>} [headers]
   */
  async send(method, path, body, headers) {
    const response = await this.#exchange(method, path, body, headers).catch(this.#noAnswer);
    if (response.statusCode !== 204 || method !== 'DELETE') return this.#read(response);
    response.resume();
    return '';
  }

  /**
   * Resolves to the bytes of a file, and rejects like `send`.
   *
   * @param {string} path
   * @returns {Promise<AsyncIterable<Buffer>>}
   */
  async download(path) {
    const response = await this.#exchange('GET', path).catch(this.#noAnswer);
    if (response.statusCode !== 200) await this.#read(response);
    return response;
  }

  /** @param {NodeJS.ErrnoException} error */
  #noAnswer = (error) => {
    // The file that is being sent may have failed.
    if (error instanceof CommandFailure || error.path !== undefined) throw error;
    const advice =
      error.code === 'ECONNRESET'
        ? 'The connection broke, so the request may have taken effect. Before you start a run again, look for it with `stormglass runs`.'
        : 'Start one with `stormglass`, or name another with --url.';
    throw unreachable(
      `No server answers at ${this.address} (${error.code ?? error.message}). ${advice}`,
    );
  };

  /** @param {Response} response */
  async #read(response) {
    const {
      statusCode: status = 0,
      headers: { location },
    } = response;
    const text = await textOf(response).catch(this.#noAnswer);
    const answer = parseObject(text);
    if (answer !== undefined && status < 300) return text;
    if (answer !== undefined && 'type' in answer && 'detail' in answer) {
      const advice = status === 401 ? ' This command sends the variable STORMGLASS_TOKEN.' : '';
      const detail = `${String(answer.detail)}${advice}`;
      throw refused({ ...answer, type: String(answer.type), detail });
    }
    const where = location === undefined ? '' : `, and leads to ${location}`;
    const detail = `The server at ${this.address} is not Stormglass: it answered with status ${status}${where}.`;
    throw status === 413
      ? refused({ type: 'body-too-large', status, detail: `${detail} A proxy limits the size.` })
      : unreachable(detail);
  }

  /**
   * @template Answer
   * @param {string} path
   * @returns {Promise<Answer>}
   */
  async get(path) {
    return JSON.parse(await this.send('GET', path));
  }

  /**
   * @param {Method} method
   * @param {string} path
   * @param {Body} [body]
   * @param {Record<string, string>} [more]
   * @returns {Promise<Response>}
   */
  async #exchange(method, path, body, more) {
    const { request } =
      this.#url.protocol === 'https:' ? await import('node:https') : await import('node:http');
    const isFile = typeof body === 'object';
    const headers = {
      accept: 'application/json',
      ...(body !== undefined && {
        'content-type': isFile ? 'application/octet-stream' : 'application/json',
      }),
      ...(this.#token !== undefined && { authorization: `Bearer ${this.#token}` }),
      ...more,
    };
    return new Promise((resolve, reject) => {
      const options = { method, headers, path: this.#root + path, timeout: CONNECT_MS_MAX };
      const sent = request(this.#url, options, resolve).on('error', reject);
      // This replaces the timeout above once the connection stands.
      const silenceMs = SILENCE_MS_MAX[isFile ? 'POST' : method];
      sent.setTimeout(silenceMs, () => sent.destroy(new Error('no answer in time')));
      if (isFile) sendFile(body, sent);
      else sent.end(body);
    });
  }
}
