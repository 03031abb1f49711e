/**
 * A worker's host with real jails. Each function that forks or fills memory also bounds itself.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readlinkSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { type FunctionDefinition, must, succeed } from '@stormglass/core';
import { createWorkerHost } from '@stormglass/functions';
import { makeSocketDirectory, PYTHON_SOCKET, PythonJails, SILENT_LOG } from '@stormglass/node';
import { openPython, type Python } from '@stormglass/node/python';
import type { FunctionCall, Outcome } from '@stormglass/runtime';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { pythonForTests } from '../../../../../tools/test/python.mjs';

const { python: command, withoutPython } = pythonForTests();
const RUNTIME = new URL('../../../../../packages/functions/src/python', import.meta.url);
const IMPORTS = 'import os, subprocess, sys, tempfile, threading, time\n';

const noBlobs = () => Promise.reject(new Error('No function has blobs.'));

let python: Python;
let count = 0;

/** `body` is that of `main(cloud)`. Its `cloud.sleep` lasts until the test lets it go. */
function define(body: string, fields: Partial<FunctionDefinition> = {}): FunctionDefinition {
  count += 1;
  return {
    name: `f${count}`,
    version: 1,
    language: 'python',
    source: `${IMPORTS}def main(cloud):\n${body.replaceAll(/^/gmu, '    ')}\n`,
    javascript: '',
    parameters: [],
    cloudPosition: 0,
    entry: { exportName: 'main' },
    timeoutMs: 60_000,
    memoryMb: 64,
    ...fields,
  };
}

function descendantsOf(pid: number): number[] {
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/gu) ?? [];
    return children.map(Number).flatMap((child) => [child, ...descendantsOf(child)]);
  } catch {
    return [];
  }
}

async function openStage({
  memoryMb = 4_096,
  ...setup
}: Partial<Python> & { memoryMb?: number } = {}) {
  const others = new Set(descendantsOf(process.pid));
  const processes = (): number[] => descendantsOf(process.pid).filter((pid) => !others.has(pid));
  const directory = await makeSocketDirectory();
  const open = () => Promise.resolve(succeed({ ...python, ...setup }));
  const jails = new PythonJails(directory, { memoryMb, open, treeOf: noBlobs }, SILENT_LOG);
  const listener = await jails.listen();
  // Running time stands still until `thaw`, so that no slow machine misses a deadline.
  let thawedMs: number | undefined;
  const openHost = () =>
    createWorkerHost(directory.socketPath(PYTHON_SOCKET), {
      processPauseUs: () => (thawedMs ?? performance.now()) * 1_000,
    });
  const [host, otherHost] = [openHost(), openHost()];
  onTestFinished(async () => {
    host.close();
    otherHost.close();
    listener.close();
    await expect.poll(processes).toEqual([]);
    await directory.remove();
  });
  const start = (definition: FunctionDefinition, call: Partial<FunctionCall> = {}, on = host) => {
    count += 1;
    const id = `call-${count}`;
    const outcome = Promise.withResolvers<Outcome>();
    const asleep = Promise.withResolvers<() => void>();
    on.start(
      { id, definition, arguments: [], ...call },
      {
        request: (_request, reply) => asleep.resolve(() => reply({ status: 'done' })),
        log: () => undefined,
        finished: outcome.resolve,
      },
    );
    const finish = async (): Promise<unknown> => {
      void asleep.promise.then((wake) => wake());
      const end = await outcome.promise;
      if (end.status === 'returned') return JSON.parse(end.value ?? 'null');
      return end.status === 'failed' ? end.failure : end;
    };
    return { id, outcome: outcome.promise, asleep: asleep.promise, finish };
  };
  const thaw = (): void => {
    thawedMs = performance.now();
  };
  const run = (...args: Parameters<typeof start>) => start(...args).finish();
  return { host, otherHost, jails, processes, start, run, thaw };
}

/** The jail of a container whose /proc is partly masked. */
const withLentProc = (): Partial<Python> => ({
  jail: {
    wrap: (...args) =>
      must(python.jail, 'there is a jail')
        .wrap(...args)
        .flatMap((word) => (word === '--proc' ? ['--ro-bind', '/proc'] : word)),
  },
});

/** The first call sleeps and returns 1. Later calls do `body`. */
const afterFirst = (body: string): string =>
  `mark = os.environ["HOME"] + "/mark"
if not os.path.exists(mark):
    os.mkdir(mark)
    cloud.sleep(1)
    return 1
${body}`;

/** Starts a detached grandchild from a thread that lives on. It holds so many megabytes. */
const detach = (mb: number): string => `def detach():
    if os.fork() == 0:
        os.setsid()
        if os.fork() == 0:
            held = b"x" * (${mb} << 20)
            time.sleep(60)
        os._exit(0)
    os.wait()
    done.set()
    time.sleep(60)
done = threading.Event()
threading.Thread(target=detach, daemon=True).start()
done.wait()`;

