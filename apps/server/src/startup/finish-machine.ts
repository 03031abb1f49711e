/**
 * The orderly stop of a machine in a cluster: it hands over its storage nodes and the controller, and then
 * finishes its calls (docs/internals/machines.md#handing-over).
 */
import type { Server } from 'node:http';
import { Server as TcpServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { hasSuccessor } from '@stormglass/control';
import type { FastifyInstance } from 'fastify';
import type { EngineCluster } from '../adapters/cluster/engine-cluster.ts';
import type { EndpointsPort } from '../api/endpoints/endpoints-port.ts';
import type { RequestRouter } from '../api/forwarding/request-router.ts';
import { FINISH_MS_MAX, until } from '../api/forwarding/unanswered.ts';

/** A machine that stops takes new connections for at least this long, for its load balancer to notice. */
const NOTICE_MS = 1_000;
/** How long open connections may still begin a request after that. */
const LINGER_MS = 300;

interface Stopping {
  readonly joined: EngineCluster;
  readonly router: RequestRouter;
  readonly term: FastifyInstance['term'];
  readonly server: Server;
  readonly endpoints: EndpointsPort;
}

async function stopListening({ server, endpoints }: Stopping): Promise<void> {
  // The HTTP server's own `close` would reset connections on which a client is about to send.
  const unconnected = new Promise(
    (resolve) => void TcpServer.prototype.close.call(server, resolve),
  );
  const endpointsUnconnected = new Promise<void>((resolve) => endpoints.stopListening(resolve));
  await Promise.race([Promise.all([unconnected, endpointsUnconnected]), delay(LINGER_MS)]);
}

/** @param isFinished the machine has nothing else to wait for, and so leaves the controller as it goes */
async function handOverController(
  { joined, router, term }: Stopping,
  isFinished: () => boolean,
  deadlineMs: number,
): Promise<void> {
  const mayHandOver = (): boolean => router.isController && hasSuccessor(joined.cluster.machines);
  // By then the machines that were stopped together with this one are known to drain.
  await delay(NOTICE_MS);
  while ((await until(() => mayHandOver() || isFinished(), deadlineMs)) && mayHandOver()) {
    if (!(await router.handOver(term, deadlineMs))) continue;
    joined.releaseController();
    return;
  }
}

export async function finishMachine(stopping: Stopping): Promise<void> {
  const { joined, router, term, server, endpoints } = stopping;
  const { client, machines } = joined.cluster;
  const deadlineMs = performance.now() + FINISH_MS_MAX;
  const timeUp = delay(FINISH_MS_MAX);
  let isFinished = false;
  const handedOver = handOverController(stopping, () => isFinished, deadlineMs);
  await Promise.race([Promise.all([joined.drain(), delay(NOTICE_MS)]), timeUp]);
  await stopListening(stopping);
  await router.ofClients.whenOver(deadlineMs);
  // Runs that the controller's requests wait for keep coming until it closes.
  await until(() => client.unansweredInvocations <= router.atController.changes.size, deadlineMs);
  isFinished = true;
  await Promise.race([handedOver.then(() => router.closeController(deadlineMs)), timeUp]);
  await router.ofClients.whenOver(deadlineMs);
  await until(
    () =>
      router.isController ||
      (client.unansweredInvocations === 0 &&
        (machines.controller() === undefined || !term.owesController())),
    deadlineMs,
  );
  // A client that kept a connection unused until now would reach an app that is closing.
  server.closeIdleConnections();
  endpoints.server.closeIdleConnections();
}
