/**
 * gzip for the lists and traces that a page loads. Other routes get no hook, so invocations pay nothing.
 */
import { gzip } from 'node:zlib';
import type { FastifyInstance, onSendHookHandler } from 'fastify';
import { addVary } from '../http/answer.ts';

const COMPRESSED_ROUTES = /^\/api\/v1\/(?:dags|functions|invocations(?:\/:id\/\w+)?)$/u;
/** Answers with fewer characters fit into a few packets uncompressed. */
const LENGTH_MIN = 4_096;
const ACCEPTS_GZIP = /\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))/iu;

const compress: onSendHookHandler = ({ headers }, reply, payload, done) => {
  addVary(reply, 'Accept-Encoding');
  if (
    typeof payload !== 'string' ||
    payload.length < LENGTH_MIN ||
    !ACCEPTS_GZIP.test(headers['accept-encoding'] ?? '')
  ) {
    done();
    return;
  }
  gzip(payload, (error, bytes) => {
    if (error === null) reply.header('content-encoding', 'gzip');
    done(null, error === null ? bytes : payload);
  });
};

/** Must be called before the routes are added. */
export function addCompression(app: FastifyInstance): void {
  app.addHook('onRoute', (route) => {
    if (route.method === 'GET' && COMPRESSED_ROUTES.test(route.url)) route.onSend = compress;
  });
}
