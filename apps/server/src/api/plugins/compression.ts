/**
 * gzip for the endpoints that say `isCompressed`. Other routes get no hook, so invocations pay nothing.
 */
import { pipeline, Readable } from 'node:stream';
import { constants, createGzip, gzip } from 'node:zlib';
import type { FastifyInstance, onSendHookHandler } from 'fastify';
import { addVary } from '../../http/answer.ts';
import { acceptsGzip } from '../../http/header-list.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    isCompressed?: boolean | undefined;
  }
}

/** Answers with fewer characters fit into a few packets uncompressed. */
const LENGTH_MIN = 4_096;

const compress: onSendHookHandler = ({ headers }, reply, payload, done) => {
  addVary(reply, 'Accept-Encoding');
  const isAccepted = acceptsGzip(headers['accept-encoding']);
  if (isAccepted && payload instanceof Readable) {
    // The longest answers come in slices. Compressing takes the threads that the disk's writes need, too.
    const compressed = createGzip({ level: constants.Z_BEST_SPEED });
    reply.header('content-encoding', 'gzip').removeHeader('content-length');
    // A failure destroys the stream, which Fastify then reports.
    pipeline(payload, compressed, () => undefined);
    done(null, compressed);
  } else if (isAccepted && typeof payload === 'string' && payload.length >= LENGTH_MIN) {
    gzip(payload, (error, bytes) => {
      if (error === null) reply.header('content-encoding', 'gzip');
      done(null, error === null ? bytes : payload);
    });
  } else done();
};

/** Must be called before the routes are added. */
export function addCompression(app: FastifyInstance): void {
  app.addHook('onRoute', (route) => {
    // The route of a HEAD has a hook already, which drops the body.
    if (route.config?.isCompressed === true) route.onSend = [compress, route.onSend ?? []].flat();
  });
}
