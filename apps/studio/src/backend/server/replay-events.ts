/** A second stream, for the events of some kinds from the start of the server's log. */
import { LiveStream, type LiveStreamOptions } from '@stormglass/client';
import type { DatedEvent } from '../backend.ts';

export function replayEvents(
  options: LiveStreamOptions,
  listener: (events: readonly DatedEvent[]) => void,
): () => void {
  const stream = new LiveStream(options);
  let cluster = '';
  let epochMs = 0;
  stream.subscribe((message) => {
    if (message.type === 'hello') cluster = message.cluster;
    // The stream pings before it subscribes, so each server's clock is known before its events.
    if (message.type === 'pong') epochMs = message.nowMs - message.at / 1_000;
    if (message.type !== 'events') return;
    listener(
      message.events.map((record) => ({
        id: `${cluster} ${record.seq}`,
        atMs: epochMs + record.at / 1_000,
        record,
      })),
    );
  });
  stream.open();
  return stream.close;
}
