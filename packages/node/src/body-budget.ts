/**
 * Bounds the memory of large bodies (ADR 31). A body counts with the bytes that have arrived, so one that is
 * announced and never sent takes nothing. When it is whole it waits for its turn, since parsing and passing
 * it on takes several times its size.
 */
import type { Readable } from 'node:stream';
import type { Cancel, Timers } from '@stormglass/runtime';
import { nodeTimers } from './system-ports.ts';

const MEGABYTE = 1024 * 1024;
/** A body of up to this size never waits. */
export const SMALL_BODY_BYTES_MAX = 64 * 1024;
/** Beyond these bytes of bodies that have not had their turn, only those with a pass are read. */
const ARRIVED_BYTES_MAX = 48 * MEGABYTE;
/** Passes let some bodies finish when the parts of many have filled the room. */
const PASSES = 4;
/** Bodies whose turn has just begun. */
const FRESH_BYTES_MAX = 24 * MEGABYTE;
/** After this many ticks a body is taken to be parsed, so a function that waits holds up no other body. */
const FRESH_TICKS = 3;
/** All bodies that have had their turn and are still in use. */
const USED_BYTES_MAX = 256 * MEGABYTE;
const TICK_MS = 1_000;
/** While others wait, a body that brings less in each of so many ticks loses its pass. */
const SLOW = { bytes: 128 * 1024, ticks: 2 };
/** Only beyond these arrived bytes is it dropped instead, since a sender may just be busy for a moment. */
const STALLED_BYTES_MAX = 208 * MEGABYTE;
/** Dropping a smaller one would free too little, unless it has a pass. */
const DROPPED_BYTES_MIN = MEGABYTE;
/** A body is refused when it has waited so long in all. */
const WAITING_TICKS_MAX = 120;
/** So many chunks are joined, because a tiny one takes far more memory than it counts for. */
const LOOSE_CHUNKS_MAX = 1_024;

export type BodyRefusal = 'too-large' | 'too-slow' | 'no-room' | 'cut-off';

export interface ReceivedBody {
  /** The caller empties the list, which lives as long as `release`. After a refusal it ends the stream. */
  readonly chunks: Promise<Buffer[] | BodyRefusal>;
  /** Call when the body is no longer in use, or no longer wanted. */
  readonly release: () => void;
}

interface Body {
  readonly stream: Readable;
  readonly settle: (refusal?: BodyRefusal) => void;
  status: 'reading' | 'paused' | 'whole' | 'fresh' | 'used';
  bytes: number;
  /** The bytes at the last tick. */
  seenBytes: number;
  slowTicks: number;
  waitingTicks: number;
  freshTicks: number;
}

export class BodyBudget {
  readonly #timers: Pick<Timers, 'after'>;
  /** The large ones, oldest first. */
  readonly #bodies = new Set<Body>();
  readonly #passes = new Set<Body>();
  #arrivedBytes = 0;
  #passesGiven = 0;
  #cancelTick: Cancel | undefined;

  constructor(timers: Pick<Timers, 'after'> = nodeTimers) {
    this.#timers = timers;
  }

