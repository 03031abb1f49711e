/**
 * Passes the parts of a streamed response to the host. While the host lets the function run ahead, an earlier
 * part is still under way, so the parts of that time cross together.
 */
import { noteChunk } from './hang-up.ts';
import { type Read, sendRequest } from './host.ts';
import { now, subscribe } from './primordials.ts';

/** Neither JSON nor base64 has this character. */
export const PART_SEPARATOR = '\0';

/** The host bounds how far a function runs ahead, so it must hear of the parts this soon. */
const HELD_LENGTH_MAX = 4_096;
const HELD_MS_MAX = 2;

export interface PartSender {
  /** Gives whether the caller still listens, as far as that is known. */
  readonly send: (text: string) => boolean | Promise<boolean>;
  /** Resolves when every part has been sent, or the caller has hung up. */
  readonly drain: () => Promise<void>;
}

const ignore = (): void => undefined;

export function partSender(slot: number, kind: 'event' | 'bytes'): PartSender {
  let isOpen = true;
  let held: string | undefined;
  let holdsUntilMs = 0;
  /** Ends with the round trip during which parts are held. They then leave, also if no further one comes. */
  let roundTrip: Promise<unknown> | undefined;

  const onReply: Read<boolean> = (_tag, texts) => {
    isOpen &&= texts[0] === 'true';
    holdsUntilMs = isOpen && texts[1] === 'ahead' ? now() + HELD_MS_MAX : 0;
    return isOpen;
  };
  const passHeld = (): void => {
    const text = held;
    held = undefined;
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
    send(text) {
      if (!isOpen) return false;
      if (now() < holdsUntilMs && (held?.length ?? 0) + text.length < HELD_LENGTH_MAX) {
        held = held === undefined ? text : held + PART_SEPARATOR + text;
        if (roundTrip === undefined) awaitRoundTrip();
        return true;
      }
      passHeld();
      noteChunk(slot);
      return sendRequest(slot, 'chunk', [kind, text], onReply);
    },
    async drain() {
      passHeld();
      if (roundTrip !== undefined) await roundTrip;
      await askDrain(ignore);
    },
  };
}
