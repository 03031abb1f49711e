/**
 * The `cloud` object of one call. Invalid arguments throw synchronously; a request that
 * the platform refuses rejects its promise.
 */
import type { cloudMembers } from '@stormglass/core';
import { toBase64 } from './base64.ts';
import { keyFrom, startFrom } from './call-key.ts';
import { encode } from './encode.ts';
import { signalOfCall } from './hang-up.ts';
import {
  askPlaceholder,
  hasReadKey,
  type Message,
  readAll,
  readMessage,
  readNothing,
  readOne,
  readPassed,
  sendRequest,
  startTime,
  writeLine,
} from './host.ts';
import { lattice } from './lattice.ts';
import { noteCloud, takeLine } from './lines.ts';
import { ask, KEY_LENGTH_MAX, listKeys, query } from './listings.ts';
import { operandOf } from './operand.ts';
import {
  isCount,
  isOptions,
  type Options,
  optionsOf,
  refuseOptions,
  unlessIndex,
} from './options.ts';
import {
  Bytes,
  ErrorConstructor,
  indexOf,
  isArray,
  isFinite,
  isWellFormed,
  keys as keysOf,
  list,
  slice,
  stringify,
  toNumber,
  toText,
  TypeErrorConstructor,
  isoTextAt,
  now,
} from './primordials.ts';
import { asThrown, withCode } from './refusal.ts';
import { callChange, inAsyncContext, inTurn } from './updates.ts';
import { noteData, spellResult } from './data-objects.ts';

/** Must equal `TTL_MS_MAX` of core, which the bridge cannot import. */
const TTL_MS_MAX = 50 * 365 * 24 * 60 * 60 * 1_000;

/** Bounded because all keys of a get are arguments of one call into the host. */
const KEYS_PER_GET_MAX = 10_000;
/** The stack has no room for many more arguments, so a larger operand crosses as one JSON array. */
const OPERAND_TEXTS_MAX = 20_000;
const HMAC_LENGTH_MAX = 16 * 1024 * 1024;
const NAME_LENGTH_MAX = 64;
const RUN_ID_LENGTH_MAX = 100;
/** These two must fit `runNameOf` of core. */
const RUN_NAME_LENGTH_MAX = 200;
const SAFE_INTEGER_MAX = 2 ** 53 - 1;
/** Bounded because all values of an invoke are arguments of one call into the host. */
const VALUES_PER_INVOKE_MAX = 1_000;

function checkKey(call: string, key: unknown): asserts key is string {
  let found: string = typeof key;
  if (typeof key === 'string') {
    const hasLength = key.length > 0 && key.length <= KEY_LENGTH_MAX;
    if (hasLength && isWellFormed(key)) return;
    found = hasLength
      ? 'a string with half of a surrogate pair'
      : `a string of ${toText(key.length)} characters`;
  }
  throw new TypeErrorConstructor(
    `${call}: a key must be a non-empty string of at most ${toText(KEY_LENGTH_MAX)} ` +
      `characters; got ${found}.`,
  );
}

function texts(...values: readonly string[]): readonly string[] {
  return values;
}

function encodeDefined(call: string, subject: string, value: unknown): string {
  const text = encode(`${call}: ${subject}`, value);
  if (text !== undefined) return text;
  throw new TypeErrorConstructor(
    `${call}: ${subject} is undefined; use null, or cloud.delete(key).`,
  );
}

/** The call that has read since user code last awaited something. */
let readingSlot: number | undefined;

/** Resets `readingSlot` in a microtask that is queued before any code that awaits the read. */
async function endReading(): Promise<void> {
  // oxlint-disable-next-line typescript/await-thenable -- user code can change `Promise`
  await undefined;
  readingSlot = undefined;
}

/** Whether nothing was awaited since the call's last read, as in `Promise.all`. */
function isWithPrevious(slot: number): boolean {
  if (readingSlot === slot) return true;
  readingSlot = slot;
  void endReading();
  return false;
}

