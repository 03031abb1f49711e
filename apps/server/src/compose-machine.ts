/**
 * The app that every machine of a cluster has: synchronous invocations, HTTP endpoints and keys of `main`,
 * the cluster's status and history, health, metrics and the studio's files. The controller's app, of
 * `compose.ts`, answers the rest.
 */
import { MAIN_SPACE } from '@stormglass/core';
import type { FastifyInstance } from 'fastify';
import { SignIns } from './access/sign-ins.ts';
import { Cipher } from './cluster/cipher.ts';
import { statusOfCluster } from './cluster/joint-status.ts';
import type { AppDependencies } from './compose.ts';
import { addEndpointsApp, ownEndpointsPort } from './endpoints/add-endpoints.ts';
import type { IsForMachine } from './forwarding/destination.ts';
import { addEndpoint } from './http/endpoint.ts';
import { makeApp } from './make-app.ts';
import type { Metrics } from './metrics/metrics.ts';
import { connectOutbound } from './outbound/connect-outbound.ts';
import { ServerOutbound } from './outbound/server-outbound.ts';
import { addSecurity } from './plugins/security.ts';
import { clusterHistoryRoute, clusterStatusRoute } from './routes/cluster.ts';
import { healthRoutes } from './routes/health.ts';
import { invokeRoutes } from './routes/invoke.ts';
import { keyRoutes } from './routes/keys.ts';
import { isForMachine } from './routes/machine-requests.ts';
import { MachineScaling } from './scaling/machine-scaling.ts';
import { manageMachineServices } from './spaces/machine-services.ts';
import type { MachineTracing } from './telemetry/machine-tracing.ts';

export async function buildMachineApp(
  dependencies: AppDependencies & { readonly metrics: Metrics; readonly nowMs: () => number },
): Promise<{ readonly app: FastifyInstance; readonly isForMachine: IsForMachine }> {
  const { security, logger, metrics, nowMs, machineHistory } = dependencies;
  metrics.scaling ??= new MachineScaling(dependencies);
  const { app, codec, addLastRoutes } = makeApp(dependencies);
  const onBug = (err: unknown): void => logger.error({ err }, 'bug');
  const warn = (err: unknown, message: string): void => logger.warn({ err }, message);
  const cipher = new Cipher({
    cluster: dependencies.cluster,
    dataDir: undefined,
    givenKey: dependencies.secretsKey,
  });
  const { services, start, close } = manageMachineServices({
    ...dependencies,
    history: undefined,
    endpoints: dependencies.endpoints ?? ownEndpointsPort(app),
    cipher,
    onBug,
    warn,
  });
  // Before any `await`, so that the controller's app, which also knows the other spaces, connects later.
  const outbound = new ServerOutbound({
    proxies: dependencies.proxies,
    server: app.server,
    settingsOf: async (space) =>
      space === MAIN_SPACE
        ? { hosts: [services.outboundHosts], secrets: services.secrets }
        : undefined,
    onBug,
  });
  let tracing: MachineTracing | undefined;
  connectOutbound(dependencies.cluster, outbound, (run) => tracing?.traceparentOf(run));
  if (dependencies.telemetry !== undefined) {
    const { traceOnMachine } = await import('./telemetry/machine-tracing.ts');
    tracing = traceOnMachine(dependencies.telemetry, dependencies.cluster);
  }
  const life = new AbortController();
  cipher.follow(life.signal);
  app.addHook('onClose', close);
  app.addHook('onClose', async () => {
    dependencies.cluster.client.outbound.close();
    life.abort();
    await outbound.close();
  });
  // It knows the token and nobody's cookie, since requests with one go to the controller.
  const signIns = new SignIns({ cluster: services.cluster, token: security.token, nowMs });
  addSecurity(app, security, signIns);
  addEndpointsApp(app, {
    spaces: { main: services },
    codec,
    token: security.token,
    nowMs,
    tracing,
  });
  const context = { ...services, metrics, nowMs };
  const endpoints = [
    ...invokeRoutes(context),
    ...keyRoutes(context),
    clusterStatusRoute(() => statusOfCluster(services.cluster, services.cluster)),
    ...(machineHistory === undefined ? [] : [clusterHistoryRoute(machineHistory)]),
    ...healthRoutes(context, signIns),
  ];
  for (const endpoint of endpoints) addEndpoint(app, endpoint, codec);
  await addLastRoutes();
  await start();
  return { app, isForMachine: (request) => isForMachine(services, request) };
}
