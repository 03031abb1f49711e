/**
 * Passes the parts of a streamed response to the host. While the host lets the function run ahead, an earlier
 * part is still under way, so the parts of that time cross together.
 */
import { noteChunk } from './hang-up.ts';
import { type Read, sendRequest } from './host.ts';
import { now, subscribe } from './primordials.ts';

/** The host bounds how far a function runs ahead, so it must hear of the parts this soon. */
export const HELD_LENGTH_MAX = 4_096;
const HELD_MS_MAX = 2;

/** Joins short parts into the text of one chunk. */
export interface Gatherer<Part> {
  readonly kind: 'event' | 'bytes';
  /** Returns false, and adds nothing, if the part does not fit. */
  readonly add: (part: Part) => boolean;
  /** Removes all parts. `undefined` if there are none. */
  readonly take: () => string | undefined;
  readonly textOf: (part: Part) => string;
}

export interface PartSender<Part> {
  /** Gives whether the caller still listens, as far as that is known. */
  readonly send: (part: Part) => boolean | Promise<boolean>;
  /** Resolves when every part has been sent, or the caller has hung up. */
  readonly drain: () => Promise<void>;
}

const ignore = (): void => undefined;

export function partSender<Part>(slot: number, held: Gatherer<Part>): PartSender<Part> {
  const { kind } = held;
  let isOpen = true;
  let holdsUntilMs = 0;
  /** Ends with the round trip during which parts are held. They then leave, also if no further one comes. */
  let roundTrip: Promise<unknown> | undefined;

  const onReply: Read<boolean> = (_tag, texts) => {
    isOpen &&= texts[0] === 'true';
    holdsUntilMs = isOpen && texts[1] === 'ahead' ? now() + HELD_MS_MAX : 0;
    return isOpen;
  };
  const passHeld = (): void => {
    const text = held.take();
    // Only a part that is too large is refused, and no such part is held.
    if (text !== undefined)
      void subscribe(sendRequest(slot, 'chunk', [kind, text], onReply), ignore, ignore);
  };
  const askDrain = (then: () => void): Promise<void> =>
    sendRequest(slot, 'chunk', ['drain'], (tag, texts) => {
      onReply(tag, texts);
      then();
    });
  const awaitRoundTrip = (): void => {
    let isOver = false;
    const asked = askDrain(() => {
      isOver = true;
      roundTrip = undefined;
      passHeld();
    });
    if (!isOver) roundTrip = subscribe(asked, ignore, ignore);
  };

  return {
    send(part) {
      if (!isOpen) return false;
      if (now() < holdsUntilMs && held.add(part)) {
        if (roundTrip === undefined) awaitRoundTrip();
        return true;
      }
      passHeld();
      noteChunk(slot);
      return sendRequest(slot, 'chunk', [kind, held.textOf(part)], onReply);
    },
    async drain() {
      passHeld();
      if (roundTrip !== undefined) await roundTrip;
      await askDrain(ignore);
    },
  };
}