function operationOfGet(slot: number, options: unknown): 'get' | 'get-too' | 'get-shared' {
  const shared = optionsOf('cloud.get', options, 'shared')['shared'];
  if (shared !== undefined && typeof shared !== 'boolean')
    throw new TypeErrorConstructor('cloud.get: shared must be true or false.');
  if (shared === true) return 'get-shared';
  return isWithPrevious(slot) ? 'get-too' : 'get';
}

function getAll(slot: number, line: number, keys: unknown[], options: unknown): Promise<unknown[]> {
  if (keys.length > KEYS_PER_GET_MAX) {
    throw new TypeErrorConstructor(
      `cloud.get: got ${toText(keys.length)} keys; the limit is ${toText(KEYS_PER_GET_MAX)} ` +
        'in one call.',
    );
  }
  const wanted = list<string>();
  for (let index = 0; index < keys.length; index += 1) {
    const key = keys[index];
    checkKey('cloud.get', key);
    wanted[index] = key;
  }
  return sendRequest(slot, operationOfGet(slot, options), wanted, readAll, line);
}

function merge(
  slot: number,
  line: number,
  key: unknown,
  value: unknown,
  options: unknown,
): Promise<void> {
  checkKey('cloud.merge', key);
  if (typeof options === 'object' && options !== null && 'ttlMs' in options) {
    throw new TypeErrorConstructor(
      'cloud.merge: a counter, set, map or maximum cannot expire. Only cloud.put takes ttlMs.',
    );
  }
  refuseOptions('cloud.merge', options);
  const operand = operandOf(value);
  if (operand === undefined) {
    throw new TypeErrorConstructor(
      'cloud.merge: the second argument must be created with cloud.lattice.counter, .set, ' +
        '.map or .max.',
    );
  }
  const values = list<number | string>();
  values[0] = key;
  values[1] = operand.kind;
  if (operand.texts.length > OPERAND_TEXTS_MAX) {
    values[2] = stringify(operand.texts);
    return sendRequest(slot, 'merge-many', values, readNothing, line);
  }
  for (let index = 0; index < operand.texts.length; index += 1) {
    values[index + 2] = operand.texts[index] ?? '';
  }
  return sendRequest(slot, 'merge', values, readNothing, line);
}

function receive(slot: number, options: unknown): Promise<Message | undefined> {
  const { timeoutMs } = optionsOf('cloud.recv', options, 'timeoutMs');
  if (timeoutMs !== undefined && !(typeof timeoutMs === 'number' && timeoutMs >= 0)) {
    throw new TypeErrorConstructor(
      'cloud.recv: timeoutMs must be a number of milliseconds, 0 or more.',
    );
  }
  const values = list<number>();
  if (timeoutMs !== undefined && isFinite(timeoutMs)) values[0] = timeoutMs;
  return sendRequest(slot, 'recv', values, readMessage);
}

function send(slot: number, line: number, to: unknown, message: unknown): Promise<void> {
  if (typeof to !== 'string' || to === '') {
    throw new TypeErrorConstructor(
      'cloud.send: the first argument must be the id of an invocation.',
    );
  }
  return sendRequest(
    slot,
    'send',
    texts(to, encodeDefined('cloud.send', 'the message', message)),
    readNothing,
    line,
  );
}

function ttlOf(call: string, { ttlMs }: Options): number | undefined {
  if (ttlMs === undefined || isCount(ttlMs, TTL_MS_MAX)) return ttlMs;
  throw new TypeErrorConstructor(
    `${call}: ttlMs must be a whole number of milliseconds, from 1 to 50 years. It is a ` +
      'duration, and not a time.',
  );
}

function put(
  slot: number,
  line: number,
  key: unknown,
  value: unknown,
  options: unknown,
): Promise<void> {
  checkKey('cloud.put', key);
  const ttlMs = ttlOf('cloud.put', optionsOf('cloud.put', options, 'ttlMs'));
  const text = encodeDefined('cloud.put', 'the value', value);
  return sendRequest(
    slot,
    'put',
    ttlMs === undefined ? texts(key, text) : [key, text, ttlMs],
    readNothing,
    line,
  );
}

