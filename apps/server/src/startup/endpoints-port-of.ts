import { EndpointsPort } from '../api/endpoints/endpoints-port.ts';
import { openFront } from './open-front.ts';
import type { ServeOptions } from './serve.ts';

/** The configured port for HTTP endpoints, still closed. */
export const endpointsPortOf = ({ config, logger }: ServeOptions): EndpointsPort =>
  new EndpointsPort({
    host: config.host,
    port: config.endpointsPort,
    publicUrl: config.endpointsUrl,
    trustedProxies: config.trustedProxies,
    hostNames: config.hostNames,
    openFront: config.isOfLocalCluster ? openFront : undefined,
    warn: (message) => logger.warn(message),
  });
