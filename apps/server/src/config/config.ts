/**
 * The configuration: read once from the environment, checked, frozen.
 */
import { isIP } from 'node:net';
import { totalmem } from 'node:os';
import { fileURLToPath } from 'node:url';
import { originOf } from '@stormglass/control';
import {
  LABEL_PATTERN,
  type Labels,
  START_LIMITS,
  WORKERS_PER_MACHINE_MAX,
} from '@stormglass/core';
import type { ProxySettings } from '@stormglass/outbound';
import { QUEUE_MS_DEFAULT } from '@stormglass/runtime/limits';
import * as z from 'zod';
import { devicesOf } from './devices.ts';
import {
  bare,
  entriesOf,
  folderOf,
  hostOf,
  networkOf,
  TOKEN_LENGTH_MIN,
  tokenFault,
} from './setting-texts.ts';
import { readTelemetrySettings, type TelemetrySettings } from './telemetry-settings.ts';

/** A list whose entries `read` puts into their usual form, or refuses. */
const listOf = (read: (entry: string) => string | undefined, expected: string) =>
  z
    .string()
    .default('')
    .transform((text, context) =>
      entriesOf(text).flatMap((entry) => {
        const value = read(entry);
        if (value === undefined) context.addIssue(`expected ${expected}, not ${entry}`);
        return value ?? [];
      }),
    );

const WORKERS_LIMIT = 64;
/** How many workers the pool may add for long computations, unless `WORKERS_MAX` is set. */
const EXTRA_WORKERS = 8;
const EXECUTORS_MAX = 64;
const HISTORY_MB_MAX = 1024 * 1024;
export const STORAGE_NODES_DEFAULT = 2;
const HOT_KEY_WRITES_DEFAULT = 500;
const STORAGE_NODES_MAX = 64;
const STORAGE_MEMORY_MB_MIN = 16;
const STORAGE_MEMORY_MB_MAX = 1024 * 1024;
const ATTEMPT_TIMEOUT_MS_MIN = 100;
const ATTEMPT_TIMEOUT_MS_MAX = 600_000;
const QUEUE_MS_MAX = 86_400_000;
const SECRETS_KEY_LENGTH_MIN = 32;
const PYTHON_MEMORY_MB_MIN = 16;
const LEASE_MS_MIN = 1_000;
const LEASE_MS_MAX = 600_000;

const hostName = z
  .string()
  .transform((text) => text.toLowerCase().replace(/^\[(.*)\]$/u, '$1'))
  .refine(
    (text) => isIP(text) !== 0 || /^[\w.-]+$/u.test(text),
    'expected an address or a name, without scheme and port',
  );
