/**
 * The base of the server's app: problem documents, bodies and compression.
 */
import type { Server } from 'node:http';
import fastify, {
  LogController,
  type FastifyBaseLogger,
  type FastifyHttpOptions,
  type FastifyInstance,
} from 'fastify';
import type { Logger } from 'pino';
import { BodyCodec } from '../http/body-codec.ts';
import { addBodies } from './plugins/bodies.ts';
import { addCompression } from './plugins/compression.ts';
import { ROUTER_OPTIONS } from './plugins/methods.ts';
import {
  addProblems,
  BODY_BYTES_MAX,
  onClientError,
  onFrameworkError,
} from './plugins/problems.ts';

interface AppSettings {
  readonly logger: Logger;
  readonly server?: Server | undefined;
}

interface EmptyApp {
  readonly app: FastifyInstance;
  readonly codec: BodyCodec;
}

/** Stands in for Fastify's schema compilers, which are slow to load. Endpoints validate with zod. */
function noCompiler(): never {
  throw new Error('Routes have no JSON schemas');
}

function makeFastify({ logger, server }: AppSettings): FastifyInstance {
  const loggerInstance: FastifyBaseLogger = logger;
  const options: FastifyHttpOptions<Server> = {
    loggerInstance,
    logController: new LogController({ disableRequestLogging: true }),
    bodyLimit: BODY_BYTES_MAX,
    routerOptions: ROUTER_OPTIONS,
    requestIdHeader: false,
    forceCloseConnections: true,
    frameworkErrors: onFrameworkError,
    clientErrorHandler: onClientError,
    schemaController: {
      compilersFactory: { buildValidator: noCompiler, buildSerializer: noCompiler },
    },
  };
  if (server === undefined) return fastify(options);
  return fastify({ ...options, serverFactory: () => server });
}

export function makeApp(settings: AppSettings): EmptyApp {
  const app = makeFastify(settings);
  addProblems(app);
  addCompression(app);
  const codec = new BodyCodec();
  addBodies(app, codec);
  return { app, codec };
}
