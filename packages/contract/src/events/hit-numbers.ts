/**
 * Numbers for the versions of plain hits, so that a link or a block has the text of each only once.
 *
 * After its tab, a hit is its text, a number with the text that it stands for from now on, or only that
 * number. A number holds within one link or one block. Whoever reads it there puts the text back.
 */
import { copyOfText } from '@stormglass/core';
import { HIT_SEPARATOR } from './run-line.ts';

/** The numbers are given again when all are taken. Both limits bound the memory of a reader. */
const NUMBERS_MAX = 8_192;
const NUMBERED_LENGTH_MAX = 1_024;

export class HitNumbers {
  /** Each number with its tab. */
  readonly #numbers = new Map<string, string>();

  /** The part of a line that follows its head. The reader must get all results, in their order. */
  write(hits: readonly string[]): string {
    let text = '';
    for (const hit of hits) text += this.#numbers.get(hit) ?? this.#introduce(hit);
    return text;
  }

  #introduce(hit: string): string {
    if (hit.length > NUMBERED_LENGTH_MAX) return HIT_SEPARATOR + hit;
    if (this.#numbers.size === NUMBERS_MAX) this.#numbers.clear();
    const number = `${HIT_SEPARATOR}${this.#numbers.size}`;
    this.#numbers.set(hit, number);
    return number + hit;
  }
}

/** The reader of one {@link HitNumbers}. */
export class NumberedHits {
  readonly #texts = new Map<string, string>();

  /** The text of a run line in its parts; `undefined` if it has a number that was never introduced. */
  read(text: string): { readonly head: string; readonly hits: readonly string[] } | undefined {
    const parts = text.split(HIT_SEPARATOR);
    const hits: string[] = [];
    for (let index = 1; index < parts.length; index += 1) {
      const part = parts[index] ?? '';
      const hit = this.#texts.get(part) ?? this.#learn(part);
      if (hit === undefined) return undefined;
      hits.push(hit);
    }
    return { head: parts[0] ?? '', hits };
  }

  #learn(part: string): string | undefined {
    const start = part.indexOf('"');
    if (start === 0) return part;
    const number = Number(part.slice(0, start));
    const isNumber = Number.isInteger(number) && number >= 0 && number < NUMBERS_MAX;
    if (start < 0 || !isNumber || part.length - start > NUMBERED_LENGTH_MAX) return undefined;
    // A slice would keep its whole batch alive.
    const hit = copyOfText(part.slice(start));
    this.#texts.set(String(number), hit);
    return hit;
  }
}
