/**
 * `stormglass/testing`: the bridge's own `cloud`, with its checks and its encoding of values, over keys in
 * memory. tools/launch/package/testing has the build that users import.
 */
import { NAME_PATTERN, unsignedPlaceholderOf } from '@stormglass/core';
import { makeCloud } from '../bridge/cloud.ts';
import { encode } from '../bridge/encode.ts';
import { answerTicket, connectHost, type HostCalls } from '../bridge/host.ts';
import { directReply, parseRequest, replyTexts } from '../calls/cloud-codec.ts';
import { type Deferred, MemoryCall, type TestCloudOptions } from './memory-call.ts';
import { MemoryKeys } from './memory-keys.ts';

const calls = new Map<number, MemoryCall>();
let lastTicket = 0;

const hostCalls: HostCalls = {
  request(slot, operation, ...values) {
    const reply = calls.get(slot)?.answer(parseRequest(operation, values));
    if (!(reply instanceof Promise)) return reply && directReply(reply);
    lastTicket += 1;
    const ticket = lastTicket;
    void reply.then(replyTexts).then(([tag, ...texts]) => answerTicket(ticket, tag, texts));
    return ticket;
  },
  log(slot, level, text) {
    calls.get(slot)?.log(level, text);
    return true;
  },
  placeholder: (name) =>
    NAME_PATTERN.test(name) ? unsignedPlaceholderOf(undefined, name) : undefined,
  settle: () => undefined,
};

function cloudOver(keys: MemoryKeys, given: TestCloudOptions): ReturnType<typeof makeCloud> {
  const slot = calls.size + 1;
  const id = `test#run${slot}.1.test`;
  const cloudOf = (forked: MemoryKeys, deferred: Deferred) =>
    cloudOver(forked, { ...given, ...deferred });
  calls.set(slot, new MemoryCall({ id, keys, given, cloudOf }));
  const cloud = makeCloud(slot, id);
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the bridge leaves its members untyped
  const placeholderOf = cloud.secret as (name: string) => string;
  const secrets = new Map(Object.entries(given.secrets ?? {}));
  return { ...cloud, secret: (name: string) => secrets.get(name) ?? placeholderOf(name) };
}

export function testCloud(options: TestCloudOptions = {}): ReturnType<typeof makeCloud> {
  connectHost(hostCalls);
  const keys = new MemoryKeys();
  for (const [key, given] of Object.entries(options.keys ?? {})) {
    const value = encode(`testCloud: the value of ${key}`, given);
    if (value !== undefined) keys.write({ type: 'put', key, value });
  }
  return cloudOver(keys, options);
}
