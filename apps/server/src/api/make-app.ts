/**
 * The base of the server's app: problem documents, bodies, compression and the studio's files.
 */
import type { Server } from 'node:http';
import { turns } from '@stormglass/node';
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
import {
  addProblems,
  BODY_BYTES_MAX,
  onClientError,
  onFrameworkError,
  refuseOtherMethods,
} from './plugins/problems.ts';
import { addStudio } from './routes/studio.ts';

interface AppSettings {
  readonly logger: Logger;
  readonly server?: Server | undefined;
  readonly studioFolder: string;
}

interface EmptyApp {
  readonly app: FastifyInstance;
  readonly codec: BodyCodec;
  /** Call after the endpoints are added: serves the studio, and refuses the methods that a path lacks. */
  readonly addLastRoutes: () => Promise<void>;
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
    // A key of 1,024 characters, each of up to four bytes, percent-encoded.
    routerOptions: { maxParamLength: 12_288, ignoreTrailingSlash: true },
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
  const methodsByPath = new Map<string, Set<string>>();
  app.addHook('onRoute', ({ url, method }) => {
    const methods = methodsByPath.get(url) ?? new Set();
    for (const name of Array.isArray(method) ? method : [method]) methods.add(name);
    methodsByPath.set(url, methods);
  });
  addProblems(app);
  addCompression(app);
  const codec = new BodyCodec();
  addBodies(app, codec);
  const addLastRoutes = async (): Promise<void> => {
    const apiPaths = new Map(methodsByPath);
    await addStudio(app, settings.studioFolder);
    await turns.finish(refuseOtherMethods(app, apiPaths));
  };
  return { app, codec, addLastRoutes };
}
