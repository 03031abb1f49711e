/**
 * The other end of Python's `memory_cloud`: the JavaScript test kit's keys, behind the worker's own frames.
 */
import { Socket } from 'node:net';
import { MemoryCall } from '../javascript/testing/memory-call.ts';
import { MemoryKeys } from '../javascript/testing/memory-keys.ts';
import { cloudOf, replyFields, requestOf } from './cloud-calls.ts';
import { OutgoingFrame, readFrames } from './wire.ts';

const id = 'test#run1.1.test';
const socket = new Socket({ fd: 0 });
const call = new MemoryCall({ id, keys: new MemoryKeys(), given: {}, cloudOf: () => undefined });
const cloud = cloudOf(id);

readFrames(socket, async ([, ...fields]) => {
  const frame = new OutgoingFrame();
  const answer = (...texts: readonly string[]) =>
    frame.send(socket, '"reply"', Number(fields[0]), ...texts);
  try {
    const request = requestOf(
      cloud,
      String(fields[1]),
      fields.slice(2),
      (name) => `secret-${name}--`,
    );
    if (request.type === 'known') answer('"values"', JSON.stringify([request.value]));
    else answer(...replyFields(await call.answer(request), frame, Number(fields[0])));
  } catch (error) {
    answer('"misused"', JSON.stringify(Object(error).message));
  }
});
