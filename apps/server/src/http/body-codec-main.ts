/**
 * The thread behind `BodyCodec`.
 */
import { answerTasks } from '@stormglass/node/thread';
import { packJsonText } from './msgpack.ts';
import { readBody, type BodyRead, type BodyToRead } from './read-body.ts';

export type CodecTask =
  | { readonly type: 'read'; readonly body: BodyToRead }
  | { readonly type: 'pack'; readonly text: string };

export type CodecAnswer =
  | { readonly type: 'read'; readonly read: BodyRead }
  | { readonly type: 'packed'; readonly bytes: Uint8Array };

answerTasks<CodecTask, CodecAnswer>((task) =>
  task.type === 'read'
    ? { type: 'read', read: readBody(task.body) }
    : { type: 'packed', bytes: packJsonText(task.text) },
);
