/**
 * The committed `cloud.resume` and `cloud.cancel` of a play. Each waits for its step, as a note waits in
 * storage's outbox for the controller.
 */
import { formatMove, type LabChoice, type Move } from '@stormglass/contract/lab';
import { segmentOfId } from '@stormglass/core';
import type { MessageOf, SignalNote } from '@stormglass/runtime';
import type { Envelope } from '@stormglass/simulator';
import type { Recorder } from './recorder.ts';

export type SignalMove = Extract<Move, { kind: 'signal' }>;

interface Sent {
  readonly note: SignalNote;
  readonly choice: LabChoice;
}

type Notes = NonNullable<MessageOf<'storage.commit'>['starts']>;

export class Signals {
  readonly #recorder: Recorder;
  readonly #isPlayed: (run: string) => boolean;
  /** By sender and request, the notes of the commits that have no answer yet. */
  readonly #committing = new Map<string, Notes>();
  /** A new attempt flushes a note again under its id. */
  readonly #ids = new Set<string>();
  /** Oldest first. */
  readonly #waiting = new Set<Sent>();

  constructor(recorder: Recorder, isPlayed: (run: string) => boolean) {
    this.#recorder = recorder;
    this.#isPlayed = isPlayed;
  }

  get isEmpty(): boolean {
    return this.#waiting.size === 0;
  }

  onMessage({ to, message }: Envelope): void {
    if (message.type === 'storage.commit' && message.starts !== undefined)
      this.#committing.set(`${message.from} ${message.request}`, message.starts);
    if (message.type !== 'storage.write-result' || this.#committing.size === 0) return;
    const notes = this.#committing.get(`${to} ${message.request}`) ?? [];
    this.#committing.delete(`${to} ${message.request}`);
    if (message.failure !== undefined) return;
    for (const note of notes) {
      if (note.kind === 'signal' && this.#isPlayed(note.run)) this.#add(note);
      else this.#recorder.addBlindSpot(note.kind);
    }
  }

  /** The signals of one call reach a run in their order. Others have no order. */
  choices(): LabChoice[] {
    return this.#firsts().map(({ choice }) => choice);
  }

  /** Removes the signal that the move names, if it can come next. */
  take(move: SignalMove): Sent | undefined {
    const sent = this.#firsts().find(({ choice }) => choice.line === formatMove(move));
    if (sent !== undefined) this.#waiting.delete(sent);
    return sent;
  }

  #firsts(): Sent[] {
    const lines = Map.groupBy(this.#waiting, ({ note }) => `${callOf(note)} ${note.run}`);
    return [...lines.values()].flatMap((line) => line.slice(0, 1));
  }

  #add(note: SignalNote): void {
    if (this.#ids.has(note.id)) return;
    this.#ids.add(note.id);
    const action = note.resume === undefined ? 'cancel' : 'resume';
    const move = { kind: 'signal', from: callOf(note), run: note.run, action } as const;
    const choice = { line: formatMove(move), move, sentAtStep: this.#recorder.step };
    this.#waiting.add({ note, choice });
  }
}

const callOf = ({ segment, call }: SignalNote): string =>
  `${segmentOfId(segment).run}.${call.node}`;
