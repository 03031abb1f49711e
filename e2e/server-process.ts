/** Runs the server under test as a child process, on a free port and a temporary data folder. */
import { execFileSync } from 'node:child_process';
import { mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '../packages/node/src/free-port.ts';
import { ChildServer } from '../tools/bench/harness/child-server.ts';

export { waitUntil } from '../tools/bench/harness/child-server.ts';
export { descendantsOf, isAlive } from '../tools/bench/harness/process-tree.ts';
export { freePort };

const PROJECT = fileURLToPath(new URL('..', import.meta.url));
/** `npm test` names the built server, which users run and which starts faster than its sources. */
const MAIN = join(PROJECT, process.env['STORMGLASS_E2E_SERVER'] ?? 'apps/server/src/main.ts');
const READY_TIMEOUT_MS = 30_000;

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

  /** Does not start the server. */
  static async create(options: ServerOptions = {}): Promise<ServerProcess> {
    const dataDir = await mkdtemp(join(tmpdir(), 'stormglass-e2e-'));
    if (options.dataArchive !== undefined)
      execFileSync('tar', ['-xzf', options.dataArchive, '-C', dataDir]);
    return new ServerProcess(await freePort(), dataDir, options);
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
    readyMsMax = READY_TIMEOUT_MS,
  }: StartOptions = {}): Promise<void> {
    const { PATH = '', HOME = '' } = process.env;
    return this.launch({
      command: [...wrapper, ...this.#command, main],
      cwd: PROJECT,
      env: { PATH, HOME, LOG_LEVEL: 'warn', ...this.#env, ...env },
      readyMsMax,
    });
  }
}
