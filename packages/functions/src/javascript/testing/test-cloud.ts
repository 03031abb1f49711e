/**
 * `testCloud`: the bridge's own `cloud`, with its checks and its encoding of values, over keys in memory.
 */
import { callAddress, DEFAULT_LEVEL } from '@stormglass/core';
import { makeCloud } from '../bridge/cloud.ts';
import { answerTicket } from '../bridge/host.ts';
import { directReply, parseRequest, replyTexts } from '../calls/cloud-codec.ts';
import { secretsOf, writeOf } from './given.ts';
import { MemoryCall, type TestCloudOptions } from './memory-call.ts';
import { MemoryKeys } from './memory-keys.ts';
import { MemoryRun } from './memory-run.ts';
import { newTicket, openSlot } from './slots.ts';
import { checkIndexes } from './memory-queries.ts';

type Cloud = ReturnType<typeof makeCloud>;

interface Invocation {
  readonly id: string;
  readonly node: string;
  readonly attempt: number;
  readonly retry: number;
  readonly key?: string;
}

interface CallOptions {
  /** An earlier cloud, whose keys and options this one continues with. */
  readonly after?: object;
  readonly invocation?: Partial<Invocation>;
}

interface Setting {
  readonly keys: MemoryKeys;
  readonly given: TestCloudOptions;
  /** Run → its `startedAt`, which its callees and retries share. */
  readonly startTimes: Map<string, string>;
}

const settings = new WeakMap<object, Setting>();
let lastRun = 0;

function cloudOver(setting: Setting, run: MemoryRun, invocation: Invocation, depth = 0): Cloud {
  const { key, ...place } = invocation;
  // These signs divide an address.
  const [plainId, node] = [place.id, place.node].map((text) => text.replaceAll(/[.~]/gu, '_'));
  const id = callAddress({
    executor: 'test',
    invocation: plainId ?? '',
    attempt: place.attempt,
    node: `${node}${place.retry === 0 ? '' : `~${place.retry}`}`,
  });
  const cloudOf = (keys: MemoryKeys, given: TestCloudOptions, part: string) =>
    cloudOver(
      { ...setting, keys, given },
      run,
      { ...place, node: place.node + part, retry: 0 },
      depth + 1,
    );
  const call = new MemoryCall({ ...setting, id, run, depth, cloudOf });
  const slot = openSlot({
    request(operation, values) {
      const reply = call.answer(parseRequest(operation, values));
      if (!(reply instanceof Promise)) return directReply(reply);
      const ticket = newTicket();
      void reply.then(replyTexts).then(([tag, ...texts]) => answerTicket(ticket, tag, texts));
      return ticket;
    },
    log(level, text) {
      call.log(level, text);
      return true;
    },
  });
  const made = makeCloud(slot, id);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the bridge leaves its members untyped
  const own = made as { secret: (name: string) => string; invocation: { startedAt: string } };
  const startedAt = setting.startTimes.get(place.id) ?? own.invocation.startedAt;
  setting.startTimes.set(place.id, startedAt);
  const secrets = secretsOf(setting.given.secrets, true);
  const secret = (name: string): string => {
    const found = secrets.get(name);
    return found?.isReadable === true ? found.value : own.secret(name);
  };
  const cloud = {
    ...made,
    secret,
    signal: (depth === 0 ? setting.given.signal : undefined) ?? new AbortController().signal,
    invocation: { ...own.invocation, ...place, startedAt, ...(key && { key }) },
  };
  settings.set(cloud, setting);
  return cloud;
}

export function testCloud(options: TestCloudOptions & CallOptions = {}): Cloud {
  const { after, invocation, ...own } = options;
  const earlier = after && settings.get(after);
  if (after !== undefined && earlier === undefined)
    throw new TypeError('testCloud: after is a cloud that testCloud has returned.');
  checkIndexes(own.indexes);
  const { keys = new MemoryKeys(), given: inherited } = earlier ?? {};
  for (const [key, value] of Object.entries(own.keys ?? {})) {
    keys.write({ type: 'delete', key });
    const write = writeOf(key, value);
    if (write !== undefined) keys.write(write);
  }
  const given = { ...inherited, ...own };
  lastRun += 1;
  const { id = `run${lastRun}`, node = 'test', attempt = 1, retry = 0, key } = invocation ?? {};
  const run = new MemoryRun(given.consistency ?? DEFAULT_LEVEL);
  const startTimes = earlier?.startTimes ?? new Map<string, string>();
  return cloudOver({ keys, given, startTimes }, run, {
    id,
    node,
    attempt,
    retry,
    ...(key && { key }),
  });
}
