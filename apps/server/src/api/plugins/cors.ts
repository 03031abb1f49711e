/**
 * CORS for the origins of `ALLOWED_ORIGINS`. All others are refused in `security.ts`.
 */
import type { FastifyInstance } from 'fastify';
import { addVary } from '../../http/answer.ts';

const PREFLIGHT_LIFETIME_SECONDS = 600;
const EXPOSED_HEADERS =
  'Allow, ETag, Idempotent-Replayed, Location, Preference-Applied, Retry-After, WWW-Authenticate';

/** Must be added before the guard, because a preflight carries no credentials. */
export function addCors(app: FastifyInstance, origins: ReadonlySet<string>): void {
  if (origins.size === 0) return;
  app.addHook('onRequest', ({ method, headers }, reply, done) => {
    const isPreflight = method === 'OPTIONS' && 'access-control-request-method' in headers;
    if (!isPreflight || !origins.has(headers.origin ?? '')) {
      done();
      return;
    }
    reply
      .code(204)
      .headers({
        'access-control-allow-methods': 'GET, HEAD, PUT, POST, PATCH, DELETE',
        'access-control-allow-headers': headers['access-control-request-headers'] ?? '',
        'access-control-allow-private-network': 'true',
        'access-control-max-age': PREFLIGHT_LIFETIME_SECONDS,
        vary: 'Access-Control-Request-Headers',
      })
      .send();
  });
  app.addHook('onSend', ({ headers: { origin = '' } }, reply, _payload, done) => {
    addVary(reply, 'Origin');
    if (origins.has(origin)) {
      reply.headers({
        'access-control-allow-origin': origin,
        'access-control-allow-credentials': 'true',
        'access-control-expose-headers': EXPOSED_HEADERS,
      });
    }
    done();
  });
}