type Change = Parameters<typeof callChange>[1];

function update(
  slot: number,
  line: number,
  key: unknown,
  change: unknown,
  options: unknown,
): Promise<unknown> {
  checkKey('cloud.update', key);
  if (typeof change !== 'function') {
    throw new TypeErrorConstructor(
      'cloud.update: the second argument must be a function from the old value to the new one.',
    );
  }
  const given = optionsOf('cloud.update', options, 'ttlMs', 'keepTtl');
  const ttlMs = ttlOf('cloud.update', given);
  const keeps = given['keepTtl'] === undefined ? undefined : toText(!!given['keepTtl']);
  const bound = inAsyncContext(change as Change);
  return inTurn(slot, key, async () => {
    const before = await sendRequest(slot, 'get-validated', texts(key), readOne, line);
    const after = await callChange(key, bound, before);
    const text = encodeDefined('cloud.update', 'the new value', after);
    await sendRequest(slot, 'put-validated', [key, text, ttlMs, keeps], readNothing, line);
    return noteData(after, text);
  });
}

function putIfAbsent(
  slot: number,
  line: number,
  key: unknown,
  value: unknown,
  options: unknown,
): Promise<boolean> {
  checkKey('cloud.putIfAbsent', key);
  const ttlMs = ttlOf('cloud.putIfAbsent', optionsOf('cloud.putIfAbsent', options, 'ttlMs'));
  const text = encodeDefined('cloud.putIfAbsent', 'the value', value);
  return inTurn(slot, key, async () => {
    if ((await sendRequest(slot, 'get-validated', texts(key), readOne, line)) !== undefined)
      return false;
    await sendRequest(slot, 'put-validated', [key, text, ttlMs], readNothing, line);
    return true;
  });
}

function get(slot: number, line: number, keys: unknown, options: unknown): Promise<unknown> {
  if (isArray(keys)) return getAll(slot, line, keys, options);
  checkKey('cloud.get', keys);
  return sendRequest(slot, operationOfGet(slot, options), texts(keys), readOne, line);
}

function sleep(slot: number, delayMs: unknown): Promise<void> {
  if (typeof delayMs === 'number' && isFinite(delayMs) && delayMs >= 0) {
    const values = list<number>();
    values[0] = delayMs;
    return sendRequest(slot, 'sleep', values, readNothing);
  }
  throw new TypeErrorConstructor('cloud.sleep takes a number of milliseconds, 0 or more.');
}

/** Appends the name of a function or DAG, and then each parameter with its value. */
function addCallee(values: string[], call: string, name: unknown, given: unknown): void {
  if (typeof name !== 'string' || name === '' || name.length > NAME_LENGTH_MAX) {
    throw new TypeErrorConstructor(
      `${call}: the first argument must be the name of a function or a DAG.`,
    );
  }
  const isObject = typeof given === 'object' && given !== null && !isArray(given);
  const parameters = isObject ? keysOf(given) : undefined;
  if (parameters === undefined || parameters.length > VALUES_PER_INVOKE_MAX) {
    throw new TypeErrorConstructor(
      `${call}: the second argument must be an object with a value for each parameter.`,
    );
  }
  values[values.length] = name;
  for (let index = 0; index < parameters.length; index += 1) {
    const parameter = parameters[index] ?? '';
    const value = (given as Readonly<Record<string, unknown>>)[parameter];
    const text = spellResult(value, encode(`${call}: ${parameter}`, value));
    if (text === undefined) continue;
    values[values.length] = parameter;
    values[values.length] = text;
  }
}

function askOrThrow(
  slot: number,
  operation: 'invoke' | 'start' | 'resumeUrl' | 'commit',
  values: readonly string[],
  line = 0,
): Promise<unknown> {
  const callSite = new ErrorConstructor();
  return sendRequest(
    slot,
    operation,
    values,
    (tag, reply) => {
      if (tag === 'threw') throw asThrown(callSite, reply[0] ?? '', reply[1] ?? '', reply[2]);
      return readPassed(tag, reply);
    },
    line,
  );
}

