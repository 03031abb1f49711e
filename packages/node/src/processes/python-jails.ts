/**
 * Starts the jails of Python functions for this machine's workers. Such a jail stands beside the worker's, not
 * inside it: Python has no isolate around it, and must see neither the worker nor any socket's path.
 *
 * A worker connects, and says in one line what the function needs. It gets the path of the fork server's
 * socket, and the jail ends with that connection.
 */
import { spawn } from 'node:child_process';
import { mkdtemp, rename, rm } from 'node:fs/promises';
import type { Server, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { listenAt, type SocketDirectory } from '../links/socket-directory.ts';
import type { Log } from '../log.ts';
import { withoutOwnFiles } from './child-descriptors.ts';
import type { PythonAccess } from './python-setup.ts';

export const PYTHON_SOCKET = 'python';

/** SPIKE: unchecked. The product needs a schema for it, beside those of the link's frames. */
interface Wanted {
  readonly packages?: Readonly<Record<string, string>>;
  readonly needs?: readonly string[];
  readonly memoryMb: number;
}

/** Numeric libraries would otherwise start a thread for each core, in every instance. */
const ENVIRONMENT = { TZ: 'UTC', LANG: 'C.UTF-8', OMP_NUM_THREADS: '1', OPENBLAS_NUM_THREADS: '1' };
const START =
  'import sys; sys.path.append(sys.argv.pop(1)); import stormglass.fork_server as f; f.main()';

async function launch(access: PythonAccess, path: string, lease: Socket, line: string, log: Log) {
  const { packages = {}, needs = [], memoryMb }: Wanted = JSON.parse(line);
  const opened = await access.open();
  if (!opened.ok) throw new Error(opened.failure.detail);
  const setup = opened.value;
  const { executable, runtimePath, jail } = setup;
  const provided = await setup.foldersOf(packages);
  if (!provided.ok) throw new Error(provided.failure.detail);
  const folders = provided.value;
  const home = jail === undefined ? await mkdtemp(join(tmpdir(), 'python-')) : '/tmp/home';
  const environment = { ...ENVIRONMENT, HOME: home };
  const python = [executable, '-I', '-B', '-c', START, runtimePath, ...folders];
  const readPaths = [...setup.readPaths, runtimePath, ...folders];
  const devices = needs.flatMap(
    (label) => (Object.hasOwn(setup.devices, label) && setup.devices[label]) || [],
  );
  const [command = '', ...rest] =
    jail?.wrap(python, {
      environment,
      readPaths,
      devices,
      tmpMb: Math.max(512, memoryMb),
      isInit: true,
    }) ?? python;
  // Closing a server removes its path, so the socket gets another.
  const listener = await listenAt(`${path}~`, () => undefined);
  await rename(`${path}~`, path);
  const child = withoutOwnFiles(4, (stdio) =>
    spawn(command, rest, {
      ...{ env: environment, cwd: '/', detached: true },
      stdio: ['ignore', 'ignore', 'pipe', Reflect.get(listener, '_handle'), ...stdio.slice(4)],
    }),
  );
  listener.close();
  let last = '';
  if (child.stderr)
    createInterface({ input: child.stderr }).on('line', (text) => log.warn({}, (last = text)));
  // Without a jail the fork server has to end its instances first.
  const stop = () => setTimeout(() => child.kill('SIGKILL'), jail ? 0 : 1_000);
  child.on('error', ({ message }) => (last = message));
  child.on('close', () => {
    lease.end(`${last}\n`);
    for (const made of jail ? [path] : [path, home])
      void rm(made, { force: true, recursive: true });
  });
  if (lease.destroyed) stop();
  else lease.once('close', stop).write(`${path}\n`);
}

export function servePythonJails(
  directory: SocketDirectory,
  access: PythonAccess,
  log: Log,
): Promise<Server> {
  let count = 0;
  return listenAt(directory.socketPath(PYTHON_SOCKET), (lease) => {
    lease.on('error', () => undefined);
    createInterface({ input: lease }).once('line', (line) => {
      const path = directory.socketPath(`python-${(count += 1)}`);
      launch(access, path, lease, line, log).catch((error: unknown) =>
        lease.end(`\n${String(error)}\n`),
      );
    });
  });
}
