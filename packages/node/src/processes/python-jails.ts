/**
 * Starts the jails of Python functions for this machine's workers. Such a jail stands beside the worker's,
 * not inside it: Python has no isolate around it, and must see neither the worker nor any socket's path.
 *
 * A worker connects, and says in one line what the function needs. It gets the path of the fork server's
 * socket, and the jail ends with that connection, its lease.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rename, rm } from 'node:fs/promises';
import type { Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { type LeaseNotice, type LeaseRequest, leaseRequest, leaseUsage } from '@stormglass/runtime';
import type { BlobTree } from '../blobs/blob-folder.ts';
import { listenAt, type SocketDirectory } from '../links/socket-directory.ts';
import type { Log } from '../log.ts';
import { nodeTimers } from '../system-ports.ts';
import { withoutOwnFiles } from './child-descriptors.ts';
import { type JailAccount, MachineMemory } from './python-memory.ts';
import type { Environment, PythonAccess, PythonSetup } from './python-setup.ts';
import { JAILED_HOME, JAILED_USER, searchPathOf, systemFiles } from './small-linux.ts';

export const PYTHON_SOCKET = 'python';

/** Numeric libraries would otherwise start a thread for each core, in every instance. */
const ENVIRONMENT = { TZ: 'UTC', LANG: 'C.UTF-8', OMP_NUM_THREADS: '1', OPENBLAS_NUM_THREADS: '1' };
const START =
  'import sys; sys.path.append(sys.argv.pop(1)); import stormglass.fork_server as f; f.main()';
/** The descriptors of the system's files come after the standard streams and the listening socket. */
const FIRST_TEXT_FD = 4;
/** As on Lambda. A function with more `memoryMb` gets that much. */
const TMP_MB_MIN = 512;
/** So much of the end of a jail's error output explains its end. */
const ERRORS_LENGTH_MAX = 500;
/** Without a jail, the fork server gets this long to end its instances. */
const UNJAILED_STOP_MS = 1_000;

const ignore = (): void => undefined;

interface Launch {
  readonly setup: PythonSetup;
  readonly request: LeaseRequest;
  readonly environment: Environment;
  /** `undefined` for a function without blobs. */
  readonly tree: BlobTree | undefined;
  readonly home: string;
  /** The path of the fork server's socket. */
  readonly path: string;
}

const variablesOf = ({ environment, home }: Launch) => ({
  ...ENVIRONMENT,
  HOME: home,
  PATH: searchPathOf(environment.executable),
});

/** @param textPaths the files whose texts are written to the descriptors from {@link FIRST_TEXT_FD} on */
function commandOf(launch: Launch, textPaths: readonly string[]): readonly string[] {
  const { setup, request, environment, tree } = launch;
  const { runtimePath, jail } = setup;
  const python = [environment.executable, '-I', '-B', '-c', START, runtimePath, tree?.folder ?? ''];
  const devices = Object.entries(setup.devices).flatMap(([label, files]) =>
    request.needs.includes(label) ? files : [],
  );
  const inside = {
    environment: { ...variablesOf(launch), ...JAILED_USER },
    texts: new Map(textPaths.map((path, at) => [path, FIRST_TEXT_FD + at])),
    // Drivers look their devices up in /sys.
    readPaths: [
      ...setup.readPaths,
      runtimePath,
      ...environment.readPaths,
      ...(tree === undefined ? [] : [tree.root]),
      ...(devices.length > 0 ? ['/sys'] : []),
    ],
    devices,
    tmpMb: Math.max(TMP_MB_MIN, request.memoryMb),
    isInit: true,
  };
  return jail?.wrap(python, inside) ?? python;
}

/** The fork server inherits its listening socket as descriptor 3. */
async function startForkServer(launch: Launch): Promise<ChildProcess> {
  const { path, setup } = launch;
  const texts = setup.jail === undefined ? new Map<string, string>() : systemFiles();
  const [command = '', ...rest] = commandOf(launch, [...texts.keys()]);
  const listener = await listenAt(`${path}~`, ignore);
  try {
    // Closing a server removes its path, so the socket gets another.
    await rename(`${path}~`, path);
    const child = withoutOwnFiles(FIRST_TEXT_FD + texts.size, (stdio) =>
      spawn(command, rest, {
        env: variablesOf(launch),
        cwd: '/',
        detached: true,
        stdio: ['ignore', 'ignore', 'pipe', Reflect.get(listener, '_handle'), ...stdio.slice(4)],
      }),
    );
    for (const [at, text] of [...texts.values()].entries()) {
      // A process that could not be spawned has no pipes.
      const pipe = child.pid === undefined ? undefined : child.stdio[FIRST_TEXT_FD + at];
      if (pipe instanceof Writable) pipe.on('error', ignore).end(text);
    }
    return child;
  } finally {
    listener.close();
  }
}

