/**
 * The thread behind `BodyCodec`.
 */
import type { Result } from '@stormglass/core';
import { answerTasks } from '@stormglass/node/thread';
import { packJsonText } from './msgpack.ts';
import { readBody, type BodyRead, type BodyToRead } from './read-body.ts';
import { type Content, type ContentToRead, readContent } from './read-content.ts';

export type CodecTask =
  | { readonly type: 'content'; readonly body: ContentToRead }
  | { readonly type: 'read'; readonly body: BodyToRead }
  | { readonly type: 'pack'; readonly text: string };

export type CodecAnswer =
  | { readonly type: 'content'; readonly read: Result<Content> }
  | { readonly type: 'read'; readonly read: BodyRead }
  | { readonly type: 'packed'; readonly bytes: Uint8Array };

answerTasks<CodecTask, CodecAnswer>((task) => {
  if (task.type === 'content') return { type: 'content', read: readContent(task.body) };
  return task.type === 'read'
    ? { type: 'read', read: readBody(task.body) }
    : { type: 'packed', bytes: packJsonText(task.text) };
});
