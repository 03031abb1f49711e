/** A Restate server, with services in this process. Clients call its ingress, at `INGRESS_PORT`. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Http2ServerRequest, type Http2ServerResponse } from 'node:http2';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { freePort } from '../../../packages/node/src/free-port.ts';
import { supervise } from './supervise.ts';

type Define = (definition: { name: string; handlers: object }) => object;

/** The part of Restate's SDK used here. It is installed with the server, so its types are not at hand. */
interface Sdk {
  readonly service: Define;
  readonly workflow: Define;
  readonly RestatePromise: { readonly all: <T>(steps: readonly Promise<T>[]) => Promise<T[]> };
  readonly createEndpointHandler: (options: {
    services: object[];
  }) => (request: Http2ServerRequest, response: Http2ServerResponse) => void;
}

export interface Steps {
  readonly run: <T>(name: string, step: () => T) => Promise<T>;
  readonly sleep: (ms: number) => Promise<void>;
}

process.env['RESTATE_LOGGING'] = 'ERROR';
export const sdk: Sdk = createRequire(import.meta.url)('@restatedev/restate-sdk');

/** Restate stores its addresses and those of its services, so a restart must take the same ports. */
async function keptPorts(): Promise<Record<'service' | 'admin' | 'node', number>> {
  const file = join(process.env['DATA_DIR'] ?? tmpdir(), 'ports.json');
  if (!existsSync(file)) {
    const ports = { service: await freePort(), admin: await freePort(), node: await freePort() };
    writeFileSync(file, JSON.stringify(ports));
  }
  return JSON.parse(readFileSync(file, 'utf8'));
}

/** Repeats the request while Restate is starting. The bench limits how long that may take. */
async function post(url: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const request = { method: 'POST', headers, body: JSON.stringify(body) };
  while ((await fetch(url, request).catch(() => undefined))?.ok !== true) await setTimeout(100);
}

/** Resolves when the ingress has answered a call, which it does only once its partition has a leader. */
export async function startRestate(service: object): Promise<void> {
  const ports = await keptPorts();
  const probe = sdk.service({ name: 'probe', handlers: { run: async () => 'ready' } });
  createServer(sdk.createEndpointHandler({ services: [service, probe] })).listen(
    ports.service,
    '127.0.0.1',
  );
  const admin = `127.0.0.1:${ports.admin}`;
  const ingress = `127.0.0.1:${process.env['INGRESS_PORT']}`;
  supervise('restate-server', [], {
    RESTATE_BASE_DIR: process.env['DATA_DIR'],
    RESTATE_LOG_FILTER: 'error',
    // The default of 24 partitions takes CPU time even when idle.
    RESTATE_DEFAULT_NUM_PARTITIONS: '1',
    RESTATE_LISTEN_MODE: 'tcp',
    RESTATE_BIND_IP: '127.0.0.1',
    RESTATE_BIND_PORT: String(ports.node),
    RESTATE_ADVERTISED_HOST: '127.0.0.1',
    RESTATE_ADMIN__BIND_ADDRESS: admin,
    RESTATE_INGRESS__BIND_ADDRESS: ingress,
    RESTATE_DISABLE_TELEMETRY: 'true',
    DO_NOT_TRACK: 'true',
    // Its client for Lambda must not look for a cloud's metadata service.
    AWS_EC2_METADATA_DISABLED: 'true',
  });
  await post(`http://${admin}/deployments`, { uri: `http://127.0.0.1:${ports.service}` });
  await post(`http://${ingress}/probe/run`, {});
}
