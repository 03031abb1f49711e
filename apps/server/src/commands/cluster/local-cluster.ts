/**
 * `cluster local`: several machines as processes of this computer, behind one port for the API and one for
 * HTTP endpoints.
 */
import { setMaxListeners } from 'node:events';
import type { Server } from 'node:http';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { MACHINES_MAX } from '@stormglass/core';
import type { LocalPostgres } from '@stormglass/node';
import * as z from 'zod';
import { networkAddresses } from '../../class/network/network-addresses.ts';
import { isWildcard } from '../../config/setting-texts.ts';
import { CommandFailed } from '../command-failed.ts';
import type { Config } from '../../config/config.ts';
import { EndpointsPort } from '../../api/endpoints/endpoints-port.ts';
import { isCall } from '../../api/forwarding/destination.ts';
import { listen, urlOf } from '../../startup/serve.ts';
import { clusterFolderOf, type CommandEngine, withEngine } from './command-engine.ts';
import { LocalMachine } from './local-machine.ts';
import { followWanted } from './local-scaler.ts';
import { makeRoundRobin } from './round-robin.ts';

const POSTGRES_AFTER_MS = 2_000;

export interface LocalClusterOptions {
  readonly config: Config;
  /** The folders of PostgreSQL's programs. */
  readonly programs: readonly string[];
  readonly machines: {
    /** The machines at the start, which is their minimum with `countMax`. */
    readonly count: number;
    /** If given, the number of machines follows what the cluster wants. */
    readonly countMax: number | undefined;
    /** The arguments with which Node runs a machine. */
    readonly arguments: readonly string[];
    readonly env: NodeJS.ProcessEnv;
  };
  readonly stopping: AbortSignal;
}

function environmentOf(
  { config, machines: { env, countMax } }: LocalClusterOptions,
  place: number,
) {
  // The machines share this computer's cores. A call stays on its machine, so it takes two workers to show
  // two caches. Scaling would take the second for more room, which it is not.
  const few = {
    WORKERS: countMax === undefined ? '2' : '1',
    WORKERS_MAX: env['WORKERS_MAX']?.trim() || '4',
  };
  return {
    ...env,
    ...(!env['WORKERS']?.trim() && few),
    DATA_DIR: join(clusterFolderOf(config), `machine-${place}`),
    LOG_LEVEL: config.logLevel ?? 'warn',
    CLUSTER_PORT: '0',
    CLUSTER_ADDRESS: undefined,
    ENDPOINTS_PORT: '0',
    // A machine's own port is gone with its next start, and a link must outlast that.
    ...(config.port !== 0 && { STUDIO_URL: config.studioUrl }),
    STORMGLASS_LOCAL_CLUSTER: 'yes',
  };
}

const logLine = z.object({
  msg: z.string(),
  condition: z.string().optional(),
  reason: z.string().optional(),
  err: z.object({ stack: z.string() }).optional(),
});

/** A line of a machine's structured log, for a person. Other lines stay as they are. */
function readableOf(line: string, { engine }: Config): string | undefined {
  try {
    const { msg, condition, reason, err } = logLine.parse(JSON.parse(line));
    // The banner says it once.
    if (condition === 'engine-not-replicated' && engine === undefined) return undefined;
    return [reason === undefined ? msg : `${msg} (${reason})`, err?.stack]
      .filter(Boolean)
      .join('\n');
  } catch {
    return line;
  }
}

function announce(
  url: string,
  { config, machines: { count, countMax } }: LocalClusterOptions,
  machines: readonly LocalMachine[],
  engine: CommandEngine,
): void {
  const others = isWildcard(config.host)
    ? networkAddresses(config.host, Number(url.split(':').at(-1)))
    : [];
  const lines = [
    '',
    `Stormglass is ready at ${url}`,
    ...others.map((other) => `Others sign in with the token at ${other.url}`),
    '',
    'Requests go in turn to:',
    ...machines.map(({ description }) => `  ${description}`).toSorted(),
    engine.own === undefined
      ? 'The data is in the PostgreSQL of ENGINE.'
      : `The data is in ${clusterFolderOf(config)}, in a PostgreSQL without a standby, so ` +
        'the studio shows a warning.',
    'Stop or kill a machine in the studio, and watch its storage nodes move. A new one takes its place.',
    ...(countMax === undefined
      ? []
      : [
          `${count} to ${countMax} machines run, depending on the load. ${url}/cluster/scaling ` +
            'says why.',
        ]),
    'Ctrl-C stops everything.',
    '',
  ];
  console.log(lines.map((line) => `  ${line}`.trimEnd()).join('\n'));
}