function invoke(slot: number, name: unknown, given: unknown): Promise<unknown> {
  const values = list<string>();
  addCallee(values, 'cloud.invoke', name, given);
  return askOrThrow(slot, 'invoke', values);
}

function startRun(slot: number, name: unknown, given: unknown, options: unknown): Promise<unknown> {
  // Ignoring a delay or a time here would start the run immediately.
  if (!isOptions(options ?? {}))
    throw new TypeErrorConstructor(
      'cloud.start: the third argument must be an object, { at }, with a time as ' +
        'toISOString() gives it.',
    );
  const { at } = optionsOf('cloud.start', options, 'at');
  if (at !== undefined && (typeof at !== 'string' || at === ''))
    throw new TypeErrorConstructor(
      'cloud.start: at must be a time in ISO 8601, as toISOString() gives it.',
    );
  const values = list<string>();
  values[0] = at ?? '';
  addCallee(values, 'cloud.start', name, given);
  return askOrThrow(slot, 'start', values);
}

/** The id of a run and an empty text, or else the name of a run and its DAG. */
function runOf(call: string, run: unknown): readonly [string, string] {
  if (typeof run === 'string' && run !== '' && run.length <= RUN_ID_LENGTH_MAX) return [run, ''];
  if (!isOptions(run) || !('dag' in run))
    throw new TypeErrorConstructor(
      `${call}: the first argument must be the id of a run, as cloud.start and ` +
        'cloud.invocation.id give it, or {dag, name}.',
    );
  const { dag } = run;
  if (typeof dag !== 'string' || dag === '' || dag.length > NAME_LENGTH_MAX)
    throw new TypeErrorConstructor(`${call}: dag must be the name of a DAG.`);
  const { name } = run;
  if (typeof name === 'number' && name <= SAFE_INTEGER_MAX && name >= -SAFE_INTEGER_MAX)
    return [toText(name), dag];
  if (typeof name === 'string' && name !== '' && name.length <= RUN_NAME_LENGTH_MAX)
    return [name, dag];
  throw new TypeErrorConstructor(
    `${call}: name must be a string of 1 to ${RUN_NAME_LENGTH_MAX} characters, or a number ` +
      'of up to 15 digits.',
  );
}

function resume(slot: number, id: unknown, node: unknown, value: unknown): Promise<unknown> {
  const run = runOf('cloud.resume', id);
  if (typeof node !== 'string' || node === '' || node.length > KEY_LENGTH_MAX)
    throw new TypeErrorConstructor(
      'cloud.resume: the second argument must be the id of a wait node.',
    );
  const text = spellResult(value, encode('cloud.resume: the value', value)) ?? 'null';
  return sendRequest(slot, 'resume', texts(run[0], run[1], node, text), readNothing);
}

function cancel(slot: number, id: unknown, options: unknown): Promise<unknown> {
  const run = runOf('cloud.cancel', id);
  const takesFailed = optionsOf('cloud.cancel', options, 'failed')['failed'] === true;
  return sendRequest(
    slot,
    'cancel',
    texts(run[0], run[1], takesFailed ? 'failed' : ''),
    readNothing,
  );
}

function resumeUrl(slot: number, node: unknown): Promise<unknown> {
  if (typeof node !== 'string' || node.length > KEY_LENGTH_MAX)
    throw new TypeErrorConstructor('cloud.resumeUrl: the argument must be the id of a wait node.');
  return askOrThrow(slot, 'resumeUrl', texts(node));
}

function watch(slot: number, given: unknown): Promise<unknown> {
  const keys = isArray(given) ? given : [given];
  if (keys.length > KEYS_PER_GET_MAX)
    throw new TypeErrorConstructor('cloud.watch: a run may watch at most 100 keys.');
  const watched = list<string>();
  for (let index = 0; index < keys.length; index += 1) {
    const key = keys[index];
    checkKey('cloud.watch', key);
    watched[index] = key;
  }
  return sendRequest(slot, 'watch', watched, readNothing);
}

