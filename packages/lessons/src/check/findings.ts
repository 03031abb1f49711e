/**
 * Collects the problems of one lesson file, each with its line.
 */
import { ScheduleError } from '@stormglass/simulator/scripted';
import type { Claim } from '../format/claim.ts';
import type { LessonProblem } from '../format/lesson.ts';
import { runsOf } from '../format/program-parts.ts';
import { linesOf, quoted, tidyNotation } from '../format/text.ts';

export class Findings {
  readonly problems: LessonProblem[] = [];
  readonly #notation: readonly (string | undefined)[];

  constructor(file: string) {
    this.#notation = linesOf(file).map(({ text }) => tidyNotation(text).split(' →')[0]);
  }

  add(line: number, detail: string): void {
    if (this.problems.some((each) => each.line === line && each.detail === detail)) return;
    this.problems.push({ line, detail });
  }

  /** Adds a problem at a line of notation that stands below `lineNumber`. */
  addAt(notation: string | undefined, lineNumber: number, detail: string): void {
    const index = this.#notation.indexOf(notation, lineNumber);
    this.add(index === -1 ? lineNumber : index + 1, detail);
  }

  /** Plays lines that stand below `lineNumber`. If one cannot be played, adds it and returns `undefined`. */
  async play<T>(
    lines: readonly string[],
    lineNumber: number,
    play: (lines: readonly string[]) => Promise<T>,
  ): Promise<T | undefined> {
    try {
      return await play(lines);
    } catch (error) {
      if (!(error instanceof ScheduleError)) throw error;
      this.addAt(lines[error.lineIndex], lineNumber, error.message);
      return undefined;
    }
  }

  /** A claim about a misspelt run, key or value is never true, so a `never` would pass unnoticed. */
  checkNames(claim: Claim, lineNumber: number, lines: readonly string[]): void {
    const runs = runsOf(lines.map((line) => line.replace(/^maybe /u, '')));
    const words = new Set(
      lines.flatMap((line) => line.replace(/(warm|evict) \S+?:/u, '').split(/[ =,]/u)),
    );
    for (const condition of claim.alternatives.flat()) {
      if ('run' in condition && !runs.includes(condition.run)) {
        this.add(
          lineNumber,
          `There is no run ${quoted(condition.run)}. Use one of ${runs.join(', ')}.`,
        );
      }
      if ('key' in condition && !words.has(condition.key)) {
        this.add(
          lineNumber,
          `No line uses the key ${quoted(condition.key)}. Correct its spelling.`,
        );
      }
      const values = 'value' in condition ? condition.value.split(/[,|]/u) : [];
      for (const value of values) {
        // Numbers can be computed, so they need not stand in any line.
        if (words.has(value) || /^(?:\*|nothing|-?[\d.]+)$/u.test(value)) continue;
        this.add(lineNumber, `No line writes the value ${quoted(value)}. Correct its spelling.`);
      }
    }
  }
}
