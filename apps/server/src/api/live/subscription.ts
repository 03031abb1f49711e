/**
 * Turns the event log into the frames for one viewer.
 */
import type { Up } from '@stormglass/contract';
import type { EventHead, EventLog } from '@stormglass/control';
import type { Image, ImageSource } from '../../adapters/cluster/cluster-image.ts';

export const RECORDS_IN_FRAME_MAX = 512;
/** A frame ends with the record that brings it to this many characters. */
const FRAME_LENGTH_MAX = 256 * 1024;
/** The most records examined in one scan. */
const RECORDS_SCANNED_MAX = 8_192;

type Subscribe = Omit<Extract<Up, { type: 'subscribe' }>, 'type'>;
export type Filter = Pick<Subscribe, 'invocation' | 'kinds'>;

function matcher({ invocation, kinds }: Filter): (head: EventHead) => boolean {
  const wanted = kinds && new Set(kinds);
  return (head) =>
    (wanted === undefined || wanted.has(head.kind)) &&
    (invocation === undefined || head.invocation === invocation);
}

/** A viewer's filter and cursor. If the log overtakes the cursor, the viewer gets a `gap` frame. */
export class Subscription {
  readonly #log: EventLog;
  readonly #images: ImageSource;
  readonly #filter: Filter;
  readonly #matches: (head: EventHead) => boolean;
  /** All events up to this `seq` have been sent or skipped. */
  #cursor: number;
  /** `owed` until the image is requested, `awaited` until it is ready. No events are sent meanwhile. */
  #image: 'none' | 'owed' | 'awaited' | Image = 'none';
  readonly #onImage: () => void;

  /**
   * With `since`, replays the events after that number; otherwise sends only new events.
   * @param onImage called when a requested image is ready to be sent
   */
  constructor(
    log: EventLog,
    images: ImageSource,
    { since, image, ...filter }: Subscribe,
    onImage: () => void,
  ) {
    this.#log = log;
    this.#images = images;
    this.#filter = filter;
    this.#onImage = onImage;
    this.#matches = matcher(filter);
    this.#cursor = since ?? log.newest;
    if (image === true && filter.invocation === undefined) this.#image = 'owed';
    if (this.#cursor > log.newest) {
      // The number is from before a restart, so the viewer's state is invalid.
      this.#cursor = log.newest;
      if (filter.invocation === undefined) this.#image = 'owed';
    }
  }

  /** The next frame as JSON text; `undefined` if there is none yet. */
  readonly next = (): string | undefined => {
    if (this.#image !== 'none') return this.#nextImage(this.#image);
    if (this.#cursor + 1 < this.#log.oldest) return this.#gap();
    return this.#events();
  };

  #gap(): string {
    const from = this.#cursor + 1;
    if (this.#filter.invocation === undefined) {
      // The image that follows contains everything up to now.
      this.#cursor = this.#log.newest;
      this.#image = 'owed';
    } else {
      this.#cursor = this.#log.oldest - 1;
    }
    return JSON.stringify({ type: 'gap', from, to: this.#cursor });
  }

  #nextImage(image: 'owed' | 'awaited' | Image): string | undefined {
    if (image === 'awaited') return undefined;
    if (image === 'owed') {
      this.#image = 'awaited';
      this.#images.request((ready) => {
        this.#image = ready;
        this.#onImage();
      });
      return undefined;
    }
    this.#image = 'none';
    const { seq, view } = image;
    this.#cursor = seq;
    return JSON.stringify({ type: 'image', seq, view });
  }

  #events(): string | undefined {
    while (this.#cursor < this.#log.newest) {
      const texts = this.#scan();
      if (texts.length > 0) return `{"type":"events","events":[${texts.join(',')}]}`;
    }
    return undefined;
  }

  #scan(): readonly string[] {
    const texts: string[] = [];
    const end = Math.min(this.#log.newest, this.#cursor + RECORDS_SCANNED_MAX);
    let length = 0;
    while (this.#cursor < end && texts.length < RECORDS_IN_FRAME_MAX && length < FRAME_LENGTH_MAX) {
      const seq = this.#cursor + 1;
      const head = this.#log.head(seq);
      if (head !== undefined && this.#matches(head)) {
        const text = this.#log.text(seq) ?? '';
        texts.push(text);
        length += text.length;
      }
      this.#cursor = seq;
    }
    return texts;
  }
}