function bytesOf(data: unknown): Uint8Array | undefined {
  if (ArrayBuffer.isView(data)) return new Bytes(data.buffer, data.byteOffset, data.byteLength);
  return data instanceof ArrayBuffer ? new Bytes(data) : undefined;
}

/** Rejects as `fetch` does, with a `TypeError` that has a `code`. */
function hmac(slot: number, name: unknown, data: unknown, options: unknown): Promise<string> {
  placeholderOf('cloud.hmac', name);
  const bytes = typeof data === 'string' ? undefined : bytesOf(data);
  const text = bytes === undefined ? data : toBase64(bytes);
  if (typeof text !== 'string' || text.length > HMAC_LENGTH_MAX * (bytes ? 4 / 3 : 1))
    throw new TypeErrorConstructor(
      'cloud.hmac: the data must be a string or bytes, of at most 16 MB.',
    );
  const values = texts(toText(name), text, bytes ? 'base64' : 'text', stringify(options ?? {}));
  const callSite = new TypeErrorConstructor();
  return sendRequest(slot, 'hmac', values, (tag, reply) => {
    if (tag === 'hmac') return reply[0] ?? '';
    throw withCode(callSite, reply[0] ?? '', reply[1] ?? '');
  });
}

function placeholderOf(call: string, name: unknown): string {
  const placeholder = typeof name === 'string' ? askPlaceholder(name) : undefined;
  if (placeholder !== undefined) return placeholder;
  throw new TypeErrorConstructor(
    `${call}: the name of a secret must start with a letter or _ and have at most 64 ` +
      'letters, digits, _ and -.',
  );
}

/**
 * @param id a call's address, which ends in `#invocation.attempt.path`; a retried part of the path has `~n`
 */
function invocationAt(slot: number, id: string, callOrigin: string | undefined) {
  const start = indexOf(id, '#') + 1;
  const idEnd = indexOf(id, '.', start);
  const attemptEnd = indexOf(id, '.', idEnd + 1);
  let node = '';
  let retry = 0;
  let isInRetry = false;
  let startedAt: string | undefined;
  for (let index = attemptEnd + 1; index < id.length; index += 1) {
    const character = slice(id, index, index + 1);
    if (character === '~') isInRetry = true;
    else if (isInRetry && character >= '0' && character <= '9')
      retry = retry * 10 + toNumber(character);
    else {
      isInRetry = false;
      retry = 0;
      node += character;
    }
  }
  // A later segment has `~n` after its run's id.
  const mark = indexOf(id, '~', start);
  const run = slice(id, start, mark === -1 || mark > idEnd ? idEnd : mark);
  return {
    id: run,
    node,
    attempt: toNumber(slice(id, idEnd + 1, attemptEnd)),
    retry,
    // Most calls never ask for these two.
    get startedAt() {
      startTime.wasRead = true;
      return (startedAt ??= isoTextAt(toNumber(startFrom(callOrigin) || now())));
    },
    get key() {
      hasReadKey[slot] = true;
      return keyFrom(callOrigin, run, node);
    },
  };
}

/**
 * Creates `cloud` for one call, which the host identifies by `slot`.
 * @param callOrigin from `callOriginOf`
 */
