/** Runs the server under test as a child process, on a free port and a temporary data folder. */
import { execFileSync } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ChildServer } from './child-server.ts';
import { V8_FLAGS } from '../../launch/v8-flags.mjs';
import { reservePort } from './reserve-port.ts';

const PROJECT = fileURLToPath(new URL('../../..', import.meta.url));
/** `npm test` names the built server, which users run and which starts faster than its sources. */
const MAIN = join(PROJECT, process.env['STORMGLASS_E2E_SERVER'] ?? 'apps/server/src/main.ts');
/** Only a hang reaches this. A machine's own limits allow a stop of over 40 s. */
export const HANG_MS = 90_000;

/**
 * Other tests share the cores. With the defaults, a server that is short of CPU time for a second or two
 * refuses calls as `overloaded`, and runs the attempts of a silent worker again.
 */
export const PATIENT = { QUEUE_MS: '60000', ATTEMPT_TIMEOUT_MS: '10000' };

/** For tests of the data folder. A second worker would add to each start's work. */
export const ONE_WORKER = { WORKERS: '1', WORKERS_MAX: '1' };

/** For tests in which the server has to notice a stopped worker or a lost message as it does for users. */
export const USUAL_PROBES = { ATTEMPT_TIMEOUT_MS: '' };

interface ServerOptions {
  /** Further environment variables, such as WORKERS. */
  readonly env?: Readonly<Record<string, string>> | undefined;
  /** How many files and connections the server may have open; default what the system allows. */
  readonly openFilesMax?: number | undefined;
  /** A `.tar.gz` of the data folder to start with; default an empty one. */
  readonly dataArchive?: string | undefined;
}

/** Options that apply to a single start. */
interface StartOptions {
  readonly env?: ServerOptions['env'];
  /** The entry of another release's server; default this one's. */
  readonly main?: string | undefined;
  /** A command that execs the server, such as `prlimit` with its options. */
  readonly wrapper?: readonly string[];
  /** For a machine that has to outlast a fault first. */
  readonly readyMsMax?: number;
}

export class ServerProcess extends ChildServer {
  readonly #env: Readonly<Record<string, string>>;
  readonly #command: readonly string[];

  private constructor(port: number, dataDir: string, { env = {}, openFilesMax }: ServerOptions) {
    super(port, dataDir);
    this.#env = env;
    const limited = ['sh', '-c', 'ulimit -n "$0" && exec "$@"', String(openFilesMax)];
    this.#command = [...(openFilesMax === undefined ? [] : limited), process.execPath];
  }

  /**
   * By default as Ctrl-C does, since after SIGTERM a single server waits for the calls that a test has left.
   */
  override stop(signal: NodeJS.Signals = 'SIGINT'): Promise<void> {
    return super.stop(signal);
  }

  /** Does not start the server. */
  static async create(options: ServerOptions = {}): Promise<ServerProcess> {
    const dataDir = await mkdtemp(join(tmpdir(), 'stormglass-e2e-'));
    if (options.dataArchive !== undefined)
      execFileSync('tar', ['-xzf', options.dataArchive, '-C', dataDir]);
    return new ServerProcess(await reservePort(), dataDir, options);
  }

  static async start(options: ServerOptions = {}): Promise<ServerProcess> {
    const server = await ServerProcess.create(options);
    await server.start();
    return server;
  }

  /** Starts or restarts the server on the same port and data. Resolves when it is ready. */
  start({
    env,
    main = MAIN,
    wrapper = [],
    readyMsMax = HANG_MS,
  }: StartOptions = {}): Promise<void> {
    const { PATH = '', HOME = '' } = process.env;
    return this.launch({
      command: [...wrapper, ...this.#command, ...V8_FLAGS, main],
      cwd: PROJECT,
      env: { PATH, HOME, LOG_LEVEL: 'warn', ...PATIENT, ...this.#env, ...env },
      readyMsMax,
      endMsMax: HANG_MS,
    });
  }
}
