/**
 * Runs PostgreSQL's programs on one folder. They refuse to run as root, so root runs them as another user.
 * That user may be unable to enter the folders above, such as /root. So on Linux the programs inherit a
 * descriptor of the folder and reach it through /proc, and no folder above has to be opened up.
 */
import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join, resolve } from 'node:path';
import { EngineRefused } from './engine-refused.ts';

interface Account {
  readonly uid: number;
  readonly gid: number;
}

const FOLDER_DESCRIPTOR = 3;
/** Others may pass through the folder. What it holds is private. */
const PASSABLE = 0o711;

function accountNamed(name: string): Account | undefined {
  const id = (flag: string): number => Number(execFileSync('id', [flag, name], { stdio: 'pipe' }));
  try {
    return { uid: id('-u'), gid: id('-g') };
  } catch {
    return undefined;
  }
}

/** `undefined` unless this process is root's. */
function accountFor(data: string): Account | undefined {
  if (process.getuid?.() !== 0) return undefined;
  const owner = statSync(data, { throwIfNoEntry: false });
  if (owner !== undefined && owner.uid !== 0) return { uid: owner.uid, gid: owner.gid };
  const account = accountNamed('postgres') ?? accountNamed('nobody');
  if (account === undefined)
    throw new EngineRefused(
      'PostgreSQL does not run as root, and there is no user postgres or nobody. Run the command as another user.',
    );
  // Root has copied the folder.
  if (owner !== undefined) execFileSync('chown', ['-R', `${account.uid}:${account.gid}`, data]);
  return account;
}

function programsFor(data: string, folders: readonly string[]): string {
  const file = join(data, 'PG_VERSION');
  const needed = existsSync(file) ? readFileSync(file, 'utf8').trim() : undefined;
  const versionIn = (folder: string): string | undefined =>
    /\d+/u.exec(String(execFileSync(join(folder, 'postgres'), ['--version'])))?.[0];
  const found = folders.find((folder) => needed === undefined || versionIn(folder) === needed);
  if (found !== undefined) return found;
  throw new EngineRefused(
    `${data} needs PostgreSQL ${needed ?? '15 or newer'}, which was not found. ` +
      'Install it, or name the folder of its initdb in STORMGLASS_POSTGRES.',
  );
}

export class PostgresFolder {
  readonly path: string;
  readonly #programs: string;
  readonly #account: Account | undefined;

  constructor(path: string, programs: readonly string[]) {
    this.path = resolve(path);
    mkdirSync(this.path, { recursive: true, mode: 0o700 });
    this.#programs = programsFor(join(this.path, 'data'), programs);
    this.#account = accountFor(join(this.path, 'data'));
    if (this.#account !== undefined) chmodSync(this.path, PASSABLE);
  }

  program(name: string): string {
    return join(this.#programs, name);
  }

  /** The path by which the programs reach an entry. */
  seen(name: string): string {
    const isByDescriptor = this.#account !== undefined && process.platform === 'linux';
    return join(isByDescriptor ? `/proc/self/fd/${FOLDER_DESCRIPTOR}` : this.path, name);
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.path, name), text, { mode: 0o600, flush: true });
    this.#handOver(name);
  }

  /** Returns the path by which the programs reach it. */
  makeFolder(name: string): string {
    mkdirSync(join(this.path, name), { mode: 0o700 });
    this.#handOver(name);
    return this.seen(name);
  }

  /** The program has a process group of its own, so that Ctrl-C does not end it before its clients. */
  spawn(
    command: string,
    args: readonly string[],
    logFile: string,
    password?: string,
  ): ChildProcess {
    const folder = openSync(this.path, 'r');
    const log = openSync(logFile, 'a', 0o600);
    try {
      return spawn(command, args, {
        ...this.#account,
        cwd: '/',
        detached: true,
        env: { PATH: '/usr/bin:/bin', LC_ALL: 'C', PGPASSWORD: password },
        stdio: ['pipe', log, log, folder],
      });
    } finally {
      closeSync(folder);
      closeSync(log);
    }
  }

  async run(name: string, args: readonly string[], password?: string): Promise<void> {
    const logFile = join(this.path, `${name}.log`);
    const child = this.spawn(this.program(name), args, logFile, password);
    await once(child, 'exit');
    if (child.exitCode === 0) return;
    const said = readFileSync(logFile, 'utf8').trim().split('\n').slice(-5).join('\n');
    throw new EngineRefused(
      `PostgreSQL's ${name} failed in ${this.path}. Fix the error below, or set DATA_DIR to another folder:\n${said}`,
    );
  }

  #handOver(name: string): void {
    if (this.#account !== undefined)
      chownSync(join(this.path, name), this.#account.uid, this.#account.gid);
  }
}