export function makeCloud(
  slot: number,
  id: string,
  callOrigin?: string,
): Record<keyof typeof cloudMembers, unknown> {
  delete hasReadKey[slot];
  let signal: unknown;
  const cloud: Record<keyof typeof cloudMembers, unknown> = {
    id,
    invocation: invocationAt(slot, id, callOrigin),
    lattice,
    get: (keys: unknown, options?: unknown, mapped?: unknown) =>
      get(slot, takeLine(ownGet), keys, unlessIndex(options, mapped)),
    siblings: (key: unknown, options?: unknown, mapped?: unknown) => {
      const line = takeLine(ownSiblings);
      checkKey('cloud.siblings', key);
      refuseOptions('cloud.siblings', unlessIndex(options, mapped));
      return sendRequest(
        slot,
        isWithPrevious(slot) ? 'siblings-too' : 'siblings',
        texts(key),
        readAll,
        line,
      );
    },
    list: (prefix: unknown = '', options?: unknown) =>
      listKeys(slot, takeLine(ownList), prefix, options),
    query: (options: unknown) => query(slot, takeLine(ownQuery), options),
    count: (options: unknown) => ask(slot, takeLine(ownCount), 'count', options),
    put: (key: unknown, value: unknown, options?: unknown) =>
      put(slot, takeLine(ownPut), key, value, options),
    update: (key: unknown, change: unknown, options?: unknown) =>
      update(slot, takeLine(ownUpdate), key, change, options),
    putIfAbsent: (key: unknown, value: unknown, options?: unknown) =>
      putIfAbsent(slot, takeLine(ownPutIfAbsent), key, value, options),
    expiresAt: (key: unknown, options?: unknown, mapped?: unknown) => {
      const line = takeLine(ownExpiresAt);
      checkKey('cloud.expiresAt', key);
      refuseOptions('cloud.expiresAt', unlessIndex(options, mapped));
      return sendRequest(slot, 'get-expiry', texts(key), readOne, line);
    },
    delete: (key: unknown, options?: unknown, mapped?: unknown) => {
      const line = takeLine(ownDelete);
      checkKey('cloud.delete', key);
      refuseOptions('cloud.delete', unlessIndex(options, mapped));
      return sendRequest(slot, 'delete', texts(key), readNothing, line);
    },
    merge: (key: unknown, value: unknown, options?: unknown) =>
      merge(slot, takeLine(ownMerge), key, value, options),
    flush: (options?: unknown) => {
      // `.then(cloud.flush)` passes any value.
      if (isOptions(options)) refuseOptions('cloud.flush', options);
      return sendRequest(slot, 'flush', texts(), readNothing);
    },
    commit: (options?: unknown) => {
      const line = takeLine(ownCommit);
      if (isOptions(options)) refuseOptions('cloud.commit', options);
      return askOrThrow(slot, 'commit', texts(), line);
    },
    invoke: (name: unknown, values: unknown = {}, options?: unknown) => {
      refuseOptions('cloud.invoke', options);
      return invoke(slot, name, values);
    },
    start: (name: unknown, values: unknown = {}, options?: unknown) =>
      startRun(slot, name, values, options),
    send: (to: unknown, message: unknown, options?: unknown) => {
      const line = takeLine(ownSend);
      refuseOptions('cloud.send', options);
      return send(slot, line, to, message);
    },
    recv: (options: unknown) => receive(slot, options),
    sleep: (delayMs: unknown, options?: unknown, mapped?: unknown) => {
      refuseOptions('cloud.sleep', unlessIndex(options, mapped));
      return sleep(slot, delayMs);
    },
    resume: (run: unknown, node: unknown, value?: unknown) => resume(slot, run, node, value),
    cancel: (run: unknown, options?: unknown, mapped?: unknown) =>
      cancel(slot, run, unlessIndex(options, mapped)),
    resumeUrl: (node: unknown) => resumeUrl(slot, node),
    watch: (keys: unknown, options?: unknown, mapped?: unknown) => {
      refuseOptions('cloud.watch', unlessIndex(options, mapped));
      return watch(slot, keys);
    },
    // Most calls never ask for it.
    get signal() {
      return (signal ??= signalOfCall(slot));
    },
    set signal(own) {
      signal = own;
    },
    secret: (name: unknown) => placeholderOf('cloud.secret', name),
    hmac: (name: unknown, data: unknown, options?: unknown) => hmac(slot, name, data, options),
    log: (...values: readonly unknown[]) => {
      writeLine(slot, 'info', values);
    },
  };
  // User code may replace the members, so each method knows itself by these.
  const { get: ownGet, siblings: ownSiblings, list: ownList, put: ownPut, send: ownSend } = cloud;
  const { update: ownUpdate, putIfAbsent: ownPutIfAbsent, merge: ownMerge } = cloud;
  const { expiresAt: ownExpiresAt } = cloud;
  const { delete: ownDelete, commit: ownCommit, query: ownQuery, count: ownCount } = cloud;
  noteCloud(cloud);
  return cloud;
}
