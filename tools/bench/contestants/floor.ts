/**
 * The least that a server with isolated functions can do: the route hands square(increment(x)) to another
 * process, which runs both functions in isolates of their own. No scheduler, no cache, no events.
 */
import { fork } from 'node:child_process';
import { createRequire } from 'node:module';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { addComposition, listen } from './serve.ts';

/** The part of isolated-vm used here. Its own types are not a dependency of the tools. */
interface Enter {
  readonly applySync: (self: undefined, args: [string], options: { timeout: number }) => string;
}
interface IsolatedVm {
  readonly Isolate: new (options: { memoryLimit: number }) => {
    readonly createContextSync: () => {
      readonly evalSync: (code: string, options: { reference: true }) => Enter;
    };
  };
}

type Message = readonly [call: number, value: number];

/** Exchanges JSON lines, batched into one write per turn of the event loop. */
function exchange(socket: Socket, receive: (message: Message) => void): (message: Message) => void {
  let rest = '';
  let waiting = '';
  socket.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = (rest + chunk).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) receive(JSON.parse(line));
  });
  return (message) => {
    if (waiting === '') {
      setImmediate(() => {
        socket.write(waiting);
        waiting = '';
      });
    }
    waiting += `${JSON.stringify(message)}\n`;
  };
}

function work(path: string): void {
  const manifest = join(import.meta.dirname, '../../../packages/functions/package.json');
  const ivm: IsolatedVm = createRequire(manifest)('isolated-vm');
  const load = (source: string): ((text: string) => string) => {
    const context = new ivm.Isolate({ memoryLimit: 64 }).createContextSync();
    const wrapped = `(text) => JSON.stringify((${source})(JSON.parse(text)))`;
    const enter = context.evalSync(wrapped, { reference: true });
    return (text) => enter.applySync(undefined, [text], { timeout: 10_000 });
  };
  const increment = load('(x) => x + 1');
  const square = load('(x) => x * x');
  const send = exchange(connect(path), ([call, x]) => {
    send([call, Number(square(increment(JSON.stringify(x))))]);
  });
}

async function serve(path: string): Promise<void> {
  const waiting = new Map<number, (result: number) => void>();
  const listener = createServer().listen(path);
  const worker = fork(import.meta.filename, [path], { execArgv: ['--no-node-snapshot'] });
  const socket = await new Promise<Socket>((connected) => listener.once('connection', connected));
  const send = exchange(socket, ([call, result]) => {
    waiting.get(call)?.(result);
    waiting.delete(call);
  });
  let last = 0;
  addComposition(
    (x) =>
      new Promise((answered) => {
        last += 1;
        waiting.set(last, answered);
        send([last, x]);
      }),
  );
  await listen(async () => worker.kill());
}

const [, , pathOfServer] = process.argv;
if (pathOfServer === undefined)
  await serve(join(process.env['DATA_DIR'] ?? tmpdir(), 'floor.sock'));
else work(pathOfServer);
