/**
 * Starts a machine on an engine: it joins the cluster, passes requests on to the controller, and hands over
 * before it stops.
 */
import { flushCompileCache } from 'node:module';
import type { RequestListener, Server } from 'node:http';
import { HistoryThread } from '@stormglass/history';
import type { FastifyInstance } from 'fastify';
import {
  type EngineClusterOptions,
  startEngineCluster,
} from '../adapters/cluster/engine-cluster.ts';
import { countEvents, loadTelemetry } from './compose.ts';
import type { EndpointsPort } from '../api/endpoints/endpoints-port.ts';
import { followController, MachinePorts } from '../api/endpoints/machine-ports.ts';
import { isForEndpoint } from '../api/forwarding/destination.ts';
import { RequestRouter } from '../api/forwarding/request-router.ts';
import type { AnswerCounts } from '../adapters/metrics/answer-counts.ts';
import { Metrics } from '../adapters/metrics/metrics.ts';
import { MachineHistory } from '../api/outages/machine-history.ts';
import { onCutOffCall } from './cut-off-calls.ts';
import { finishMachine } from './finish-machine.ts';
import { loadApp, type StartedCluster } from './serve-machine.ts';
import { type Front, portOf, type ServeOptions } from './serve.ts';

const listenerOf =
  (app: FastifyInstance): RequestListener =>
  (request, response) => {
    if (isForEndpoint(request)) app.endpoints.route(request, response);
    else app.routing(request, response);
  };

export async function joinCluster(
  server: Server,
  options: ServeOptions & Omit<EngineClusterOptions, 'meter'> & { readonly answers: AnswerCounts },
): Promise<StartedCluster> {
  const { config, logger, answers } = options;
  const metrics = new Metrics(answers);
  // Each of these blocks the thread for long, so a member would miss its heartbeats.
  await Promise.all([loadApp(), config.telemetry && loadTelemetry()]);
  flushCompileCache();
  const joined = await startEngineCluster({ ...options, meter: metrics.machine });
  const { cluster } = joined;
  const { machines } = cluster;
  metrics.machine.watch(machines);
  const countsCutOff = config.isOfLocalCluster;
  const machineHistory = new MachineHistory({ cluster, nowMs: cluster.ports.nowMs, countsCutOff });
  machineHistory.measure();
  const stopCounting = countsCutOff ? onCutOffCall(machineHistory.countCutOff) : undefined;
  const router = new RequestRouter({
    server,
    machines,
    onForwarded: () => metrics.countForwarded(),
    onRequest: machineHistory.watch,
    onTunnel: (tunnel) => answers.leaveOut(tunnel),
  });
  countEvents(cluster, metrics, logger);
  const frontOf = (endpoints: EndpointsPort): Front => {
    const following = followController(machines, endpoints, portOf(server));
    const ports = new MachinePorts(machines, endpoints);
    const open: Front['open'] = async (app) => {
      router.useApp({ route: listenerOf(app), destinationOf: app.destinationOf });
      endpoints.serve(router.routeAsMarked);
      // A later failure is unhandled, and ends the process: another machine then becomes the controller.
      const whenControlling = app.whenControlling.then(() => {
        router.beginTerm();
        logger.info({ machine: machines.self }, 'this machine is the controller');
      });
      const stopFollowing = await following;
      await joined.takeNodes();
      if (machines.controller() === machines.self) await whenControlling;
      return {
        route: router.route,
        upgrade: router.upgrade,
        finish: () => {
          app.endpoints.watches.stop();
          return finishMachine({ joined, router, term: app.term, server, endpoints });
        },
        close: async () => {
          stopFollowing();
          stopCounting?.();
          ports.close();
          endpoints.close();
          await app.close();
          router.close();
        },
      };
    };
    const settings = {
      ...{ endpoints: ports, metrics, machineHistory },
      historyThread: new HistoryThread(),
      mirrorsHistory: true,
      telemetry: config.telemetry && { ...config.telemetry, machine: machines.self },
    };
    return { settings, open };
  };
  return { cluster, options, folder: joined.scratchFolder, frontOf };
}
