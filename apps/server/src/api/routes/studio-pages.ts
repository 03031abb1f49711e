/**
 * The studio's HTML pages. Their links to scripts and styles are made relative to the requested address, so
 * that they also load below a path that a proxy has taken off.
 */
import { hash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { constants, gzipSync } from 'node:zlib';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { LRUCache } from 'lru-cache';
import { addVary } from '../../http/answer.ts';
import { acceptsGzip } from '../../http/header-list.ts';
import { prefixOf, rootOf } from '../../http/public-address.ts';
import { PAGE_HEADERS } from '../plugins/security.ts';

const HTML = { ...PAGE_HEADERS, 'content-type': 'text/html; charset=utf-8' };
const LINK_TO_BUILD = /(?<=\b(?:src|href)=")\.?(?=\/(?:assets\/|favicon\.))/gu;
const VARIANTS_MAX = 32;

const ROOT_ELEMENT = '<div id="root">';
/** The page's style sheet hides this, so it shows only where the files do not load. */
const WITHOUT_FILES =
  '<div id="without-files" style="font:18px/1.6 system-ui;max-width:40rem;margin:15vh auto;padding:1rem">' +
  '<h1>The page’s files did not load</h1><p>Check the connection, and reload.</p>' +
  '<p>A reverse proxy that serves Stormglass below a path has to take that path off. ' +
  'For that, both addresses end with a slash:</p>' +
  '<p>nginx: <code>location /stormglass/ { proxy_pass http://127.0.0.1:4600/; }</code></p>' +
  '<p>Apache: <code>ProxyPass /stormglass/ http://127.0.0.1:4600/</code></p></div>';

const notBuilt = (
  root: string,
): string => `<!doctype html><html lang="en"><head><meta charset="utf-8">
<title>Stormglass</title><style>
:root{color-scheme:light dark}
body{font:18px/1.6 system-ui,sans-serif;max-width:36rem;margin:15vh auto;padding:0 1rem}
code{background:#8882;padding:.1em .4em;border-radius:.3em}
</style></head><body><h1>The studio is not built yet</h1>
<p>The server runs. Stop it and start it with <code>npm start</code>, which builds the studio first;
or build it beside the running server with
<code>npm run with -- pnpm --filter @stormglass/studio build</code> and reload.</p>
<p>The API works already: <a href="${root}/docs">read what it can do</a>.</p></body></html>`;

const KEY_PATH_WITH_SLASH = /^(?:\/s\/[^/?]+)?\/keys\/[^/?]*\//u;
/**
 * A proxy may have decoded the `%2F` in a key's path, and then only the browser knows the depth of its
 * address. This script moves the key into the query.
 */
const MOVE_KEY =
  String.raw`const [, root, key] = /^(.*?)\/keys\/(.*)/.exec(location.pathname);` +
  `location.replace(location.origin + root + '/key?name=' + key.replace(/[+&]/g, encodeURIComponent) +` +
  `location.search.replace('?', '&'))`;
const MOVE_KEY_POLICY = `default-src 'none'; script-src 'sha256-${hash('sha256', MOVE_KEY, 'base64')}'`;

interface Variant {
  readonly html: string;
  readonly gzipped: Buffer;
  readonly etag: string;
}

export class StudioPages {
  readonly #folder: string;
  readonly #variants = new LRUCache<string, Variant>({ max: VARIANTS_MAX });

  constructor(folder: string) {
    this.#folder = folder;
  }

  send(request: FastifyRequest, reply: FastifyReply, page = 'index'): FastifyReply {
    const { headers, url } = request;
    const root = rootOf(request);
    const variant = this.#variantOf(join(this.#folder, `${page}.html`), root);
    reply.headers(HTML).header('cache-control', 'no-cache');
    if (variant === undefined) return reply.code(503).send(notBuilt(root));
    if (prefixOf(headers) === '' && KEY_PATH_WITH_SLASH.test(url))
      return reply
        .header('content-security-policy', MOVE_KEY_POLICY)
        .send(`<!doctype html><title>Stormglass</title><script>${MOVE_KEY}</script>`);
    addVary(reply, 'Accept-Encoding');
    reply.header('etag', variant.etag);
    if (headers['if-none-match'] === variant.etag) return reply.code(304).send();
    return acceptsGzip(headers['accept-encoding'])
      ? reply.header('content-encoding', 'gzip').send(variant.gzipped)
      : reply.send(variant.html);
  }

  /** `undefined` while the page is not built. A build may replace it while the server runs. */
  #variantOf(path: string, root: string): Variant | undefined {
    const file = statSync(path, { throwIfNoEntry: false });
    if (file === undefined) return undefined;
    const key = `${path} ${file.mtimeMs} ${root}`;
    const known = this.#variants.get(key);
    if (known !== undefined) return known;
    const html = readFileSync(path, 'utf8')
      .replaceAll(LINK_TO_BUILD, root)
      .replace(ROOT_ELEMENT, ROOT_ELEMENT + WITHOUT_FILES);
    const gzipped = gzipSync(html, { level: constants.Z_BEST_COMPRESSION });
    const variant = { html, gzipped, etag: `W/"${hash('sha1', html)}"` };
    this.#variants.set(key, variant);
    return variant;
  }
}
