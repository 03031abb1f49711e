/**
 * Gives an app the HTTP endpoints of its services. They are not its routes, and have a port of their own.
 */
import type { FastifyInstance } from 'fastify';
import type { EndpointsAccess } from '../../spaces/endpoints-access.ts';
import { EndpointsApp, type EndpointsAppOptions } from './endpoints-app.ts';
import { EndpointsPort } from './endpoints-port.ts';

declare module 'fastify' {
  interface FastifyInstance {
    readonly endpoints: EndpointsApp;
  }
}

/** The port of an app that was given none: a free one on the loopback address, which closes with the app. */
export function ownEndpointsPort(app: FastifyInstance): EndpointsAccess {
  const port = new EndpointsPort({ host: '127.0.0.1', port: 0 });
  port.serve((request, response) => app.endpoints.route(request, response));
  app.addHook('preClose', async () => port.close());
  return port;
}

export function addEndpointsApp(
  app: FastifyInstance,
  options: Omit<EndpointsAppOptions, 'onBug'>,
): void {
  const onBug = (err: unknown): void => app.log.error({ err }, 'bug');
  app.decorate('endpoints', new EndpointsApp({ ...options, onBug }));
}