const publicUrl = z
  .string()
  .refine(
    (text) => /^https?:\/\/[^\s?#@]+$/iu.test(text) && URL.canParse(text),
    'expected an address such as https://hooks.example',
  )
  .transform((text) => new URL(text).href.replace(/\/+$/u, ''))
  .optional();

const portNumber = z.coerce.number().int().min(0).max(65_535);

const environment = z.object({
  /**
   * Address to listen on. Any but loopback needs `STORMGLASS_TOKEN`. Default 127.0.0.1; for a class 0.0.0.0.
   */
  HOST: hostName.optional(),
  /** Default 4600; 0 takes any free port. */
  PORT: portNumber.default(4_600),
  /** The port of HTTP endpoints, opened with the first of them. Default `PORT` + 1; 0 with `PORT=0`. */
  ENDPOINTS_PORT: portNumber.optional(),
  /** The address at which callers have that port behind a proxy, such as `https://hooks.example`. */
  ENDPOINTS_URL: publicUrl,
  /** The studio's address in the links of failure triggers. Default `http://localhost:PORT`. */
  STUDIO_URL: publicUrl,
  /** The proxies before that port whose `X-Forwarded-For` is believed, such as `10.0.0.0/8,127.0.0.1`. */
  TRUSTED_PROXIES: listOf(networkOf, 'addresses or networks such as 10.0.0.0/8'),
  /** Where everything durable lives. Default `.data` in the project folder. */
  DATA_DIR: z
    .string()
    .transform(folderOf)
    .default(fileURLToPath(new URL('../../../../.data', import.meta.url))),
  /** How many workers there are usually. Default 2. */
  WORKERS: z.coerce.number().int().min(1).max(WORKERS_LIMIT).default(2),
  /**
   * The most workers while calls compute for long. Default `WORKERS` + 8; setting it to `WORKERS` turns
   * scaling off.
   */
  WORKERS_MAX: z.coerce.number().int().min(1).max(WORKERS_LIMIT).optional(),
  /** The labels of this machine, for functions that need them, such as `gpu,zone-a`. Default none. */
  LABELS: listOf(
    (entry) => (LABEL_PATTERN.test(entry) ? entry : undefined),
    'names such as gpu,zone-a, of up to 63 letters, digits and . _ - / : =',
  ),
  /** Executors of each worker. Default 2. */
  EXECUTORS: z.coerce.number().int().min(1).max(EXECUTORS_MAX).default(2),
  /** Megabytes of disk for past runs; the oldest are forgotten. 0 records none. Default 1,024. */
  HISTORY_MB: z.coerce.number().int().min(0).max(HISTORY_MB_MAX).default(1_024),
  /** Days after which an ended run is forgotten, unless it is pinned or in To do. Default: never. */
  HISTORY_DAYS: z.coerce.number().positive().max(36_500).optional(),
  /** Storage nodes. Default 2; with an engine, as many as the cluster has, or 32 in a new one. */
  STORAGE_NODES: z.coerce.number().int().min(1).max(STORAGE_NODES_MAX).optional(),
  /**
   * Megabytes of values that all storage nodes together keep in memory. Other values are read from disk on
   * demand. Default 512.
   */
  STORAGE_MEMORY_MB: z.coerce
    .number()
    .int()
    .min(STORAGE_MEMORY_MB_MIN)
    .max(STORAGE_MEMORY_MB_MAX)
    .default(512),
  /**
   * The writes a second above which a key gets replicas; with 0, only on request. Default 500 with `ENGINE`,
   * otherwise 0.
   */
  HOT_KEY_WRITES: z.coerce.number().int().min(0).optional(),
  /**
   * Milliseconds after which an attempt is run again when nothing runs for it and nothing arrives.
   * A function that runs is left alone. Default 2,000.
   */
  ATTEMPT_TIMEOUT_MS: z.coerce
    .number()
    .int()
    .min(ATTEMPT_TIMEOUT_MS_MIN)
    .max(ATTEMPT_TIMEOUT_MS_MAX)
    .default(2_000),
  /**
   * Milliseconds that a call may expect to wait for a worker while an overload lasts. Further calls get 503.
   * Default 1,000.
   */
  QUEUE_MS: z.coerce.number().int().min(1).max(QUEUE_MS_MAX).default(QUEUE_MS_DEFAULT),
  /**
   * The runs that one cause may lead to, through `cloud.start` or key triggers, of a function, DAG or trigger
   * that has led to them. Further ones fail. Default 100,000.
   */
  REPEATS_MAX: z.coerce.number().int().min(1).default(START_LIMITS.repeatsMax),
  /**
   * How much the structured log on standard error says. Default `warn` on a terminal, else `info`.
   */
  LOG_LEVEL: z.enum(['fatal', 'error', 'warn', 'info', 'debug', 'trace', 'silent']).optional(),
  /** `failures` writes the failures of functions to that log, and `all` their lines too. Default `off`. */
  FUNCTION_LOG: z.enum(['off', 'failures', 'all']).default('off'),
  /** `yes` puts every space on hold at the start, so that restored data sends nothing. Default `no`. */
  HOLD: z.enum(['yes', 'no']).default('no'),
  /** `yes` starts even if a data file is missing or damaged, and gives up its contents. Default `no`. */
  ACCEPT_DATA_LOSS: z.enum(['yes', 'no']).default('no'),
  /** `yes` checks the whole structure of the data files at the start, not only its top. Default `no`. */
  CHECK_DATA: z.enum(['yes', 'no']).default('no'),
  /** `off` leaves the previews of stored values out of events. Default `on`. */
  PREVIEWS: z.enum(['on', 'off']).default('on'),
  /** `offline` uses the installed packages only, and never asks a registry. Default `online`. */
  PACKAGES: z.enum(['online', 'offline']).default('online'),
  /** A jail is needed by every space but `main` with `guests`, the default, and by all with `required`. */
  JAIL: z.enum(['optional', 'guests', 'required']).default('guests'),
  /** The interpreter of Python functions: a path, or a name on the PATH. Default `python3`. */
  PYTHON: z
    .string()
    .transform((text) => (text.includes('/') ? folderOf(text) : text))
    .default('python3'),
  /** `true` runs Python functions where there is no jail, unless `JAIL` is `required`. Default `false`. */
  PYTHON_UNJAILED: z.enum(['true', 'false']).default('false'),
  /** Megabytes for all Python instances of this machine. Default half its memory. */
  PYTHON_MEMORY_MB: z.coerce.number().int().min(PYTHON_MEMORY_MB_MIN).optional(),
  /** The device files of labels, such as `{"gpu": ["/dev/nvidia*"]}`. Default none. */
  DEVICES: z.string().default('{}'),
  /** When set, every API request needs `Authorization: Bearer <token>` or the cookie of a sign-in. */
  STORMGLASS_TOKEN: z.string().trim().optional(),
  /**
   * The key that encrypts secrets and API keys, the same on all machines. Default: one that the server makes,
   * and keeps with its data.
   */
  SECRETS_KEY: z.string().optional(),
  /** Further names that the server may be called by, separated by commas. */
  ALLOWED_HOSTS: listOf(hostOf, 'whole names such as studio.example, without wildcards'),
  /**
   * Further origins whose pages may use the API, separated by commas, such as
   * `http://localhost:5173`.
   */
  ALLOWED_ORIGINS: listOf(
    originOf,
    'whole origins such as http://localhost:5173, without wildcards',
  ),
  /**
   * The PostgreSQL that makes machines one cluster: `postgres://user:password@host:port,host:port/database`.
   * Default none: one machine, with its data in `DATA_DIR`.
   */
  ENGINE: z.string().optional(),
  /**
   * `yes` vouches that the engine's provider keeps every commit by its own means. `fsync=off` is then taken,
   * and no synchronous standby is asked for. Default `no`.
   */
  ENGINE_DURABLE: z.enum(['yes', 'no']).default('no'),
  /** Address on which to listen for other machines. Default: the one that reaches the engine. */
  CLUSTER_HOST: hostName.optional(),
  /** Port on which to listen for other machines. Default 4700; 0 takes any free port. */
  CLUSTER_PORT: portNumber.default(4_700),
  /** `host:port` as other machines dial this one. Default `CLUSTER_HOST` and `CLUSTER_PORT`. */
  CLUSTER_ADDRESS: z
    .string()
    .refine(
      (text) => /^(?:[\w.-]+|\[[\da-f:.]+\]):\d+$/iu.test(text) && URL.canParse(`tcp://${text}`),
      'expected host:port, such as 10.0.0.7:4700',
    )
    .optional(),
  /** Milliseconds of silence after which the other machines end this one. Default 4,000. */
  LEASE_MS: z.coerce.number().int().min(LEASE_MS_MIN).max(LEASE_MS_MAX).default(4_000),
  /** Set by `npm run class`: makes a token if there is none, and prints the owner's link. */
  STORMGLASS_CLASS: z.enum(['yes', 'no']).default('no'),
  /** Set by `cluster local`, which has a port for HTTP endpoints in front of its machines. */
  STORMGLASS_LOCAL_CLUSTER: z.enum(['yes', 'no']).default('no'),
  /** Set by the `stormglass` command, so that error messages suggest its flags. */
  STORMGLASS_STARTED_BY: z.enum(['npm', 'command']).default('npm'),
});

export interface EngineConfig {
  /** Has the password, so it goes into no log or message. */
  readonly url: string;
  readonly isDurable: boolean;
  /** `undefined` leaves the number to the cluster. */
  readonly storageNodes: number | undefined;
  readonly host: string | undefined;
  readonly port: number;
  readonly address: string | undefined;
  readonly leaseMs: number;
}

export interface PythonConfig {
  readonly command: string;
  readonly mayRunUnjailed: boolean;
  readonly memoryMb: number;
  /** Files by label. */
  readonly devices: Readonly<Record<string, readonly string[]>>;
}

export interface Config {
  readonly host: string;
  readonly port: number;
  readonly endpointsPort: number;
  readonly endpointsUrl: string | undefined;
  readonly trustedProxies: readonly string[];
  readonly isOfLocalCluster: boolean;
  readonly dataDir: string;
  readonly acceptsDataLoss: boolean;
  readonly checksData: boolean;
  readonly workers: number;
  readonly workersMax: number;
  readonly labels: Labels;
  readonly executors: number;
  readonly historyMb: number;
  readonly historyDays: number | undefined;
  readonly storageNodes: number;
  readonly storageMemoryMb: number;
  readonly hotKeyWrites: number;
  readonly attemptTimeoutMs: number;
  readonly queueMs: number;
  readonly repeatsMax: number;
  readonly startsOnHold: boolean;
  readonly studioUrl: string;
  readonly logLevel: string | undefined;
  readonly functionLog: 'failures' | 'all' | undefined;
  readonly hasPreviews: boolean;
  readonly arePackagesOffline: boolean;
  readonly isJailRequired: boolean;
  readonly doGuestsNeedJail: boolean;
  readonly python: PythonConfig;
  readonly token: string | undefined;
  readonly secretsKey: string | undefined;
  readonly proxies: ProxySettings;
  /** `undefined` allows any host name, because a token is required anyway. */
  readonly allowedHosts: readonly string[] | undefined;
  /** The names that a function may see as the server's host: its own, and those of `ALLOWED_HOSTS`. */
  readonly hostNames: readonly string[];
  readonly allowedOrigins: readonly string[];
  readonly isClass: boolean;
  readonly startedBy: 'npm' | 'command';
  readonly telemetry: TelemetrySettings | undefined;
  /** `undefined` for a single machine. */
  readonly engine: EngineConfig | undefined;
}

export type ConfigResult =
  | { readonly ok: true; readonly config: Config }
  | { readonly ok: false; readonly message: string };

const LOOPBACK = ['localhost', '127.0.0.1', '[::1]'] as const;

export const isLoopback = (host: string): boolean =>
  host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/u.test(host);

/** An empty variable counts as unset, as shells and compose files have it. */
function tidied(variables: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const entries = Object.entries(variables).flatMap(([name, text = '']) => {
    // A token of whitespace must be refused: to take it for none would let everybody in.
    const value = name === 'STORMGLASS_TOKEN' ? text : bare(text);
    return value === '' ? [] : [[name, name === 'DATA_DIR' ? text : value] as const];
  });
  return Object.fromEntries(entries);
}

function engineOf(values: z.infer<typeof environment>): EngineConfig | undefined {
  if (values.ENGINE === undefined) return undefined;
  return {
    url: values.ENGINE,
    isDurable: values.ENGINE_DURABLE === 'yes',
    storageNodes: values.STORAGE_NODES,
    host: values.CLUSTER_HOST,
    port: values.CLUSTER_PORT,
    address: values.CLUSTER_ADDRESS,
    leaseMs: values.LEASE_MS,
  };
}

/** `HTTP_PROXY`, `HTTPS_PROXY` and the entries of `NO_PROXY`, for the requests of functions. */
/** As in other programs, each name counts in lower case too, and that one first. */
function proxiesOf(variables: NodeJS.ProcessEnv): ProxySettings {
  const read = (name: string): string | undefined =>
    [name.toLowerCase(), name].map((one) => bare(variables[one] ?? '')).find((text) => text !== '');
  const exceptions = entriesOf(read('NO_PROXY') ?? '');
  return { http: read('HTTP_PROXY'), https: read('HTTPS_PROXY'), exceptions };
}

const endpointsOf = (values: z.infer<typeof environment>) => ({
  endpointsPort: values.ENDPOINTS_PORT ?? (values.PORT === 0 ? 0 : values.PORT + 1),
  endpointsUrl: values.ENDPOINTS_URL,
  trustedProxies: values.TRUSTED_PROXIES,
  isOfLocalCluster: values.STORMGLASS_LOCAL_CLUSTER === 'yes',
});

/** A container may have less than its host. */
const machineMemoryMb = (): number =>
  Math.min(totalmem(), process.constrainedMemory() || Infinity) / 2 ** 20;

const pythonOf = (values: z.infer<typeof environment>, devices: PythonConfig['devices']) => ({
  command: values.PYTHON,
  mayRunUnjailed: values.PYTHON_UNJAILED === 'true' && values.JAIL !== 'required',
  memoryMb: values.PYTHON_MEMORY_MB ?? Math.floor(machineMemoryMb() / 2),
  devices,
});

function workersFault(workers: number, workersMax: number, limit: number): string | undefined {
  const [name, most] = workers > limit ? ['WORKERS', workers] : ['WORKERS_MAX', workersMax];
  if (most > limit)
    return `${name}=${most} is more than the ${limit} workers that a machine of a cluster can have. Lower it, and add machines.`;
  if (workersMax >= workers) return undefined;
  return (
    `WORKERS_MAX=${workersMax} is less than the usual number of workers, WORKERS=${workers}. ` +
    'Raise WORKERS_MAX or lower WORKERS.'
  );
}

export function readConfig(variables: NodeJS.ProcessEnv): ConfigResult {
  const parsed = environment.safeParse(tidied(variables));
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    const name = String(issue?.path[0] ?? 'The environment');
    const came = ` (it is ${JSON.stringify(variables[name])})`;
    return { ok: false, message: `${name} is invalid: ${issue?.message}${came}.` };
  }
  const values = parsed.data;
  const isClass = values.STORMGLASS_CLASS === 'yes';
  const { HOST: host = isClass ? '0.0.0.0' : '127.0.0.1', STORMGLASS_TOKEN: token } = values;
  const fault = token === undefined ? undefined : tokenFault(token);
  if (fault !== undefined) return { ok: false, message: `STORMGLASS_TOKEN ${fault}.` };
  if (!isLoopback(host) && token === undefined && !isClass) {
    const message =
      `HOST=${host} would let others reach this server. ` +
      `Set STORMGLASS_TOKEN to a secret of at least ${TOKEN_LENGTH_MIN} characters first.`;
    return { ok: false, message };
  }
  if (values.SECRETS_KEY !== undefined && values.SECRETS_KEY.length < SECRETS_KEY_LENGTH_MIN) {
    const message =
      `SECRETS_KEY needs at least ${SECRETS_KEY_LENGTH_MIN} characters. "openssl rand -hex ` +
      '32" generates such a key.';
    return { ok: false, message };
  }
  if (values.PORT !== 0 && values.ENDPOINTS_PORT === values.PORT)
    return { ok: false, message: `ENDPOINTS_PORT and PORT are both ${values.PORT}. Change one.` };
  const engine = engineOf(values);
  const limit = engine === undefined ? WORKERS_LIMIT : WORKERS_PER_MACHINE_MAX;
  const { WORKERS: workers, WORKERS_MAX: workersMax = Math.min(limit, workers + EXTRA_WORKERS) } =
    values;
  const refusal = workersFault(workers, workersMax, limit);
  if (refusal !== undefined) return { ok: false, message: refusal };
  const devices = devicesOf(values.DEVICES, values.LABELS);
  if (typeof devices === 'string') return { ok: false, message: devices };
  const names = [...LOOPBACK, host, ...values.ALLOWED_HOSTS];
  const config: Config = {
    host,
    port: values.PORT,
    ...endpointsOf(values),
    dataDir: values.DATA_DIR,
    checksData: values.CHECK_DATA === 'yes',
    acceptsDataLoss: values.ACCEPT_DATA_LOSS === 'yes',
    workers,
    workersMax,
    labels: [...new Set(values.LABELS)],
    executors: values.EXECUTORS,
    historyMb: values.HISTORY_MB,
    historyDays: values.HISTORY_DAYS,
    storageNodes: values.STORAGE_NODES ?? STORAGE_NODES_DEFAULT,
    storageMemoryMb: values.STORAGE_MEMORY_MB,
    hotKeyWrites: values.HOT_KEY_WRITES ?? (engine === undefined ? 0 : HOT_KEY_WRITES_DEFAULT),
    attemptTimeoutMs: values.ATTEMPT_TIMEOUT_MS,
    queueMs: values.QUEUE_MS,
    repeatsMax: values.REPEATS_MAX,
    studioUrl: values.STUDIO_URL ?? `http://localhost:${values.PORT}`,
    startsOnHold: values.HOLD === 'yes',
    logLevel: values.LOG_LEVEL,
    functionLog: values.FUNCTION_LOG === 'off' ? undefined : values.FUNCTION_LOG,
    hasPreviews: values.PREVIEWS === 'on',
    arePackagesOffline: values.PACKAGES === 'offline',
    isJailRequired: values.JAIL === 'required',
    doGuestsNeedJail: values.JAIL !== 'optional',
    python: pythonOf(values, devices),
    token,
    secretsKey: values.SECRETS_KEY,
    proxies: proxiesOf(variables),
    hostNames: names.map((name) => name.toLowerCase()),
    allowedHosts: isLoopback(host) ? [...new Set(names)] : undefined,
    allowedOrigins: values.ALLOWED_ORIGINS,
    isClass,
    startedBy: values.STORMGLASS_STARTED_BY,
    telemetry: readTelemetrySettings(tidied(variables)),
    engine,
  };
  return { ok: true, config: Object.freeze(config) };
}
