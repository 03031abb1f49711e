/**
 * Writes a run line; `run-line.ts` has the format.
 */
import { type InvocationId, segmentOfId, type SpaceId } from '@stormglass/core';
import type { PlainHit, PlainHits, ReadSummary } from './plain-hits.ts';
import { lineEvents, namesOf, PLAIN_HIT, type ReadOutcome } from './run-line.ts';
import type { EventKind } from './runtime-event.ts';

/** An event that {@link fitsRunLine}. */
export interface EventOfRun {
  readonly kind: EventKind;
  readonly invocation: InvocationId;
  readonly space?: SpaceId | undefined;
  readonly outcome?: ReadOutcome | undefined;
}

interface Layout {
  readonly letter: string;
  /** The bit of each field. */
  readonly bits: ReadonlyMap<string, number>;
}

/** By the outcome of a read, and otherwise by kind. */
const layouts = new Map<string, Layout>(
  Object.entries(lineEvents).map(([letter, meaning]) => [
    letter === PLAIN_HIT ? letter : (meaning.outcome ?? meaning.kind),
    { letter, bits: new Map(namesOf(meaning).map((name, index) => [name, 1 << index])) },
  ]),
);

export const fitsRunLine = <Event extends { readonly kind: EventKind }>(
  event: Event,
): event is Event & EventOfRun =>
  (event.kind === 'cache.read' || layouts.has(event.kind)) && 'invocation' in event;

/**
 * The last hit on each state. The same string for the next lets a link and a block look it up immediately.
 */
const lastHits = new WeakMap<ReadSummary, Pick<PlainHit, 'key' | 'rule'> & { text: string }>();

function textOfHit({ key, rule, summary }: PlainHit): string {
  const text = JSON.stringify({ key, rule, ...summary, found: summary.version }).slice(1, -1);
  lastHits.set(summary, { key, rule, text });
  return text;
}

export class RunLineWriter {
  readonly at: number;
  /** The id of the run, also in a later segment. */
  readonly run: InvocationId;
  readonly space: SpaceId | undefined;
  readonly hits: string[] = [];
  letters = '';
  readonly #values: unknown[] = [];
  readonly #last = new Map<string, unknown>();

  constructor(at: number, { invocation, space }: Pick<EventOfRun, 'invocation' | 'space'>) {
    this.at = at;
    this.run = invocation.includes('~') ? segmentOfId(invocation).run : invocation;
    this.space = space;
    this.#last.set('invocation', this.run);
  }

  /** The text before the hits. Workers put `space` first, as in the text of a single event. */
  get head(): string {
    return JSON.stringify({ space: this.space, events: this.letters, fields: this.#values });
  }

  /** The event's values must not change afterwards. */
  add(at: number, event: EventOfRun, form: string = event.outcome ?? event.kind): void {
    const layout = layouts.get(form);
    if (layout === undefined) throw new Error(`A run line has no letter for ${form}`);
    const values = this.#values;
    const start = values.push(at - this.at, 0, 0) - 2;
    let present = 0;
    let changed = 0;
    this.letters += layout.letter;
    for (const name in event) {
      const value: unknown = Reflect.get(event, name);
      if (value === undefined || name === 'kind' || name === 'space') continue;
      const bit = layout.bits.get(name) ?? 0;
      if (bit <= present) {
        this.#replaceByWhole(start, event);
        return;
      }
      present |= bit;
      if (this.#last.get(name) === value) continue;
      this.#last.set(name, value);
      changed |= bit;
      values.push(name === 'key' ? { key: value } : value);
    }
    values[start] = present;
    values[start + 1] = changed;
  }

  /** The reader does not see the values that were undone, so none counts as said any more. */
  #replaceByWhole(start: number, event: EventOfRun): void {
    this.#values.length = start;
    this.#values.push(0, { ...event, space: undefined });
    this.#last.clear();
  }

  addHits(at: number, { shared, hits }: PlainHits): void {
    this.add(at, shared, PLAIN_HIT);
    this.letters += PLAIN_HIT.repeat(hits.length - 1);
    let required: Record<number, unknown> | undefined;
    let index = 0;
    for (const hit of hits) {
      const last = lastHits.get(hit.summary);
      this.hits.push(last?.key === hit.key && last.rule === hit.rule ? last.text : textOfHit(hit));
      if (hit.required !== undefined) (required ??= {})[index] = hit.required;
      index += 1;
    }
    this.#values.push(hits.length, required ?? 0);
  }
}