/** Rejects if PostgreSQL does not start again. */
async function keepPostgres(own: LocalPostgres, stopping: AbortSignal): Promise<void> {
  for (await own.ended; !stopping.aborted; await own.ended) {
    console.log(`  PostgreSQL exited. It restarts in ${POSTGRES_AFTER_MS / 1000} s.`);
    await delay(POSTGRES_AFTER_MS);
    if (stopping.aborted) return;
    await own.start();
    console.log('  PostgreSQL is running again.');
  }
}

/** The first machine bootstraps the cluster alone, so that a refusal is printed once. */
async function startAll([first, ...others]: readonly LocalMachine[]): Promise<boolean> {
  if (!(await first?.start())) return false;
  return (await Promise.all(others.map((machine) => machine.start()))).every(Boolean);
}

function serveInTurn(
  server: Server,
  front: EndpointsPort,
  machines: readonly LocalMachine[],
): void {
  const countCutOff = (gone: number, tookMs: number): void =>
    machines.find(({ state }, index) => state === 'ready' && index !== gone)?.countCutOff(tookMs);
  const { route, upgrade } = makeRoundRobin(machines, (request, gone, tookMs) => {
    if (isCall(request)) countCutOff(gone, tookMs);
  });
  server.on('request', route).on('upgrade', upgrade);
  const endpoints = machines.map((machine) => ({
    get state() {
      return machine.state;
    },
    connect: () => machine.connectToEndpoints(),
  }));
  front.serve(
    makeRoundRobin(endpoints, (_request, gone, tookMs) => countCutOff(gone, tookMs)).route,
  );
}

/** Resolves when `stopping` has aborted and everything has ended. */
export async function runLocalCluster(options: LocalClusterOptions): Promise<void> {
  const { config, programs } = options;
  // A conflict of ports shows before anything starts. Its remedy is an option, under npm too.
  const server = await listen({ ...config, startedBy: 'command' });
  const failed = new AbortController();
  const stopping = AbortSignal.any([options.stopping, failed.signal]);
  setMaxListeners(Infinity, stopping);
  const host = isWildcard(config.host) ? '127.0.0.1' : config.host;
  const front = new EndpointsPort({ host: config.host, port: config.endpointsPort });
  let engine: CommandEngine | undefined;
  const { count, countMax } = options.machines;
  const placeAt = (index: number): LocalMachine =>
    new LocalMachine(
      {
        arguments: options.machines.arguments,
        env: () => ({ ...environmentOf(options, index + 1), ENGINE: engine?.url }),
        lifeline: () => engine?.own?.lifeline,
        textOf: (line) => (config.logLevel === undefined ? readableOf(line, config) : line),
        host,
        openFront: () => front.listen(),
        stopping,
      },
      index < count,
    );
  // The studio may raise the maximum.
  const length = countMax === undefined ? count : MACHINES_MAX;
  const places = Array.from({ length }, (_, index) => placeAt(index));
  const machines = places.slice(0, count);
  serveInTurn(server, front, places);
  options.stopping.addEventListener('abort', () => {
    console.log('  Stopping the machines …');
    server.close();
    front.stopListening();
  });
  await withEngine(config, programs, async (started) => {
    engine = started;
    console.log(
      `  Starting ${machines.length === 1 ? '1 machine' : `${machines.length} machines`}`,
    );
    if (await startAll(machines)) announce(urlOf(server, config.host), options, machines, started);
    else failed.abort(new CommandFailed('The cluster did not start. The lines above say why.'));
    if (started.own !== undefined)
      keepPostgres(started.own, stopping).catch((error: unknown) => failed.abort(error));
    if (countMax !== undefined && !stopping.aborted)
      void followWanted({
        places,
        limits: { machinesMin: count, machinesMax: countMax },
        url: urlOf(server, host),
        token: config.token,
        stopping,
        print: (line) => console.log(`  ${line}`),
      });
    await Promise.all(places.map((place) => place.keepRunning()));
  });
  if (!options.stopping.aborted) failed.signal.throwIfAborted();
}
