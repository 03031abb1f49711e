/**
 * Values that enter an isolate in their decoded form.
 */
import { must } from '@stormglass/core';
import type { CloudReply } from '@stormglass/runtime';
import ivm from 'isolated-vm';
import { afterAll, expect, test } from 'vitest';
import { decodeForIsolates } from './decoded-value.ts';
import { createIsolateHost } from './isolate-host.ts';
import { defineFunction } from './testkit/define-function.ts';
import { HostStage } from './testkit/describe-function-host-contract.ts';

const stage = new HostStage(createIsolateHost());
afterAll(() => stage.host.close());

const base64 = (length: number) => Buffer.alloc(length, 'stormglass\u00FF').toString('base64');
const bytes = (length: number) => `{"$bytes":"${base64(length)}"}`;
const long = 'a'.repeat(5_000);
const integers = '7,-1,'.repeat(1_000);
const decode = (text: string) => must(decodeForIsolates(text), 'the value has a decoded form');
const answering = (reply: CloudReply) => ({
  answer: (_request: unknown, send: (reply: CloudReply) => void) => send(reply),
});
/** With a wrong text, so that only the decoded form gives the right value. */
const decodedReply = (text: string): CloudReply => ({
  status: 'values',
  values: ['null'],
  decoded: [decode(text)],
});

const describeAndChange = defineFunction(`
  function visit(value) {
    if (typeof value !== 'object' || value === null) return Object.is(value, -0) ? '-0' : value;
    const entries = Object.entries(value).map(([name, field]) => [name, visit(field)]);
    for (const [name] of entries) value[name] = 0;
    return [value.constructor.name, value.buffer?.byteLength, entries];
  }
  export default async (given, cloud) => JSON.stringify(visit(given ?? (await cloud.get('k'))))`);

test.each([
  ['bytes', bytes(3_100)],
  ['text', JSON.stringify(`${long}"[1]\n€\uD800\\`)],
  ['integers', `[${integers}2147483647]`],
  ['other numbers', `[[${integers}-0],[${integers}2147483648],[${integers}1.5e-7]]`],
  ['nested leaves', `{"a\\\\":[${bytes(4_000)},${bytes(2)}],"__proto__":"${long}","1":"#0 1"}`],
  ['what is no leaf', `{"${long}":[${integers}null],"b":${bytes(9_000)}}`],
  [
    'what only looks like bytes',
    `[{"$bytes":"${long}-_aa"},{"$bytes":"${long}ab=="},{"$bytes":"${long}","n":1},"${long}"]`,
  ],
  ['JSON with spaces', `{ "${long}" : { "$bytes": "${base64(5_000)}" } }`],
])('[HOST17] %s: each reader gets a copy of what the text gives', async (_name, text) => {
  const expected = await stage.result(describeAndChange, { arguments: [text] });
  const decoded = [decode(text)];
  const reply: CloudReply = { status: 'values', values: ['null'], decoded };
  const asArgument = { arguments: ['null'], decodedArguments: decoded };
  expect(await stage.result(describeAndChange, asArgument)).toBe(expected);
  expect(await stage.result(describeAndChange, answering(reply))).toBe(expected);
  const later = await stage.result(describeAndChange, {
    answer: (_request, send) => queueMicrotask(() => send(reply)),
  });
  expect(later).toBe(expected);
});

test('[HOST17] a form counts its memory, and once that is freed a reader gets the text', async () => {
  const text = `[${bytes(90_000)},"€${long}"]`;
  const decoded = decode(text);
  expect(decoded.bytes).toBeGreaterThan(100_000);
  expect(decoded.bytes).toBeLessThan(102_000);
  const { promise: asked, resolve } = Promise.withResolvers<(reply: CloudReply) => void>();
  const get = defineFunction(`export default (cloud) => cloud.get(['a', 'b', 'c'])`);
  const result = stage.result(get, { answer: (_request, send) => resolve(send) });
  const heldBytes = ivm.ExternalCopy.totalExternalSize;
  decoded.release();
  // This total leaves out buffers.
  expect(heldBytes - ivm.ExternalCopy.totalExternalSize).toBeGreaterThan(10_000);
  (await asked)({
    status: 'values',
    values: [text, '1', 'null'],
    decoded: [decoded, undefined, decode(`"${long}"`)],
  });
  expect(await result).toEqual([JSON.parse(text), 1, long]);
});

test('a value that is mostly small fields stays text', () => {
  expect(decodeForIsolates(`[${'{"a":[1]},'.repeat(1_000)}"${long}"]`)).toBeUndefined();
});

test.each([
  ['bytes', bytes(1_000_000)],
  ['text', `"${long.repeat(200)}"`],
  ['numbers', `[${integers.repeat(60)}1]`],
])("[HOST17] decoded %s count towards the function's memory", async (_name, text) => {
  const reads = defineFunction(
    `export default async (kept, cloud) => {
    const values = [];
    for (let n = 0; n < 60; n += 1) values[n % kept] = await cloud.get('k');
    return values.length;
  }`,
    { timeoutMs: 60_000 },
  );
  const call = answering(decodedReply(text));
  expect((await stage.failure(reads, { ...call, arguments: ['60'] })).type).toBe('memory-limit');
  expect(await stage.result(reads, { ...call, arguments: ['2'] })).toBe(2);
});
