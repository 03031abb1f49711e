/**
 * The service of a single machine: one app over the embedded cluster.
 */
import type { Server } from 'node:http';
import { isWildcard } from '../access/network-addresses.ts';
import { startEmbeddedCluster } from '../cluster/embedded-cluster.ts';
import { appSettingsOf, type ServeOptions, type Service, urlOf } from './serve.ts';

export async function serveEmbedded(server: Server, options: ServeOptions): Promise<Service> {
  const { config, logger } = options;
  const cluster = await startEmbeddedCluster(config, logger);
  try {
    cluster.folder?.announce(urlOf(server, isWildcard(config.host) ? '127.0.0.1' : config.host));
    // Imported late, so that loading overlaps with the start of the worker processes.
    const { buildApp } = await import('../compose.ts');
    const app = await buildApp({ ...appSettingsOf(options, config.dataDir), cluster, server });
    await app.ready();
    return {
      cluster,
      route: (request, response) => app.routing(request, response),
      close: () => app.close(),
    };
  } catch (error) {
    await cluster.close();
    throw error;
  }
}
