/**
 * One Python instance without jail, pool or server, whose requests a test answers.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import {
  assert,
  type FunctionDefinition,
  DEFAULT_SETTINGS,
  unsignedPlaceholderOf,
} from '@stormglass/core';
import type {
  CloudReply,
  CloudRequest,
  FunctionCall,
  Outcome,
  Repeatable,
} from '@stormglass/runtime';
import { PythonCall } from '../python-call.ts';
import { readPython } from '../read-python.ts';
import { type OnFrame, OutgoingFrame, readFrames } from '../wire.ts';

const START = `import _socket, os, sys
from stormglass import instance, wire
os.set_blocking(3, True)
own = wire.Wire(_socket.socket(fileno=3))
load = own.receive()[0]
sys.path.insert(0, load["folder"])
load["file"] = os.path.join(load["folder"], "f.py")
instance.adapt_interpreter()
instance.serve(own, load)`;

export interface Options extends Pick<FunctionDefinition, 'annotations'> {
  readonly repeatable?: () => Repeatable;
  readonly files?: Readonly<Record<string, string>>;
  readonly env?: Readonly<Record<string, string>>;
  /** Without a reply, a map of keys answers. `later` is never answered, unless the test calls `reply`. */
  readonly answer?: (
    request: CloudRequest,
    reply: (reply: CloudReply) => void,
  ) => CloudReply | 'later' | undefined;
}

export class LoneInstance implements Disposable {
  readonly keys = new Map<string, string>();
  readonly requests: CloudRequest[] = [];
  /** The line of each request in the function's source. */
  readonly requestLines: (number | undefined)[] = [];
  readonly lines: string[] = [];
  /** The last call's verdict on the instance. */
  disposition: 'keep' | 'discard' | undefined;
  readonly #options: Options;
  readonly #definition: FunctionDefinition;
  readonly #folder = mkdtempSync(join(tmpdir(), 'stormglass-instance-'));
  readonly #process;
  readonly #socket: Socket;
  readonly #ended: Promise<never>;
  #onFrame: OnFrame = () => undefined;

  constructor(python: string, source: string, options: Options = {}) {
    const entry = readPython(source, options);
    if (!entry.ok) throw new Error(entry.failure.detail);
    const { exportName, form, isHandler, parameters, cloudPosition } = entry.value;
    this.#options = options;
    this.#definition = {
      ...{ name: 'f', version: 3, language: 'python', source, javascript: '', env: options.env },
      ...{ parameters, cloudPosition, runsAs: form, timeoutMs: 60_000, memoryMb: 256 },
      ...(isHandler && { isHandler }),
    };
    const folder = this.#folder;
    for (const [path, text] of Object.entries(options.files ?? {})) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    this.#process = spawn(python, ['-B', '-c', START], {
      cwd: folder,
      env: { HOME: folder, PYTHONPATH: dirname(import.meta.dirname), ...options.env },
      stdio: ['ignore', 'ignore', 'inherit', 'pipe'],
    });
    const socket = this.#process.stdio[3];
    assert(socket instanceof Socket, 'a pipe is a socket');
    this.#socket = socket;
    this.#ended = once(socket, 'close').then(() => Promise.reject(new Error('Python has ended.')));
    this.#ended.catch(() => undefined);
    const usesCloud = cloudPosition !== undefined;
    const load = {
      name: 'f',
      source,
      form,
      export: exportName,
      usesCloud,
      folder,
      root: folder,
      annotations: options.annotations ?? DEFAULT_SETTINGS.annotations,
    };
    new OutgoingFrame().send(socket, JSON.stringify(load));
    readFrames(socket, (fields, ...rest) => {
      if (fields[0] !== 'ready') this.#onFrame(fields, ...rest);
    });
  }

  call(
    values: Readonly<Record<string, unknown>> = {},
    more: Partial<FunctionCall> = {},
  ): Promise<Outcome> {
    const definition = this.#definition;
    const texts = definition.parameters.map(({ name }) => JSON.stringify(values[name]));
    const outcome = new Promise<Outcome>((resolve) => {
      const running = new PythonCall({
        call: { id: 'e1#run1.2.node', definition, arguments: texts, ...more },
        listener: {
          repeatable: this.#options.repeatable?.(),
          log: (level, text) => void this.lines.push(`${level} ${text}`),
          request: (request, reply, line) => {
            this.requestLines.push(line);
            this.requests.push(request);
            const answer = this.#options.answer?.(request, reply) ?? this.#answer(request);
            if (answer !== 'later') reply(answer);
          },
        },
        placeholderOf: unsignedPlaceholderOf,
        socket: this.#socket,
        leftMs: definition.timeoutMs,
        finished: (finished, disposition) => {
          this.disposition = disposition;
          resolve(finished);
        },
      });
      this.#onFrame = (...frame) => running.onFrame(...frame);
    });
    return Promise.race([outcome, this.#ended]);
  }

  async result(...given: Parameters<LoneInstance['call']>): Promise<unknown> {
    const outcome = await this.call(...given);
    if (outcome.status === 'returned') return JSON.parse(outcome.value ?? 'null');
    throw new Error(
      outcome.status === 'failed' ? (outcome.failure.error?.stack ?? '') : outcome.status,
    );
  }

  async failure(...given: Parameters<LoneInstance['call']>) {
    const outcome = await this.call(...given);
    if (outcome.status === 'failed') return outcome.failure;
    throw new Error(`The call did not fail: ${JSON.stringify(outcome).slice(0, 200)}`);
  }

  [Symbol.dispose](): void {
    this.#process.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  }

  #answer(request: CloudRequest): CloudReply {
    if (request.type === 'put') this.keys.set(request.key, request.value);
    if (request.type === 'chunk') return { status: 'values', values: ['false'] };
    if (request.type !== 'get') return { status: 'done' };
    return { status: 'values', values: request.keys.map((key) => this.keys.get(key)) };
  }
}
