/**
 * Starts the server. The port is bound first, so that a conflict shows immediately. Then the cluster starts,
 * and then the requests that arrived meanwhile are answered.
 */
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { isIPv6, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { acceptInBatches } from '@stormglass/node';
import { ENGINE_STORE_TIMEOUT_MS } from '@stormglass/runtime';
import type { FunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import type { FastifyInstance } from 'fastify';
import type { Logger } from 'pino';
import { CannotStart } from '../config/cannot-start.ts';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import type { AppDependencies } from './compose.ts';
import type { Config } from '../config/config.ts';
import { historyFileOf, PACKAGES_FOLDER } from '../data/folder-layout.ts';
import { createServer, KEEP_ALIVE_MS, LISTEN_BACKLOG } from '../http/node-http.ts';
import { AnswerCounts } from '../adapters/metrics/answer-counts.ts';
import { builderLoaderOf } from '../adapters/functions/load-builder.ts';
import type { SecurityConfig } from '../api/plugins/security.ts';
import type { EarlyAnswer } from './starting-answers.ts';

const STUDIO_FOLDER = fileURLToPath(new URL('../../../studio/dist', import.meta.url));
/** How often a waiting request is offered to its {@link EarlyAnswer}. */
const LOOK_MS = 100;

/** The host and port cannot be bound. */
export class CannotListen extends CannotStart {
  override readonly name = 'CannotListen';
}

export interface ServeOptions {
  readonly config: Config & SecurityConfig;
  readonly logger: Logger;
  readonly analyzeFunction: FunctionAnalyzer;
}

/** The service that answers on the server's port. */
export interface Service {
  readonly cluster: Cluster;
  readonly route: RequestListener;
  /** For upgrades, if the app does not always listen for them itself. */
  readonly upgrade?: UpgradeListener;
  /** Hands over to other machines what they can take, and lets the rest end. */
  readonly finish: () => Promise<void>;
  /** Closes the app, but not the cluster. */
  readonly close: () => Promise<void>;
}

/** The way from the machine's two ports to its app. */
export interface Front {
  readonly settings: Pick<
    AppDependencies,
    'endpoints' | 'metrics' | 'machineHistory' | 'historyThread' | 'mirrorsHistory' | 'telemetry'
  >;
  /** Call when the app is ready. The service closes the app. */
  readonly open: (app: FastifyInstance) => Promise<Omit<Service, 'cluster'>>;
}

export interface RunningServer {
  readonly url: string;
  readonly cluster: Cluster;
  /** Call this before `close`, unless the server has failed. */
  readonly finish: () => Promise<void>;
  /** Ends connections, the cluster and its processes. */
  readonly close: () => Promise<void>;
}

function listenFailure(error: NodeJS.ErrnoException, config: Config): CannotListen {
  const { host, port, startedBy, isClass } = config;
  const withPort = (other: number): string =>
    startedBy === 'command'
      ? `--port ${other}`
      : `PORT=${other} npm ${isClass ? 'run class' : 'start'}`;
  switch (error.code) {
    case 'EADDRINUSE': {
      // If another Stormglass runs there, its endpoints have the next port.
      const other = withPort(port + 2);
      return new CannotListen(
        `Port ${port} is in use. Stop the program that uses it, or choose another port: ${other}`,
      );
    }
    case 'EACCES':
      return new CannotListen(
        `Port ${port} needs more rights than this user has. Choose a port above 1023: ` +
          withPort(4_600),
      );
    case 'EADDRNOTAVAIL':
    case 'ENOTFOUND':
      return new CannotListen(
        `This machine has no address ${host}. Set HOST to one that it has, or leave it out.`,
      );
    default:
      return new CannotListen(`Cannot listen on ${host}:${port}: ${error.message}`);
  }
}

export function listen(config: Config): Promise<Server> {
  const server = createServer({
    keepAliveTimeout: KEEP_ALIVE_MS,
    // Other upgrade offers, such as HTTP/2 or TLS, get an ordinary answer.
    shouldUpgradeCallback: ({ headers }) => headers.upgrade?.toLowerCase() === 'websocket',
  });
  void acceptInBatches(server);
  return new Promise((resolve, reject) => {
    server.once('error', (error) => {
      reject(listenFailure(error, config));
    });
    server.listen({ host: config.host, port: config.port, backlog: LISTEN_BACKLOG }, () => {
      resolve(server);
    });
  });
}

interface WaitingRequests {
  /** Sends the waiting requests, and all later ones, to the service. */
  readonly passOn: (service: Service) => void;
  /** Closes the waiting upgrades after a failed start. */
  readonly drop: () => void;
}

/** Buffers requests and WebSocket upgrades until the app is ready. */
function holdRequests(server: Server, logger: Logger, answer?: EarlyAnswer): WaitingRequests {
  /** When each came, on the `performance.now` clock. */
  const requests = new Map<Parameters<RequestListener>, number>();
  const look = (): void => {
    for (const [held, sinceMs] of requests)
      if (answer?.(...held, performance.now() - sinceMs) === true) requests.delete(held);
  };
  const looking = answer && setInterval(look, LOOK_MS).unref();
  const upgrades = new Set<Parameters<UpgradeListener>>();
  const hold: RequestListener = (request, response) => {
    if (answer?.(request, response, 0) === true) return;
    logger.debug({ url: request.url }, 'a request waits until the cluster runs');
    requests.set([request, response], performance.now());
  };
  const holdUpgrade: UpgradeListener = (request, socket, head) => {
    // The live stream attaches its listener shortly before the app is ready, and handles this upgrade.
    if (server.listenerCount('upgrade') > 1) return;
    // Without a listener, a client that gives up would end the process.
    socket.on('error', () => socket.destroy());
    logger.debug({ url: request.url }, 'a request waits until the cluster runs');
    const held: Parameters<UpgradeListener> = [request, socket, head];
    upgrades.add(held);
    if (answer === undefined) return;
    const giveUp = (): void => void (upgrades.delete(held) && socket.destroy());
    setTimeout(giveUp, ENGINE_STORE_TIMEOUT_MS).unref();
  };
  server.on('request', hold).on('upgrade', holdUpgrade);
  return {
    passOn: ({ route, upgrade: onUpgrade }) => {
      server.off('request', hold).off('upgrade', holdUpgrade).on('request', route);
      if (onUpgrade !== undefined) server.on('upgrade', onUpgrade);
      clearInterval(looking);
      for (const request of requests.keys()) route(...request);
      for (const upgrade of upgrades) server.emit('upgrade', ...upgrade);
      upgrades.clear();
    },
    drop: () => {
      clearInterval(looking);
      for (const [, socket] of upgrades) socket.destroy();
    },
  };
}

type UpgradeListener = (request: IncomingMessage, socket: Duplex, head: Buffer) => void;
type RequestListener = (request: IncomingMessage, response: ServerResponse) => void;

export function portOf(server: Pick<Server, 'address'>): number {
  const address = server.address();
  const isBound = (bound: string | AddressInfo | null): bound is AddressInfo =>
    typeof bound === 'object' && bound !== null;
  return isBound(address) ? address.port : 0;
}

export const urlOf = (server: Server, host: string): string =>
  `http://${isIPv6(host) ? `[${host}]` : host}:${portOf(server)}`;

function closeServer(server: Server): Promise<void> {
  return new Promise((resolve) => {
    server.close(() => {
      resolve();
    });
    server.closeAllConnections();
  });
}

/** @param folder has the history's files */
export function appSettingsOf(
  { config, logger, analyzeFunction }: ServeOptions,
  folder: string,
): Omit<AppDependencies, 'cluster'> {
  const history = {
    path: historyFileOf(folder),
    bytesMax: config.historyMb * 1024 * 1024,
    ageMsMax: config.historyDays && config.historyDays * 24 * 3_600_000,
  };
  return {
    analyzeFunction,
    loadBuilder: builderLoaderOf({
      folder: join(config.dataDir, PACKAGES_FOLDER),
      isOffline: config.arePackagesOffline,
      isJailRequired: config.isJailRequired,
    }),
    security: config,
    doGuestsNeedJail: config.doGuestsNeedJail,
    workers: config.workers,
    queueMs: config.queueMs,
    repeatsMax: config.repeatsMax,
    studioUrl: config.studioUrl,
    startsOnHold: config.startsOnHold,
    secretsKey: config.secretsKey,
    proxies: config.proxies,
    telemetry: config.telemetry,
    functionLog: config.functionLog,
    history: config.historyMb === 0 ? undefined : history,
    studioFolder: STUDIO_FOLDER,
    logger,
  };
}

/** Throws {@link CannotListen} if the address cannot be bound; nothing else has started then. */
export async function serve(
  { config, logger }: ServeOptions,
  start: (server: Server, answers: AnswerCounts) => Promise<Service>,
  answerEarly?: EarlyAnswer,
): Promise<RunningServer> {
  const server = await listen(config);
  const answers = new AnswerCounts();
  answers.watchApi(server);
  const held = holdRequests(server, logger, answerEarly);
  try {
    const service = await start(server, answers);
    held.passOn(service);
    return {
      url: urlOf(server, config.host),
      cluster: service.cluster,
      finish: service.finish,
      close: async () => {
        // WebSockets first: the server counts them as connections that it cannot close itself.
        await service.close();
        await Promise.all([closeServer(server), service.cluster.close()]);
      },
    };
  } catch (error) {
    held.drop();
    await closeServer(server);
    throw error;
  }
}