  /** The bytes of the large bodies that have had their turn, and their limit. */
  get usage(): { readonly used: number; readonly limit: number } {
    return {
      used: bytesOf([...this.#with('fresh'), ...this.#with('used')]),
      limit: USED_BYTES_MAX,
    };
  }

  /** Resolves when the body is whole and may be used. */
  receive(stream: Readable, bytesMax: number): ReceivedBody {
    const { promise, resolve } = Promise.withResolvers<Buffer[] | BodyRefusal>();
    const [joined, loose]: [Buffer[], Buffer[]] = [[], []];
    const onData = (chunk: Buffer): void => {
      if (body.bytes + chunk.length > bytesMax) return this.#remove(body, 'too-large');
      if (loose.push(chunk) >= LOOSE_CHUNKS_MAX) joined.push(Buffer.concat(loose.splice(0)));
      return this.#onArrived(body, chunk.length);
    };
    const onEnd = (): void => {
      body.status = 'whole';
      if (this.#bodies.has(body)) this.#advance();
      else body.settle();
    };
    const settle: Body['settle'] = (refusal) => {
      stream.off('data', onData).off('end', onEnd);
      const chunks = [...joined.splice(0), ...loose.splice(0)];
      resolve(refusal ?? chunks);
    };
    const counts = { bytes: 0, seenBytes: 0, slowTicks: 0, waitingTicks: 0, freshTicks: 0 };
    const body: Body = { stream, settle, status: 'reading', ...counts };
    const release = (): void => this.#remove(body, 'cut-off');
    if (stream.destroyed) release();
    else stream.on('data', onData).on('end', onEnd).on('error', release).resume();
    return { chunks: promise, release };
  }

  #onArrived(body: Body, bytes: number): void {
    body.bytes += bytes;
    if (body.bytes <= SMALL_BODY_BYTES_MAX) return;
    this.#arrivedBytes += this.#bodies.has(body) ? bytes : body.bytes;
    this.#bodies.add(body);
    this.#cancelTick ??= this.#timers.after(TICK_MS, () => this.#onTick());
    if (this.#arrivedBytes <= ARRIVED_BYTES_MAX || this.#passes.has(body)) return;
    if (this.#passes.size < PASSES) this.#passes.add(body);
    else {
      body.status = 'paused';
      body.stream.pause();
    }
  }

  #remove(body: Body, refusal: BodyRefusal): void {
    body.settle(refusal);
    if (!this.#bodies.delete(body)) return;
    if (body.status !== 'fresh' && body.status !== 'used') this.#arrivedBytes -= body.bytes;
    this.#passes.delete(body);
    this.#advance();
    if (this.#bodies.size > 0) return;
    this.#cancelTick?.();
    this.#cancelTick = undefined;
  }

  #with(status: Body['status']): Body[] {
    return [...this.#bodies].filter((body) => body.status === status);
  }

  #advance(): void {
    let freshBytes = bytesOf(this.#with('fresh'));
    let usedBytes = freshBytes + bytesOf(this.#with('used'));
    for (const body of this.#with('whole')) {
      const fits = freshBytes === 0 || freshBytes + body.bytes <= FRESH_BYTES_MAX;
      if (!fits || usedBytes + body.bytes > USED_BYTES_MAX) break;
      freshBytes += body.bytes;
      usedBytes += body.bytes;
      this.#arrivedBytes -= body.bytes;
      this.#passes.delete(body);
      body.status = 'fresh';
      body.settle();
    }
    this.#resumePaused();
  }

  #resumePaused(): void {
    const paused = this.#with('paused');
    const hasRoom = this.#arrivedBytes <= ARRIVED_BYTES_MAX;
    const count = hasRoom ? paused.length : PASSES - this.#passes.size;
    for (let resumed = 0; resumed < count; resumed += 1) {
      // Every other pass goes to the newest, which would otherwise wait until each stalled one is found out.
      const body = hasRoom || this.#passesGiven % 2 === 0 ? paused.shift() : paused.pop();
      if (body === undefined) return;
      if (!hasRoom) {
        this.#passes.add(body);
        this.#passesGiven += 1;
      }
      body.status = 'reading';
      body.stream.resume();
    }
  }

  #onTick(): void {
    this.#cancelTick = this.#timers.after(TICK_MS, () => this.#onTick());
    const isCrowded = this.#with('paused').length > 0;
    const refused: [Body, BodyRefusal][] = [];
    for (const body of this.#bodies) {
      const { status } = body;
      const isSlow = status === 'reading' && body.bytes - body.seenBytes < SLOW.bytes;
      body.seenBytes = body.bytes;
      body.slowTicks = isSlow ? body.slowTicks + 1 : 0;
      if (status === 'paused' || status === 'whole') body.waitingTicks += 1;
      if (status === 'fresh') body.freshTicks += 1;
      if (body.freshTicks >= FRESH_TICKS) body.status = 'used';
      const isInTheWay = isCrowded && (body.bytes >= DROPPED_BYTES_MIN || this.#passes.has(body));
      if (isInTheWay && body.slowTicks >= SLOW.ticks) {
        if (this.#arrivedBytes > STALLED_BYTES_MAX) refused.push([body, 'too-slow']);
        else this.#passes.delete(body);
      } else if (body.waitingTicks > WAITING_TICKS_MAX) refused.push([body, 'no-room']);
    }
    for (const [body, refusal] of refused) this.#remove(body, refusal);
    this.#advance();
  }
}

const bytesOf = (bodies: readonly Body[]): number =>
  bodies.reduce((sum, { bytes }) => sum + bytes, 0);
