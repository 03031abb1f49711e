/**
 * Serves the built studio. Hashed assets are cached for ever, the page is revalidated every time, and any
 * other path that a browser navigates to gets the page.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import fastifyStatic from '@fastify/static';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { sendProblem } from '../http/answer.ts';
import { addressProblem } from '../plugins/problems.ts';
import { LAB_FRAME_HEADERS, PAGE_HEADERS, PART_HEADERS } from '../plugins/security.ts';

const FOREVER = 'public, max-age=31536000, immutable';
/** Scripts and styles fall under the page's security policy and need no header for it. Web workers do. */
const PART_OF_PAGE = /(?<!\.worker-[\w-]+)\.(?:js|css)(?:\.br|\.gz)?$/u;
const LAB_FRAME = /[/\\]lab-frame\.html(?:\.br|\.gz)?$/u;
/** The pages that a whole class loads have small builds of their own. */
const LIGHT_PAGE = /^\/(?<page>learn|join)(?:[/?]|$)/u;

function headersFor(path: string): Readonly<Record<string, string>> {
  if (LAB_FRAME.test(path)) return LAB_FRAME_HEADERS;
  return PART_OF_PAGE.test(path) ? PART_HEADERS : PAGE_HEADERS;
}

const NOT_BUILT = `<!doctype html><html lang="en"><head><meta charset="utf-8">
<title>Stormglass</title><style>
:root{color-scheme:light dark}
body{font:18px/1.6 system-ui,sans-serif;max-width:36rem;margin:15vh auto;padding:0 1rem}
code{background:#8882;padding:.1em .4em;border-radius:.3em}
</style></head><body><h1>The studio is not built yet</h1>
<p>The server runs. Stop it and start it with <code>npm start</code>, which builds the studio first;
or build it beside the running server with
<code>npm run with -- pnpm --filter @stormglass/studio build</code> and reload.</p>
<p>The API works already: <a href="/docs">read what it can do</a>.</p></body></html>`;

const isRead = ({ method }: FastifyRequest): boolean => method === 'GET' || method === 'HEAD';

const wantsPage = (request: FastifyRequest): boolean =>
  isRead(request) &&
  !request.url.startsWith('/api/') &&
  request.headers.accept?.includes('text/html') === true;

export async function addStudio(app: FastifyInstance, folder: string): Promise<void> {
  const sendPage = (reply: FastifyReply, page = 'index'): unknown =>
    existsSync(join(folder, `${page}.html`))
      ? reply.sendFile(`${page}.html`)
      : reply
          .code(503)
          .headers(PAGE_HEADERS)
          .header('content-type', 'text/html; charset=utf-8')
          .send(NOT_BUILT);

  await app.register(fastifyStatic, {
    root: folder,
    prefix: '/',
    wildcard: true,
    index: false,
    redirect: false,
    dotfiles: 'ignore',
    cacheControl: false,
    preCompressed: true,
    setHeaders: (reply, path) => {
      reply.headers(headersFor(path));
      const isHashed = path.startsWith(join(folder, 'assets'));
      reply.header('cache-control', isHashed ? FOREVER : 'no-cache');
    },
  });
  app.get('/', (_request, reply) => sendPage(reply));
  app.setNotFoundHandler((request, reply) => {
    const lightPage = LIGHT_PAGE.exec(request.url)?.groups?.['page'];
    if (lightPage !== undefined && isRead(request)) return sendPage(reply, lightPage);
    // Lessons and invitations belong to no space.
    const withoutSpace = request.url.replace(/^\/s\/[^/]+/u, '');
    if (wantsPage(request) && LIGHT_PAGE.test(withoutSpace)) return reply.redirect(withoutSpace);
    if (wantsPage(request)) return sendPage(reply);
    sendProblem(reply, addressProblem(request));
    return reply;
  });
}
