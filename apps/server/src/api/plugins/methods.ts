/**
 * Finds the requests whose path exists, but not with their method. Fastify's router looks at the method
 * first, so a second one knows the paths alone. A route for each missing method would double the time to
 * build an app.
 */
import type { Problem } from '@stormglass/contract';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import createRouter from 'find-my-way';
import { problemFor } from '../../http/problem-document.ts';

/** A parameter may be a key of 1,024 characters, each of up to four bytes, percent-encoded. */
export const ROUTER_OPTIONS = { maxParamLength: 12_288, ignoreTrailingSlash: true };

const REFUSED_METHODS = new Set(['GET', 'HEAD', 'PUT', 'POST', 'PATCH', 'DELETE', 'OPTIONS']);

interface Path {
  readonly url: string;
  readonly methods: string[];
}

export interface WrongMethod {
  /** The pattern of the path. */
  readonly url: string;
  readonly allow: readonly string[];
  readonly problem: Problem;
}

/** Call before the routes are added. Those for which `isChecked` is false get no 405. */
export function watchMethods(
  app: FastifyInstance,
  isChecked: (url: string) => boolean,
): (request: FastifyRequest) => WrongMethod | undefined {
  const router = createRouter(ROUTER_OPTIONS);
  const paths = new Map<string, Path>();
  app.addHook('onRoute', ({ url, method }) => {
    if (!isChecked(url)) return;
    const path = paths.get(url) ?? { url, methods: [] };
    if (!paths.has(url)) router.on('GET', url, () => undefined, path);
    paths.set(url, path);
    path.methods.push(...[method].flat());
  });
  return ({ method, url }) => {
    const path: Path | undefined = router.find('GET', url)?.store ?? undefined;
    if (path === undefined || path.methods.includes(method) || !REFUSED_METHODS.has(method))
      return undefined;
    const allow = path.methods.filter((name) => name !== 'HEAD');
    const detail = `This address takes ${allow.join(', ')}, not ${method}.`;
    return { url: path.url, allow, problem: problemFor('method-not-allowed', detail, { allow }) };
  };
}
