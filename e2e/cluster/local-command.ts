/**
 * `cluster local` as the launcher runs it once everything is built, on a free port and a temporary data folder.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { reservePort } from '../../tools/bench/harness/reserve-port.ts';
import { descendantsOf, HANG_MS, isAlive, PATIENT, waitUntil } from '../drivers/server-process.ts';
import { LONG_LEASE } from './test-cluster.ts';

const PROJECT = fileURLToPath(new URL('../..', import.meta.url));
/** One worker a machine starts sooner. */
const SETTINGS = { ...PATIENT, ...LONG_LEASE, ENGINE: undefined, WORKERS: '1', WORKERS_MAX: '4' };

const launcher = `
  import { endTogether } from './tools/launch/child-process.mjs';
  import { runClusterCommand } from './tools/launch/cluster-command.mjs';
  import { readClusterCommandLine } from './tools/launch/package/command-line.mjs';
  endTogether();
  const server = async () => process.env.STORMGLASS_E2E_SERVER ?? 'apps/server/src/main.ts';
  const command = readClusterCommandLine(process.argv.slice(1), process.env);
  process.exit(await runClusterCommand(process.cwd(), command, server));
`;

export class LocalCommand {
  readonly url: string;
  output = '';
  readonly #dataDir: string;
  readonly #args: readonly string[];
  #child: ChildProcess | undefined;

  private constructor(port: number, dataDir: string) {
    this.url = `http://127.0.0.1:${port}`;
    this.#dataDir = dataDir;
    this.#args = ['local', `--port=${port}`, `--data-dir=${dataDir}`];
  }

  static async create(): Promise<LocalCommand> {
    return new LocalCommand(
      await reservePort(),
      await mkdtemp(join(tmpdir(), 'stormglass-local-')),
    );
  }

  async start(options: readonly string[] = [], variables: NodeJS.ProcessEnv = {}): Promise<void> {
    const args = ['--input-type=module', '-e', launcher, ...this.#args, ...options];
    const env = { ...process.env, ...SETTINGS, ...variables };
    const child = spawn(process.execPath, args, { cwd: PROJECT, env, stdio: 'pipe' });
    this.#child = child;
    this.output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => (this.output += chunk.toString()));
    await waitUntil('the cluster is ready', HANG_MS, () => {
      if (child.exitCode !== null) throw new Error(`The command has ended:\n${this.output}`);
      return this.output.includes('Ctrl-C stops everything');
    });
  }

  /** The process of a machine, as the banner names it. */
  pidOf(machine: string): number {
    const pid = new RegExp(`${machine} \\(process (\\d+)`, 'u').exec(this.output)?.[1];
    if (pid === undefined) throw new Error(`No process of ${machine} in:\n${this.output}`);
    return Number(pid);
  }

  /** Signals the launcher alone. Resolves to its exit code when all that it had started has ended. */
  async end(signal: NodeJS.Signals): Promise<number | null> {
    const child = this.#child;
    if (child?.pid === undefined) return null;
    const pids = descendantsOf(child.pid);
    this.#child = undefined;
    child.kill(signal);
    const hasEnded = (): boolean =>
      (child.exitCode ?? child.signalCode) !== null && !pids.some(isAlive);
    await waitUntil('every process has ended', HANG_MS, hasEnded);
    return child.exitCode;
  }

  async dispose(): Promise<void> {
    await this.end('SIGINT');
    await rm(this.#dataDir, { recursive: true, force: true });
  }
}
