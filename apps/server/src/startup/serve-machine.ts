/**
 * The service of one machine, which a single server is too: the app over a cluster that has started.
 */
import type { Server } from 'node:http';
import { isWildcard } from '../config/setting-texts.ts';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import type { EndpointsPort } from '../api/endpoints/endpoints-port.ts';
import type { AnswerCounts } from '../adapters/metrics/answer-counts.ts';
import type { EarlyAnswer } from './starting-answers.ts';
import {
  appSettingsOf,
  type Front,
  type RunningServer,
  serve,
  type ServeOptions,
  type Service,
  urlOf,
} from './serve.ts';

export interface StartedCluster {
  readonly cluster: Cluster;
  /** The server's settings, if the cluster has added to them. */
  readonly options: ServeOptions;
  /** Has the history's files. */
  readonly folder: string;
  /** By default that of a single server. */
  readonly frontOf?: (endpoints: EndpointsPort) => Front;
}

export type StartCluster = (server: Server, answers: AnswerCounts) => Promise<StartedCluster>;

/** Imported late, so that on a single server the loading overlaps with the start of the worker processes. */
export const loadApp = () =>
  Promise.all([
    import('./compose.ts'),
    import('./endpoints-port-of.ts'),
    import('./sole-front.ts'),
  ]);

async function startService(
  server: Server,
  answers: AnswerCounts,
  { cluster, options, folder, frontOf }: StartedCluster,
): Promise<Service> {
  const { host } = options.config;
  let endpoints: EndpointsPort | undefined;
  try {
    cluster.folder?.announce(urlOf(server, isWildcard(host) ? '127.0.0.1' : host));
    const [{ buildApp }, { endpointsPortOf }, { soleFront }] = await loadApp();
    endpoints = endpointsPortOf(options);
    answers.watchEndpoints(endpoints.server);
    const front = frontOf?.(endpoints) ?? soleFront(cluster, endpoints);
    const app = await buildApp({
      ...appSettingsOf(options, folder),
      ...front.settings,
      ...{ cluster, server, answers },
      keyFolder: cluster.folder?.path,
    });
    await app.ready();
    return { cluster, ...(await front.open(app)) };
  } catch (error) {
    endpoints?.close();
    // A member of a cluster is ended by the others, and its engine may not answer.
    if (cluster.machines.isAlone) await cluster.close();
    throw error;
  }
}

export const serveMachine = (
  options: ServeOptions,
  startCluster: StartCluster,
  answerEarly?: EarlyAnswer,
): Promise<RunningServer> =>
  serve(
    options,
    async (server, answers) => startService(server, answers, await startCluster(server, answers)),
    answerEarly,
  );