const failed = (type: string, detail = '') => ({
  status: 'failed',
  failure: { type, detail: expect.stringContaining(detail) },
});

describe.skipIf(withoutPython[0])('Python jails', () => {
  beforeAll(async () => {
    const dataDir = join(import.meta.dirname, 'unused');
    const opened = await openPython({
      command,
      runtimePath: fileURLToPath(RUNTIME),
      devices: {},
      mayRunUnjailed: false,
      dataDir,
      packagesFolder: dataDir,
      isOffline: true,
    });
    if (!opened.ok) throw new Error(opened.failure.detail);
    python = opened.value;
  });

  test('[JAIL1] a function sees only its own jail, and runs only in main', async () => {
    const { run } = await openStage();
    const looks = define(`try:
    fork_server = bool(open("/proc/%s/mem" % open("/proc/self/stat").read().split()[3], "rb"))
except PermissionError:
    fork_server = False
return {
    "network": os.readlink("/proc/self/ns/net") == "${readlinkSync('/proc/self/ns/net')}",
    "sources": os.path.exists(${JSON.stringify(import.meta.filename)}),
    "path": os.environ["PATH"] == ${JSON.stringify(process.env['PATH'])},
    "writable": [one for one in ("/", "/dev", sys.prefix) if os.access(one, os.W_OK)],
    "forkServer": fork_server,
}`);
    expect(await run(looks)).toEqual({
      network: false,
      sources: false,
      path: false,
      writable: [],
      forkServer: false,
    });
    expect(await run({ ...looks, space: 'other' })).toMatchObject({ type: 'unsupported-language' });
  });

  test('[JAIL7] a function has a user, a shell, a PATH and a host name', async () => {
    const { run } = await openStage();
    const looks = define(`import getpass, grp, pwd, socket
return [
    getpass.getuser(),
    pwd.getpwuid(os.getuid()).pw_dir == os.path.expanduser("~"),
    grp.getgrgid(os.getgid()).gr_name,
    socket.gethostbyname(socket.gethostname()),
    subprocess.check_output("echo hi | tr a-z A-Z; python3 -c 'print(1)'", shell=True, text=True),
]`);
    expect(await run(looks)).toEqual(['function', true, 'function', '127.0.0.1', 'HI\n1\n']);
  });

  test('[JAIL1] a label gives its device to the functions that need it, and to no others', async () => {
    const answers = `import os, tty
far, near = os.openpty()
tty.setraw(near)
print(os.ttyname(near), flush=True)
os.write(far, os.read(far, 4).upper())
input()`;
    const terminal = spawn(python.executable, ['-c', answers]);
    onTestFinished(() => void terminal.kill());
    const [path] = await once(createInterface({ input: terminal.stdout }), 'line');
    const { run } = await openStage({ devices: { serial: [path] } });
    const uses = `if not os.path.exists("${path}"):
    return os.path.exists("/sys/class")
device = os.open("${path}", os.O_RDWR | os.O_NOCTTY)
os.write(device, b"ping")
return [os.read(device, 4).decode(), os.path.exists("/sys/class"), os.access("/sys", os.W_OK)]`;
    expect(await run(define(uses, { needs: ['other'] }))).toBe(false);
    expect(await run(define(uses, { needs: ['serial'] }))).toEqual(['PING', true, false]);
  });

  test('[HOST1] concurrent calls have an instance each, which later calls use again', async () => {
    const { start, run, host } = await openStage();
    const own = define('cloud.sleep(1)\nreturn os.getpid()');
    const calls = [1, 2, 3, 4].map(() => start(own));
    await Promise.all(calls.map(({ asleep }) => asleep));
    const pids = await Promise.all(calls.map(({ finish }) => finish()));
    expect(new Set(pids).size).toBe(4);
    expect(pids).toContain(await run(own));
    expect([host.coldStarts, host.pinnedFunctions()]).toEqual([4, [own.name]]);
  });

  /** Only the first instance of a jail loads. The others wait at their top level for good. */
  const loadsOnce = (): FunctionDefinition => {
    const { source, ...fields } = define('cloud.sleep(1)\nreturn os.getpid()');
    const top =
      'try:\n    os.mkdir(os.path.expanduser("~/first"))\nexcept OSError:\n    time.sleep(600)\n';
    return { ...fields, source: source + top };
  };

  test('[JAIL10] a call takes the instance that comes free while another one loads', async () => {
    const { start, host } = await openStage();
    const definition = loadsOnce();
    const first = start(definition);
    await first.asleep;
    const second = start(definition);
    await expect.poll(() => host.coldStarts).toBe(2);
    expect(await first.finish()).toBe(await second.finish());
  });

  test.each([
    ['loads', 'print("loaded")', 2, ['loaded']],
    ['sends a request', 'import urllib.request; urllib.request.urlopen("http://a.test")', 3, []],
  ])(
    '[JAIL10] a function whose module %s is warm before its call',
    async (_what, top, starts, lines) => {
      const { host } = await openStage();
      const { source, ...fields } = define('return 1');
      const definition = { ...fields, source: source + top };
      const reports: boolean[] = [];
      host.onWarmth((_version, isWarm) => reports.push(isWarm));
      const warm = () => new Promise((done) => host.warm({ definition, keeps: 2 }, done));
      expect([await warm(), await warm()]).toEqual([{ hasLoaded: true }, { hasLoaded: false }]);
      const logged: string[] = [];
      // The request of the module is the call's own.
      await new Promise((end) =>
        host.start(
          { id: 'first', definition, arguments: [] },
          { log: (_level, text) => logged.push(text), request: end, finished: end },
        ),
      );
      expect([host.coldStarts, logged, reports]).toEqual([starts, lines, [true]]);
      host.cancel('first');
      host.evict(`${definition.name}@1`);
      await expect.poll(() => reports).toEqual([true, false]);
    },
  );

  test('[JAIL10] a module that fails is the failure of its warm-up, and of each call', async () => {
    const { host, run } = await openStage();
    const { source, ...fields } = define('return 1');
    const definition = { ...fields, source: `${source}1 / 0` };
    const failure = { error: { name: 'ZeroDivisionError' } };
    expect(await new Promise((done) => host.warm({ definition }, done))).toMatchObject({ failure });
    expect(await Promise.all([run(definition), run(definition)])).toMatchObject([failure, failure]);
  });

  describe.each([
    ['its own /proc', () => ({})],
    ["a container's /proc", withLentProc],
  ])('[JAIL2] with %s', (_name, setup) => {
    test.each([
      ['memory', 'held = b"x" * (100 << 20)', failed('memory-limit')],
      ["a detached process's memory", detach(100), failed('memory-limit')],
      [
        'forks',
        'for _ in range(7):\n    if os.fork() == 0:\n        os.setsid()',
        failed('function-failed', 'more than 64 processes'),
      ],
      ['an exit', `${detach(0)}\nos._exit(3)`, failed('function-failed', 'exit code 3')],
    ])('one instance ends for %s, with its descendants', async (cause, body, outcome) => {
      const { start, processes } = await openStage(setup());
      // Otherwise the forks could reach the limit on memory first.
      const memoryMb = cause === 'forks' ? 1_024 : 64;
      const definition = define(afterFirst(`${body}\ntime.sleep(60)\nos._exit(0)`), { memoryMb });
      const bystander = start(definition);
      await bystander.asleep;
      const before = processes();
      expect(await start(definition).outcome).toMatchObject(outcome);
      await expect.poll(processes).toEqual(before);
      expect(await bystander.finish()).toBe(1);
    });
  });

  test('[JAIL2] memory that forked children share with their instance counts once', async () => {
    const { run } = await openStage();
    const shares = `held = b"x" * (30 << 20)
for _ in range(3):
    if os.fork() == 0:
        time.sleep(0.2)
        os._exit(0)
return [os.wait()[1] for _ in range(3)]`;
    expect(await run(define(shares))).toEqual([0, 0, 0]);
  });

  test('[JAIL2] a cancellation and a timeout end a loop', async () => {
    const { start, host, processes, thaw } = await openStage();
    const loop = 'end = time.time() + 60\nwhile time.time() < end: pass';
    const definition = define(afterFirst(`${detach(0)}\ncloud.sleep(1)\n${loop}`));
    const bystander = start(definition);
    await bystander.asleep;
    const before = processes();
    const looping = start(definition);
    (await looping.asleep)();
    host.cancel(looping.id);
    await expect.poll(processes).toEqual(before);
    expect(await bystander.finish()).toBe(1);
    thaw();
    expect(await start(define(loop, { timeoutMs: 50 })).outcome).toMatchObject(failed('timeout'));
    await expect.poll(processes).toEqual(before);
  });

  test('[JAIL3] a jail that confirms no kill ends, and its other calls may run again', async () => {
    const { start, run, host, processes, thaw } = await openStage();
    const definition = define('cloud.sleep(1)\nreturn 1');
    const [first, second] = [start(definition), start(definition)];
    await Promise.all([first.asleep, second.asleep]);
    process.kill(must(processes()[1], 'the fork server follows bubblewrap'), 'SIGSTOP');
    thaw();
    host.cancel(first.id);
    expect(await second.outcome).toMatchObject(failed('unavailable', 'could not be stopped'));
    expect(await run(definition)).toBe(1);
  });

  test('a call that sleeps without a request is reported to wait', async () => {
    const { start } = await openStage();
    let hasWaited = false;
    start(define('time.sleep(60)'), { onWait: () => void (hasWaited = true) });
    await expect.poll(() => hasWaited).toBe(true);
  });

  test('the processes of an idle jail stand still until the next call', async () => {
    const { run, processes } = await openStage();
    const definition = define('return os.getpid()');
    const pid = await run(definition);
    await expect.poll(() => readFileSync(`/proc/${processes()[2]}/stat`, 'utf8')).toContain(') T ');
    expect(await run(definition)).toBe(pid);
  });

  test.each(['/tmp/mine', 'mine'])('[JAIL4] instances do not share the path %s', async (path) => {
    const { start } = await openStage();
    const definition = define(`os.mkdir("${path}")\ncloud.sleep(1)\nreturn 1`);
    const first = start(definition);
    await first.asleep;
    expect([await start(definition).finish(), await first.finish()]).toEqual([1, 1]);
  });

  test('[JAIL4] a full /tmp is an error of its call, and its jail is replaced', async () => {
    const small = must(python.jail, 'there is a jail');
    const { run, processes } = await openStage({
      jail: { wrap: (words, inside) => small.wrap(words, { ...inside, tmpMb: 8 }) },
    });
    const fills =
      'with open(tempfile.mkstemp()[1], "wb") as file:\n    file.write(bytes(16 << 20))';
    expect(await run(define(fills))).toMatchObject({ detail: expect.stringContaining('No space') });
    await expect.poll(processes).toEqual([]);
  });

  test("[JAIL5] beyond the machine's memory, idle jails of any worker go first, then a call", async () => {
    const { run, start, host, otherHost, jails } = await openStage({ memoryMb: 100 });
    const holds = (mb: number) =>
      define(`global held\nheld = b"x" * (${mb} << 20)\ncloud.sleep(1)`, { memoryMb: 256 });
    await run(holds(40));
    await expect.poll(() => jails.bytes).toBeGreaterThan(40 * 2 ** 20);
    const large = start(holds(110), {}, otherHost);
    expect(await large.outcome).toMatchObject(failed('overloaded', 'PYTHON_MEMORY_MB'));
    await expect.poll(() => host.pinnedFunctions()).toEqual([]);
  });

  test.each([
    ['cloud.secret("key")', {}],
    ['os.environ["KEY"]', { env: { KEY: { $secret: 'key' } } }],
  ])('[JAIL6] %s follows a rotation, and another secret retires nothing', async (read, fields) => {
    const { run, host } = await openStage();
    const definition = define(`return globals().setdefault("kept", ${read})[::-1]`, fields);
    const call = (key: string, other: string) =>
      run(definition, { secrets: new Map(Object.entries({ key, other })) });
    expect([await call('old', 'a'), await call('old', 'b'), host.coldStarts]).toEqual([
      'dlo',
      'dlo',
      1,
    ]);
    expect(await call('new', 'b')).toBe('wen');
  });

  test.each([
    ['b"\\x01\\0\\0\\0\\0\\0\\0\\0?"', 'function-failed'],
    ['b"\\xff\\xff\\xff\\x7f\\0\\0\\0\\0"', 'value-too-large'],
    ['bytes([0, 0, 0, 0, 0, 0, 0, 1])', 'value-too-large'],
    ['bytes([0, 0, 32, 1, 0, 0, 0, 0]) + b"[" * (18 << 20)', 'value-too-large'],
  ])('the frame %s fails only its call', async (bytes, type) => {
    const { start } = await openStage();
    const definition = define(
      afterFirst(`import stat
for descriptor in range(3, 16):
    if os.path.exists(f"/proc/self/fd/{descriptor}") and stat.S_ISSOCK(os.fstat(descriptor).st_mode):
        os.write(descriptor, ${bytes})
time.sleep(60)`),
      { memoryMb: 128 },
    );
    const bystander = start(definition);
    await bystander.asleep;
    expect(await start(definition).outcome).toMatchObject(failed(type));
    expect(await bystander.finish()).toBe(1);
  });

  test('a jail that is still being set up ends with its lease', async () => {
    // The child stands for bubblewrap's, which follows its parent's end only once the jail stands.
    const { start, host, processes } = await openStage({
      jail: { wrap: () => ['/bin/sh', '-c', '/bin/sleep 60 & wait'] },
    });
    const call = start(define('return 1'));
    await expect.poll(processes).toHaveLength(2);
    const [, child] = processes();
    host.cancel(call.id);
    const commandLine = () => readFile(`/proc/${child}/cmdline`, 'utf8').catch(() => '');
    await expect.poll(commandLine).toBe('');
  });

  test('without a jail, a function runs, and its processes end with the host', async () => {
    const { run } = await openStage({ jail: undefined });
    expect(await run(define(`${detach(0)}\nreturn 1`))).toBe(1);
  });
});
