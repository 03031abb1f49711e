/**
 * Two durable steps of one Restate handler, which costs less than two services that call one another.
 * Clients call Restate's own ingress, at `INGRESS_PORT`.
 */
import { createServer, type Http2ServerRequest, type Http2ServerResponse } from 'node:http2';
import { createRequire } from 'node:module';
import { setTimeout } from 'node:timers/promises';
import { freePort } from '../../../packages/node/src/free-port.ts';
import { listen } from './serve.ts';
import { supervise } from './supervise.ts';

/** The part of Restate's SDK used here. It is installed with the server, so its types are not at hand. */
interface Sdk {
  readonly service: (definition: { name: string; handlers: object }) => object;
  readonly createEndpointHandler: (options: {
    services: object[];
  }) => (request: Http2ServerRequest, response: Http2ServerResponse) => void;
}
interface Steps {
  readonly run: (name: string, step: () => number) => Promise<number>;
}

process.env['RESTATE_LOGGING'] = 'ERROR';
const sdk: Sdk = createRequire(import.meta.url)('@restatedev/restate-sdk');
const composition = sdk.service({
  name: 'composition',
  handlers: {
    run: async (steps: Steps, { x }: { x: number }) => {
      const next = await steps.run('increment', () => x + 1);
      return steps.run('square', () => next * next);
    },
  },
});
const servicePort = await freePort();
createServer(sdk.createEndpointHandler({ services: [composition] })).listen(
  servicePort,
  '127.0.0.1',
);

const admin = `127.0.0.1:${await freePort()}`;
const ingress = `127.0.0.1:${process.env['INGRESS_PORT']}`;
supervise('restate-server', [], {
  RESTATE_BASE_DIR: process.env['DATA_DIR'],
  RESTATE_LOG_FILTER: 'error',
  // One client needs one partition; the default of 24 takes CPU time even when idle.
  RESTATE_DEFAULT_NUM_PARTITIONS: '1',
  RESTATE_LISTEN_MODE: 'tcp',
  RESTATE_BIND_IP: '127.0.0.1',
  RESTATE_BIND_PORT: String(await freePort()),
  RESTATE_ADVERTISED_HOST: '127.0.0.1',
  RESTATE_ADMIN__BIND_ADDRESS: admin,
  RESTATE_INGRESS__BIND_ADDRESS: ingress,
  RESTATE_DISABLE_TELEMETRY: 'true',
  DO_NOT_TRACK: 'true',
  // Its client for Lambda must not look for a cloud's metadata service.
  AWS_EC2_METADATA_DISABLED: 'true',
});

/** Repeats the request while Restate is starting. The bench limits how long that may take. */
async function post(url: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const request = { method: 'POST', headers, body: JSON.stringify(body) };
  while ((await fetch(url, request).catch(() => undefined))?.ok !== true) await setTimeout(100);
}

await post(`http://${admin}/deployments`, { uri: `http://127.0.0.1:${servicePort}` });
await post(`http://${ingress}/composition/run`, { x: 0 });
await listen();