/** Resolves with the cause when the jail has ended. */
async function runJail(launch: Launch, lease: Socket, { tell }: JailAccount): Promise<string> {
  const child = await startForkServer(launch);
  let errors = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-ERRORS_LENGTH_MAX);
  });
  // The whole group: a jail that bubblewrap is still setting up would outlive it.
  const kill = (): void => {
    const isRunning = child.exitCode === null && child.signalCode === null;
    try {
      if (isRunning && child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    } catch {
      // macOS refuses the signal if the group has just ended.
    }
  };
  const stop = (): void => {
    if (launch.setup.jail === undefined) setTimeout(kill, UNJAILED_STOP_MS).unref();
    else kill();
  };
  if (lease.destroyed) stop();
  else lease.once('close', stop);
  let isDamaged = false;
  void launch.tree?.whenDamaged.then(() => {
    isDamaged = true;
    kill();
  });
  tell({ type: 'started', path: launch.path });
  await once(child, 'close');
  if (isDamaged) return "The server's copy of one of its files is damaged.";
  const how = child.signalCode ?? `code ${child.exitCode}`;
  return errors.trim().split('\n').at(-1) || `It exited with ${how}.`;
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}

export class PythonJails {
  readonly #directory: SocketDirectory;
  readonly #access: PythonAccess;
  readonly #log: Log;
  readonly #memory: MachineMemory;
  #count = 0;

  constructor(directory: SocketDirectory, access: PythonAccess, log: Log) {
    this.#directory = directory;
    this.#access = access;
    this.#log = log;
    this.#memory = new MachineMemory(access.memoryMb, nodeTimers);
  }

  /** The measured memory of all jails. */
  get bytes(): number {
    return this.#memory.bytes;
  }

  /** Python is looked for only at the first lease. */
  listen(): Promise<Server> {
    return listenAt(this.#directory.socketPath(PYTHON_SOCKET), (lease) => this.#accept(lease));
  }

  #accept(lease: Socket): void {
    const tell = (notice: LeaseNotice): void => {
      if (lease.writable) lease.write(`${JSON.stringify(notice)}\n`);
    };
    const end = (detail: string): void => {
      if (!lease.destroyed) this.#log.warn({ detail }, 'a Python jail has ended or did not start');
      tell({ type: 'ended', detail });
      lease.end();
    };
    const lines = createInterface({ input: lease.on('error', ignore) }).on('error', ignore);
    lines.once('line', (first) => {
      const request = leaseRequest.safeParse(parsed(first)).data;
      if (request === undefined) {
        end('The request for it is malformed.');
        return;
      }
      const account = { holder: request.holder, tell };
      lease.once('close', () => this.#memory.delete(account));
      lines.on('line', (line) => {
        const usage = leaseUsage.safeParse(parsed(line)).data;
        if (usage === undefined) lease.destroy();
        else if (!lease.destroyed) this.#memory.set(account, usage.bytes);
      });
      this.#serve(request, lease, account).then(end, (error: unknown) => end(String(error)));
    });
  }

  /** Resolves with the cause when the jail has ended, or cannot start. */
  async #serve(request: LeaseRequest, lease: Socket, account: JailAccount): Promise<string> {
    const opened = await this.#access.open();
    if (!opened.ok) {
      account.tell({ type: 'refused', detail: opened.failure.detail });
      return opened.failure.detail;
    }
    const setup = opened.value;
    const environment = await setup.environmentOf(request);
    if (!environment.ok) return environment.failure.detail;
    const tree = request.blobs && (await this.#access.treeOf(request.blobs));
    if (tree?.ok === false) return tree.failure.detail;
    const release = environment.value.hold?.();
    try {
      if (lease.destroyed) return 'It is no longer needed.';
      return await this.#run(
        { setup, request, environment: environment.value, tree: tree?.value },
        lease,
        account,
      );
    } finally {
      release?.();
      await tree?.value.remove();
    }
  }

  async #run(
    parts: Omit<Launch, 'home' | 'path'>,
    lease: Socket,
    account: JailAccount,
  ): Promise<string> {
    this.#count += 1;
    const path = this.#directory.socketPath(`python-${this.#count}`);
    const ownHome =
      parts.setup.jail === undefined ? await mkdtemp(join(tmpdir(), 'python-')) : undefined;
    try {
      return await runJail({ ...parts, home: ownHome ?? JAILED_HOME, path }, lease, account);
    } finally {
      await rm(path, { force: true });
      if (ownHome !== undefined) await rm(ownHome, { force: true, recursive: true });
    }
  }
}
