/**
 * Serves the built studio. Hashed assets are cached for ever, the page is revalidated every time, and any
 * other path that a browser navigates to gets the page.
 */
import { join } from 'node:path';
import fastifyStatic from '@fastify/static';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { sendProblem } from '../../http/answer.ts';
import { rootOf } from '../../http/public-address.ts';
import { addressProblem } from '../plugins/problems.ts';
import { LAB_FRAME_HEADERS, PAGE_HEADERS, PART_HEADERS } from '../plugins/security.ts';
import { StudioPages } from './studio-pages.ts';

const FOREVER = 'public, max-age=31536000, immutable';
/** Scripts and styles fall under the page's security policy and need no header for it. Web workers do. */
const PART_OF_PAGE = /(?<!\.worker-[\w-]+)\.(?:js|css)(?:\.br|\.gz)?$/u;
const LAB_FRAME = /[/\\]lab-frame\.html(?:\.br|\.gz)?$/u;
/** The pages that a whole class loads have small builds of their own. */
const LIGHT_PAGE = /^\/(?<page>learn|join)(?:[/?]|$)/u;
/** The links that people pass on: the Lab, a DAG, a function. None looks like a route of the API. */
const SHARED_PAGE = /^(?:\/s\/[^/]+)?\/(?:lab(?:\?|$)|[df]\/)/u;

function headersFor(path: string): Readonly<Record<string, string>> {
  if (LAB_FRAME.test(path)) return LAB_FRAME_HEADERS;
  return PART_OF_PAGE.test(path) ? PART_HEADERS : PAGE_HEADERS;
}

const isRead = ({ method }: FastifyRequest): boolean => method === 'GET' || method === 'HEAD';

/** Link checkers accept any type, as programs do that have mistyped a route and need the problem. */
const wantsPage = (request: FastifyRequest): boolean =>
  isRead(request) &&
  !request.url.startsWith('/api/') &&
  (request.headers.accept?.includes('text/html') === true || SHARED_PAGE.test(request.url));

export async function addStudio(app: FastifyInstance, folder: string): Promise<void> {
  const pages = new StudioPages(folder);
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
  app.get('/', (request, reply) => pages.send(request, reply));
  app.setNotFoundHandler((request, reply) => {
    const lightPage = LIGHT_PAGE.exec(request.url)?.groups?.['page'];
    if (lightPage !== undefined && isRead(request)) return pages.send(request, reply, lightPage);
    // Lessons and invitations belong to no space.
    const withoutSpace = request.url.replace(/^\/s\/[^/]+/u, '');
    if (wantsPage(request) && LIGHT_PAGE.test(withoutSpace))
      return reply.redirect(rootOf(request) + withoutSpace);
    if (wantsPage(request)) return pages.send(request, reply);
    sendProblem(reply, addressProblem(request));
    return reply;
  });
}
