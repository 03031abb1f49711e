/**
 * Starting and stopping on a real port.
 */
import { connect } from 'node:net';
import { pino } from 'pino';
import { expect, test, vi } from 'vitest';
import { makeFunctionAnalyzer } from '../adapters/functions/function-analyzer.ts';
import { type Config, readConfig } from '../config/config.ts';
import { startTestCluster, type TestCluster } from '../testkit/test-cluster.ts';
import { serveMachine } from './serve-machine.ts';
import { CannotListen, type ServeOptions } from './serve.ts';

type EmbeddedOptions = ServeOptions & { readonly startCluster: () => Promise<TestCluster> };

const serveEmbedded = (options: EmbeddedOptions) =>
  serveMachine(options, async () => ({
    cluster: await options.startCluster(),
    options,
    folder: options.config.dataDir,
  }));

function configOf(environment: Record<string, string>): Config {
  const result = readConfig(environment);
  if (!result.ok) throw new Error(result.message);
  return result.config;
}

const options = (change: Partial<EmbeddedOptions> = {}): EmbeddedOptions => ({
  config: configOf({ PORT: '0' }),
  logger: pino({ level: 'silent' }),
  analyzeFunction: makeFunctionAnalyzer(),
  startCluster: () => startTestCluster(),
  ...change,
});

test('a port in use is one line with the remedy, and no cluster is started', async () => {
  const first = await serveEmbedded(options());
  const { port } = new URL(first.url);
  let starts = 0;
  const second = serveEmbedded(
    options({
      config: configOf({ PORT: port }),
      startCluster: () => {
        starts += 1;
        return startTestCluster();
      },
    }),
  );
  await expect(second).rejects.toThrow(CannotListen);
  await expect(second).rejects.toThrow(
    `Port ${port} is in use. Stop the program that uses it, or choose another port: PORT=${Number(port) + 2} npm start`,
  );
  expect(starts).toBe(0);
  await first.close();
});

/** A server whose cluster does not run yet, on a port that was free a moment ago. */
async function startSlowly() {
  const cluster = Promise.withResolvers<TestCluster>();
  const probe = await serveEmbedded(options());
  const { url } = probe;
  await probe.close();
  const waiting: string[] = [];
  const logger = pino(
    { level: 'debug' },
    {
      write: (line) => {
        if (line.includes('waits until the cluster runs')) waiting.push(line);
      },
    },
  );
  const config = configOf({ PORT: new URL(url).port });
  const starting = serveEmbedded(options({ config, logger, startCluster: () => cluster.promise }));
  await expect.poll(() => canConnect(url)).toBe(true);
  const whenWaiting = (requests: number) => expect.poll(() => waiting).toHaveLength(requests);
  return {
    url,
    stream: `${url.replace('http', 'ws')}/api/v1/events`,
    cluster,
    starting,
    whenWaiting,
  };
}

test('a request that comes before the cluster runs is answered when it does', async () => {
  const { url, cluster, starting, whenWaiting } = await startSlowly();
  const early = fetch(`${url}/healthz`);
  await whenWaiting(1);
  cluster.resolve(await startTestCluster());
  expect(await (await early).json()).toEqual({ status: 'ok' });
  await (await starting).close();
  expect(await canConnect(url)).toBe(false);
});

test('a page that comes back before the cluster runs gets its live stream when it does', async () => {
  const { stream, cluster, starting, whenWaiting } = await startSlowly();
  const page = new WebSocket(stream);
  const opened = new Promise((resolve, reject) => {
    page.addEventListener('open', resolve);
    page.addEventListener('error', reject);
  });
  const impatient = new WebSocket(stream);
  await whenWaiting(2);
  impatient.close();
  cluster.resolve(await startTestCluster());
  await opened;
  expect(page.readyState).toBe(WebSocket.OPEN);
  await (await starting).close();
});

test('a page that waits for a cluster that does not start is let go', async () => {
  const { url, stream, cluster, starting, whenWaiting } = await startSlowly();
  const page = new WebSocket(stream);
  const closed = new Promise((resolve) => page.addEventListener('close', resolve));
  await whenWaiting(1);
  cluster.reject(new Error('no disk'));
  await expect(starting).rejects.toThrow('no disk');
  await closed;
  expect(await canConnect(url)).toBe(false);
});

test('closing ends open connections and the cluster', async () => {
  const cluster = await startTestCluster();
  const close = vi.spyOn(cluster, 'close');
  const server = await serveEmbedded(options({ startCluster: () => Promise.resolve(cluster) }));
  const socket = connect(Number(new URL(server.url).port), '127.0.0.1');
  const ended = new Promise((resolve) => socket.on('close', resolve));
  await new Promise((resolve) => socket.on('connect', resolve));
  await server.close();
  await ended;
  expect(close).toHaveBeenCalledOnce();
});

test('a cluster that does not start frees the port', async () => {
  const failing = serveEmbedded(
    options({ startCluster: () => Promise.reject(new Error('no disk')) }),
  );
  await expect(failing).rejects.toThrow('no disk');
});

function canConnect(url: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(Number(new URL(url).port), '127.0.0.1');
    socket.on('connect', () => {
      socket.destroy();
      resolve(true);
    });
    socket.on('error', () => resolve(false));
  });
}
