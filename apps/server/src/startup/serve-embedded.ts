/**
 * The service of a single machine: one app over the embedded cluster.
 */
import type { Server } from 'node:http';
import { isWildcard } from '../access/network-addresses.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { EndpointsPort } from '../endpoints/endpoints-port.ts';
import type { AnswerCounts } from '../metrics/answer-counts.ts';
import {
  appSettingsOf,
  type RunningServer,
  serve,
  type ServeOptions,
  type Service,
  urlOf,
} from './serve.ts';

export interface EmbeddedOptions extends ServeOptions {
  readonly startCluster: () => Promise<Cluster>;
}

async function startService(
  server: Server,
  answers: AnswerCounts,
  options: EmbeddedOptions,
): Promise<Service> {
  const { config } = options;
  const cluster = await options.startCluster();
  let endpoints: EndpointsPort | undefined;
  try {
    cluster.folder?.announce(urlOf(server, isWildcard(config.host) ? '127.0.0.1' : config.host));
    // Imported late, so that loading overlaps with the start of the worker processes.
    const [{ buildApp }, { endpointsPortOf }] = await Promise.all([
      import('../compose.ts'),
      import('./endpoints-port-of.ts'),
    ]);
    endpoints = endpointsPortOf(options);
    answers.watchEndpoints(endpoints.server);
    const app = await buildApp({
      ...appSettingsOf(options, config.dataDir),
      cluster,
      server,
      endpoints,
      answers,
    });
    await app.ready();
    endpoints.serve(app.endpoints.route);
    return {
      cluster,
      route: (request, response) => app.routing(request, response),
      close: () => {
        endpoints?.close();
        return app.close();
      },
    };
  } catch (error) {
    endpoints?.close();
    await cluster.close();
    throw error;
  }
}

export const serveEmbedded = (options: EmbeddedOptions): Promise<RunningServer> =>
  serve(options, (server, answers) => startService(server, answers, options));
