/**
 * The service of one machine in a cluster: its own app, the controller's if it becomes that, and the order
 * in which it stops without an error.
 */
import type { RequestListener, Server } from 'node:http';
import { Server as TcpServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import type { FastifyInstance } from 'fastify';
import { type EngineClusterOptions, startEngineCluster } from '../cluster/engine-cluster.ts';
import { buildMachineApp } from '../compose-machine.ts';
import { buildApp, countEvents } from '../compose.ts';
import { followController, MachinePorts } from '../endpoints/machine-ports.ts';
import { isForEndpoint } from '../forwarding/destination.ts';
import { RequestRouter, until } from '../forwarding/request-router.ts';
import { HistoryThread } from '../history/history-thread.ts';
import type { AnswerCounts } from '../metrics/answer-counts.ts';
import { Metrics } from '../metrics/metrics.ts';
import { MachineHistory } from '../outages/machine-history.ts';
import { onCutOffCall } from './cut-off-calls.ts';
import { endpointsPortOf } from './endpoints-port-of.ts';
import { appSettingsOf, portOf, type ServeOptions, type Service } from './serve.ts';

/** How long a machine that stops waits for its runs and requests. */
const FINISH_MS_MAX = 25_000;
/** A machine that stops takes new connections for at least this long, for its load balancer to notice. */
const NOTICE_MS = 1_000;
/** How long open connections may still begin a request after that. */
const LINGER_MS = 300;

const listenerOf =
  (app: FastifyInstance): RequestListener =>
  (request, response) => {
    if (isForEndpoint(request)) app.endpoints.route(request, response);
    else app.routing(request, response);
  };

export async function serveMachine(
  server: Server,
  options: ServeOptions & Omit<EngineClusterOptions, 'meter'> & { readonly answers: AnswerCounts },
): Promise<Service> {
  const metrics = new Metrics(options.answers);
  const { cluster, whenController, scratchFolder, nowMs, drain } = await startEngineCluster({
    ...options,
    meter: metrics.machine,
  });
  const { machines, client } = cluster;
  const { config, logger } = options;
  metrics.machine.watch(machines);
  const countsCutOff = config.isOfLocalCluster;
  const machineHistory = new MachineHistory({ cluster, nowMs, countsCutOff });
  const stopCounting = countsCutOff ? onCutOffCall(machineHistory.countCutOff) : undefined;
  const router = new RequestRouter({
    server,
    machines,
    hasToken: config.token !== undefined,
    onForwarded: () => metrics.countForwarded(),
    onRequest: machineHistory.watch,
    onTunnel: (tunnel) => options.answers.leaveOut(tunnel),
  });
  countEvents(cluster, metrics, logger);
  const settings = {
    ...appSettingsOf(options, scratchFolder),
    server,
    nowMs,
    metrics,
    machineHistory,
  };
  const endpoints = endpointsPortOf(options);
  options.answers.watchEndpoints(endpoints.server);
  const following = followController(machines, endpoints, portOf(server));
  let ports: MachinePorts | undefined;
  let controllerApp: Promise<FastifyInstance> | undefined;
  const historyThread = new HistoryThread();
  const whenControlling = whenController.then(async (control) => {
    ports = new MachinePorts(machines, endpoints);
    controllerApp = buildApp({
      ...settings,
      cluster: control.cluster,
      endpoints: ports,
      historyThread,
    });
    const built = await controllerApp;
    await built.ready();
    await control.openLog();
    router.useControllerApp(listenerOf(built));
    logger.info({ machine: machines.self }, 'this machine is the controller');
  });
  const { app, isForMachine } = await buildMachineApp({ ...settings, cluster, endpoints });
  await app.ready();
  router.useMachineApp({
    route: listenerOf(app),
    isForMachine: (request) =>
      isForEndpoint(request) ? app.endpoints.isForMachine(request) : isForMachine(request),
  });
  endpoints.serve(router.routeAsMarked);
  const stopFollowing = await following;
  // Any machine may be the next controller, and starting this thread is most of that one's work.
  if (settings.history !== undefined) historyThread.prepare();
  // A later failure is unhandled, and ends the process: another machine then becomes the controller.
  if (machines.controller() === machines.self) await whenControlling;

  const finish = async (): Promise<void> => {
    const deadlineMs = performance.now() + FINISH_MS_MAX;
    const timeUp = delay(FINISH_MS_MAX);
    await Promise.race([Promise.all([drain(), delay(NOTICE_MS)]), timeUp]);
    // The HTTP server's own `close` would reset connections on which a client is about to send.
    const unconnected = new Promise(
      (resolve) => void TcpServer.prototype.close.call(server, resolve),
    );
    const endpointsUnconnected = new Promise<void>((resolve) => endpoints.stopListening(resolve));
    await Promise.race([Promise.all([unconnected, endpointsUnconnected]), delay(LINGER_MS)]);
    await router.ofClients.whenOver(deadlineMs);
    // Runs that the controller's requests wait for keep coming until it closes.
    await until(() => client.unansweredInvocations <= router.atController.changes, deadlineMs);
    await Promise.race([router.closeController(deadlineMs), timeUp]);
    await router.ofClients.whenOver(deadlineMs);
    // A client that kept a connection unused until now would reach an app that is closing.
    server.closeIdleConnections();
    endpoints.server.closeIdleConnections();
  };
  return {
    cluster,
    route: router.route,
    upgrade: router.upgrade,
    finish,
    close: async () => {
      stopFollowing();
      stopCounting?.();
      machineHistory.close();
      ports?.close();
      endpoints.close();
      // The machine's app hands its last records to the controller's.
      await app.close();
      if (controllerApp !== undefined) {
        await whenControlling;
        await (await whenController).closeLog();
        await (await controllerApp).close();
      }
      router.close();
    },
  };
}
