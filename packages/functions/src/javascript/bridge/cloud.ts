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
  sendRequest,
  writeLine,
  writeText,
  startTime,
} from './host.ts';
import { lattice } from './lattice.ts';
import { noteCloud, takeLine } from './lines.ts';
import { operandOf } from './operand.ts';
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

/** In characters. Must equal `KEY_LENGTH_MAX` of core, which the bridge cannot import. */
const KEY_LENGTH_MAX = 1024;

/** Must equal `KEY_PAGE_SIZE_MAX` and `TTL_MS_MAX` of core. */
const KEY_PAGE_SIZE_MAX = 1_000;
const TTL_MS_MAX = 36_500 * 24 * 60 * 60 * 1_000;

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
const WARNINGS_MAX = 10;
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

function getAll(slot: number, line: number, keys: unknown[]): Promise<unknown[]> {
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
  return sendRequest(slot, isWithPrevious(slot) ? 'get-too' : 'get', wanted, readAll, line);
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
  warnOfOptions(slot, 'cloud.merge', options);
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
  warnOfOptions(slot, 'cloud.recv', options, 'timeoutMs');
  const input = typeof options === 'object' && options !== null ? options : {};
  const { timeoutMs } = input as { timeoutMs?: unknown };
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

/** Throws on any other option, so that a misspelt one is not silently without effect. */
function optionsOf(call: string, options: unknown, first: string, second: string) {
  const input = options ?? {};
  const shape = `{ ${first}, ${second} }`;
  if (typeof input !== 'object')
    throw new TypeErrorConstructor(`${call}: the options must be an object, ${shape}.`);
  const names = keysOf(input);
  for (let index = 0; index < names.length; index += 1) {
    const name = names[index];
    if (name !== first && name !== second)
      throw new TypeErrorConstructor(`${call} has no option ${toText(name)}; it takes ${shape}.`);
  }
  return input as Readonly<Record<string, unknown>>;
}

const isCount = (value: unknown, max: number): value is number =>
  typeof value === 'number' && value >= 1 && value <= max && value % 1 === 0;

/** The ignored options that the call `warnedSlot` has been warned about. */
let warned = list<string>();
let warnedSlot = -1;

function warnOnce(slot: number, text: string): void {
  if (warnedSlot !== slot) warned = list();
  warnedSlot = slot;
  if (warned.length >= WARNINGS_MAX) return;
  for (let other = 0; other < warned.length; other += 1) if (warned[other] === text) return;
  warned[warned.length] = text;
  writeText(slot, 'warn', text);
}

/** A `Date` is told by its method, since the tests' kit and the Lab have several classes of it. */
const isOptions = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !isArray(value) && !('getTime' in value);

/**
 * Logs each option that a method does not have, once for a call. Throwing would break functions that
 * have always passed one.
 * @param known the method's option, if it has one. `cloud.update` also has `keepTtl`
 */
function warnOfOptions(slot: number, call: string, options: unknown, known?: string): void {
  if (!isOptions(options)) {
    if (known !== undefined && (options ?? undefined) !== undefined)
      warnOnce(slot, `${call} ignores its last argument, which is not an object, { ${known} }.`);
    return;
  }
  const names = keysOf(options);
  for (let index = 0; index < names.length; index += 1) {
    const isUpdate = call === 'cloud.update';
    if (names[index] === known || (isUpdate && names[index] === 'keepTtl')) continue;
    const remedy =
      known === undefined
        ? 'It has no options.'
        : isUpdate
          ? 'Its options are keepTtl and ttlMs, in milliseconds.'
          : `Its only option is ${known}${known === 'at' || known === 'failed' ? '' : ', in milliseconds'}.`;
    warnOnce(slot, `${call} ignores the option ${toText(names[index])}. ${remedy}`);
  }
}

function ttlOf(slot: number, call: string, options: unknown): number | undefined {
  warnOfOptions(slot, call, options, 'ttlMs');
  const hasTtl = typeof options === 'object' && options !== null && 'ttlMs' in options;
  const ttlMs = hasTtl ? options.ttlMs : undefined;
  if (ttlMs === undefined || isCount(ttlMs, TTL_MS_MAX)) return ttlMs;
  throw new TypeErrorConstructor(
    `${call}: ttlMs must be a whole number of milliseconds, from 1 to 100 years.`,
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
  const ttlMs = ttlOf(slot, 'cloud.put', options);
  const text = encodeDefined('cloud.put', 'the value', value);
  return sendRequest(
    slot,
    'put',
    ttlMs === undefined ? texts(key, text) : [key, text, ttlMs],
    readNothing,
    line,
  );
}

/** The option `keepTtl` of an update; `undefined` if it is not given. */
export function keepTtlOf(options: unknown): boolean | undefined {
  const given = isOptions(options) && 'keepTtl' in options ? options.keepTtl : undefined;
  return given === undefined ? undefined : !!given;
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
  const ttlMs = ttlOf(slot, 'cloud.update', options);
  const keepTtl = keepTtlOf(options);
  const keeps = keepTtl === undefined ? undefined : toText(keepTtl);
  const bound = inAsyncContext(change as Change);
  return inTurn(slot, key, async () => {
    const before = await sendRequest(slot, 'get-validated', texts(key), readOne, line);
    const after = await callChange(key, bound, before);
    const text = encodeDefined('cloud.update', 'the new value', after);
    await sendRequest(slot, 'put-validated', [key, text, ttlMs, keeps], readNothing, line);
    return after;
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
  const ttlMs = ttlOf(slot, 'cloud.putIfAbsent', options);
  const text = encodeDefined('cloud.putIfAbsent', 'the value', value);
  return inTurn(slot, key, async () => {
    if ((await sendRequest(slot, 'get-validated', texts(key), readOne, line)) !== undefined)
      return false;
    await sendRequest(slot, 'put-validated', [key, text, ttlMs], readNothing, line);
    return true;
  });
}

function checkBound(subject: string, text: unknown): asserts text is string {
  if (typeof text === 'string' && text.length <= KEY_LENGTH_MAX && isWellFormed(text)) return;
  throw new TypeErrorConstructor(
    `cloud.list: ${subject} must be a well-formed string of at most ` +
      `${toText(KEY_LENGTH_MAX)} characters.`,
  );
}

function listKeys(
  slot: number,
  line: number,
  prefix: unknown,
  options: unknown,
): Promise<unknown[]> {
  checkBound('the prefix', prefix);
  const { after, limit } = optionsOf('cloud.list', options, 'after', 'limit');
  const start = after ?? '';
  checkBound('after', start);
  if (limit !== undefined && !isCount(limit, KEY_PAGE_SIZE_MAX)) {
    throw new TypeErrorConstructor(
      `cloud.list: limit must be a whole number from 1 to ${toText(KEY_PAGE_SIZE_MAX)}.`,
    );
  }
  return sendRequest(slot, 'list', [prefix, start, limit], readAll, line);
}

/** JSON would drop an `undefined`, and the query would then find more than was meant. */
function checkDefined(place: string, value: unknown, depth: number): void {
  if (value === undefined)
    throw new TypeErrorConstructor(`${place} is undefined; leave it out, or use null.`);
  if (depth <= 0 || !isOptions(value)) return;
  const names = keysOf(value);
  for (let index = 0; index < names.length; index += 1) {
    const name = names[index] ?? '';
    checkDefined(`${place}.${name}`, (value as Readonly<Record<string, unknown>>)[name], depth - 1);
  }
}

/** The executor checks the rest, since only storage knows the index. */
function query(
  slot: number,
  line: number,
  method: 'query' | 'count',
  options: unknown,
): Promise<unknown> {
  const where = isOptions(options) && 'where' in options ? options.where : undefined;
  checkDefined(`cloud.${method}: where`, where ?? null, 2);
  const text = encode(`cloud.${method}: the ${method}`, options) ?? 'null';
  const callSite = new TypeErrorConstructor();
  return sendRequest(
    slot,
    method,
    texts(text),
    (tag, reply) => {
      if (tag === 'misused') throw asThrown(callSite, 'TypeError', reply[0] ?? '');
      return readOne(tag, reply);
    },
    line,
  );
}

function get(slot: number, line: number, keys: unknown): Promise<unknown> {
  if (isArray(keys)) return getAll(slot, line, keys);
  checkKey('cloud.get', keys);
  return sendRequest(slot, isWithPrevious(slot) ? 'get-too' : 'get', texts(keys), readOne, line);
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
    const text = encode(`${call}: ${parameter}`, value);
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
      return readOne(tag, reply);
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
  warnOfOptions(slot, 'cloud.start', options, 'at');
  const hasAt = typeof options === 'object' && options !== null && 'at' in options;
  const at = hasAt ? options.at : undefined;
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
  const name = 'name' in run ? run.name : undefined;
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
  const text = encode('cloud.resume: the value', value) ?? 'null';
  return sendRequest(slot, 'resume', texts(run[0], run[1], node, text), readNothing);
}

function cancel(slot: number, id: unknown, options: unknown): Promise<unknown> {
  const run = runOf('cloud.cancel', id);
  // `ids.map(cloud.cancel)` passes an index.
  if (isOptions(options)) warnOfOptions(slot, 'cloud.cancel', options, 'failed');
  const takesFailed = isOptions(options) && 'failed' in options && options.failed === true;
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
    get: (keys: unknown, options?: unknown) => {
      const line = takeLine(ownGet);
      warnOfOptions(slot, 'cloud.get', options);
      return get(slot, line, keys);
    },
    siblings: (key: unknown, options?: unknown) => {
      const line = takeLine(ownSiblings);
      checkKey('cloud.siblings', key);
      warnOfOptions(slot, 'cloud.siblings', options);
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
    query: (options: unknown) => query(slot, takeLine(ownQuery), 'query', options),
    count: (options: unknown) => query(slot, takeLine(ownCount), 'count', options),
    put: (key: unknown, value: unknown, options?: unknown) =>
      put(slot, takeLine(ownPut), key, value, options),
    update: (key: unknown, change: unknown, options?: unknown) =>
      update(slot, takeLine(ownUpdate), key, change, options),
    putIfAbsent: (key: unknown, value: unknown, options?: unknown) =>
      putIfAbsent(slot, takeLine(ownPutIfAbsent), key, value, options),
    expiresAt: (key: unknown, options?: unknown) => {
      const line = takeLine(ownExpiresAt);
      checkKey('cloud.expiresAt', key);
      warnOfOptions(slot, 'cloud.expiresAt', options);
      return sendRequest(slot, 'get-expiry', texts(key), readOne, line);
    },
    delete: (key: unknown, options?: unknown) => {
      const line = takeLine(ownDelete);
      checkKey('cloud.delete', key);
      warnOfOptions(slot, 'cloud.delete', options);
      return sendRequest(slot, 'delete', texts(key), readNothing, line);
    },
    merge: (key: unknown, value: unknown, options?: unknown) =>
      merge(slot, takeLine(ownMerge), key, value, options),
    flush: (options?: unknown) => {
      warnOfOptions(slot, 'cloud.flush', options);
      return sendRequest(slot, 'flush', texts(), readNothing);
    },
    commit: (options?: unknown) => {
      const line = takeLine(ownCommit);
      warnOfOptions(slot, 'cloud.commit', options);
      return askOrThrow(slot, 'commit', texts(), line);
    },
    invoke: (name: unknown, values: unknown = {}, options?: unknown) => {
      warnOfOptions(slot, 'cloud.invoke', options);
      return invoke(slot, name, values);
    },
    start: (name: unknown, values: unknown = {}, options?: unknown) =>
      startRun(slot, name, values, options),
    send: (to: unknown, message: unknown, options?: unknown) => {
      const line = takeLine(ownSend);
      warnOfOptions(slot, 'cloud.send', options);
      return send(slot, line, to, message);
    },
    recv: (options: unknown) => receive(slot, options),
    sleep: (delayMs: unknown, options?: unknown) => {
      warnOfOptions(slot, 'cloud.sleep', options);
      return sleep(slot, delayMs);
    },
    resume: (run: unknown, node: unknown, value?: unknown) => resume(slot, run, node, value),
    cancel: (run: unknown, options?: unknown) => cancel(slot, run, options),
    resumeUrl: (node: unknown) => resumeUrl(slot, node),
    watch: (keys: unknown, options?: unknown) => {
      warnOfOptions(slot, 'cloud.watch', options);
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
