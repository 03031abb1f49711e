/**
 * The other end of Python's `memory_cloud` (stormglass/testing.py): keys in memory behind the frames of a
 * real call. Each line of the input is the socket of one test. The first connection to it carries the test's
 * options and lists, and each further one is a call: that of the test, or of a mock.
 */
import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import {
  allLevels,
  callAddress,
  type ConsistencyLevel,
  DEFAULT_LEVEL,
  type FunctionDefinition,
  unsignedPlaceholderOf,
} from '@stormglass/core';
import type { CloudReply } from '@stormglass/runtime';
import { PythonCall } from './python-call.ts';
import { OutgoingFrame, readFrames } from './wire.ts';
import { encode } from '../javascript/bridge/encode.ts';
import { type GivenSecrets, secretsOf } from '../javascript/testing/given.ts';
import {
  type Callee,
  MemoryCall,
  type TestCloudOptions,
} from '../javascript/testing/memory-call.ts';
import { MemoryKeys } from '../javascript/testing/memory-keys.ts';
import { findIndexesError } from '../javascript/testing/memory-queries.ts';
import { MemoryRun } from '../javascript/testing/memory-run.ts';

interface PythonOptions {
  readonly secrets: GivenSecrets;
  readonly functions: readonly string[];
  readonly indexes: NonNullable<TestCloudOptions['indexes']>;
  readonly consistency: ConsistencyLevel | null;
  /** The socket of an earlier test, whose keys this one continues with. */
  readonly after?: string | null;
}

interface Place {
  readonly keys: MemoryKeys;
  readonly given: TestCloudOptions;
  readonly run: MemoryRun;
  readonly invocation: string;
  readonly node: string;
  readonly depth: number;
}

const keysOfTests = new Map<string, MemoryKeys>();
let lastRun = 0;

/** Either side may close first. */
const connectTo = (path: string): Socket => connect(path).on('error', () => undefined);

const inPython = (text: string): string =>
  text.replace(/testCloud\(\{ (\w+): (?:\{ (\S+) \}|cloud) \}\)/u, (_, option, name) =>
    name === undefined ? 'memory_cloud(after=cloud)' : `memory_cloud(${option}={"${name}": ...})`,
  );

function withPythonAdvice(reply: CloudReply): CloudReply {
  if (reply.status === 'refused')
    return { ...reply, failure: { ...reply.failure, detail: inPython(reply.failure.detail) } };
  return reply.status === 'signed' && reply.outcome.type === 'error'
    ? { ...reply, outcome: { ...reply.outcome, message: inPython(reply.outcome.message) } }
    : reply;
}

const definitionOf = (name: string, ports: readonly string[]): FunctionDefinition => ({
  name,
  version: 1,
  language: 'python',
  source: '',
  javascript: '',
  parameters: ports.map((port) => ({ name: port, required: false })),
  cloudPosition: 0,
  timeoutMs: 10_000,
  memoryMb: 256,
});

/** Settles with the outcome of a mock. The call of a test has none. */
function openCall(path: string, place: Place, name: string, values: object = {}): Promise<unknown> {
  const { invocation, node, depth } = place;
  const id = callAddress({ executor: 'test', invocation, attempt: 1, node });
  const memory = new MemoryCall({
    ...place,
    id,
    // Python makes the `cloud` of a mock, so the mock gets the way to open its call.
    cloudOf:
      (keys, given, part): Callee =>
      (named, mock) =>
        openCall(
          path,
          { ...place, keys, given, node: node + part, depth: depth + 1 },
          String(mock),
          Object(named),
        ),
  });
  const readable = [...secretsOf(place.given.secrets, true)].filter(([, one]) => one.isReadable);
  const socket = connectTo(path);
  new OutgoingFrame().send(socket, JSON.stringify(name));
  return new Promise((resolve, reject) => {
    const call = new PythonCall({
      call: {
        id,
        definition: definitionOf(name, Object.keys(values)),
        arguments: Object.values(values).map((value) => encode('A value', value)),
        secrets: new Map(readable.map(([secret, { value }]) => [secret, value])),
      },
      listener: {
        log: () => undefined,
        request: (request, answer) =>
          void Promise.resolve(memory.answer(request)).then(withPythonAdvice).then(answer),
      },
      placeholderOf: unsignedPlaceholderOf,
      socket,
      leftMs: 10_000,
      finished: () => undefined,
    });
    readFrames(socket, (fields, changed, leaves) => {
      const [type, outcome] = fields;
      if (type === 'mock-raised') reject(Object.assign(new Error(), outcome));
      else if (type !== 'mock-returned') call.onFrame(fields, changed, leaves);
      else if (changed === undefined) resolve(outcome);
      else reject(new TypeError(`${changed} is too large for a number in JSON: use str().`));
    });
  });
}

const mockNamed =
  (name: string): Callee =>
  (values, open) =>
    typeof open === 'function' ? open(values, name) : undefined;

function openTest(path: string): void {
  const control = connectTo(path);
  const lists = { started: [], resumed: [], cancelled: [], watched: [] };
  readFrames(control, ([type, sent]) => {
    if (type === 'lists') {
      const taken = Object.values(lists).map((list) => encode('A value', list.splice(0)) ?? '[]');
      new OutgoingFrame().send(control, ...taken);
      return;
    }
    const { secrets, functions, indexes, consistency, after }: PythonOptions = Object(sent);
    const optionsError = allLevels.includes(consistency ?? DEFAULT_LEVEL)
      ? findIndexesError(indexes)
      : `consistency must be one of ${allLevels.join(', ')}`;
    if (optionsError !== undefined) {
      new OutgoingFrame().send(control, JSON.stringify(`${optionsError}.`));
      return;
    }
    new OutgoingFrame().send(control, 'null');
    const keys = keysOfTests.get(after ?? path) ?? keysOfTests.get(path) ?? new MemoryKeys();
    keysOfTests.set(path, keys);
    const mocks = Object.fromEntries(functions.map((name) => [name, mockNamed(name)]));
    const given = { secrets, functions: mocks, indexes, ...lists };
    const run = new MemoryRun(consistency ?? DEFAULT_LEVEL);
    lastRun += 1;
    void openCall(
      path,
      { keys, given, run, invocation: `run${lastRun}`, node: 'test', depth: 0 },
      '',
    );
  });
}

/** Ends the process with its input, so that it never outlives the tests. */
export function servePython(): void {
  createInterface(process.stdin)
    .on('line', openTest)
    .on('close', () => process.exit());
}
