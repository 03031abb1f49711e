/** The lines of a source around an error, cut so that the error's position fits a narrow panel. Pure. */

const CONTEXT_LINES = 2;
/** Characters that are kept on each side of the culprit, and of the culprit itself. */
const PART_LENGTH_MAX = 48;

/** The line terminators of JavaScript, by which errors count lines. */
const LINE_END = /\r\n|[\n\r\u2028\u2029]/u;
const WORD_OR_CHARACTER = /^(?:[\p{ID_Continue}$]+|.)/u;
const HALF_CHARACTERS = /^\p{Surrogate}|\p{Surrogate}$/gu;

/** A line in three parts. Only the failing line has more than `before`, and only if the column is known. */
export interface ExcerptLine {
  /** 1-based. */
  readonly number: number;
  readonly before: string;
  /** The word or character at the error's column. */
  readonly culprit?: string | undefined;
  readonly after?: string | undefined;
}

/** The excerpt for a 1-based position, without common indentation. Empty if the source has no such line. */
export function sourceExcerpt(
  source: string,
  line: number,
  column?: number,
): readonly ExcerptLine[] {
  const all = source.split(LINE_END);
  if (line > all.length) return [];
  const first = Math.max(0, line - 1 - CONTEXT_LINES);
  const texts = all.slice(first, line + CONTEXT_LINES);
  const indent = Math.min(...texts.map((text) => text.search(/\S/u)).filter((at) => at >= 0));
  return texts.map((whole, index) => {
    const number = first + index + 1;
    const text = whole.slice(indent);
    const at = number === line && column !== undefined ? column - 1 - indent : -1;
    const culprit = at < 0 ? undefined : WORD_OR_CHARACTER.exec(text.slice(at))?.[0];
    if (culprit === undefined) return { number, before: startOf(text, 3 * PART_LENGTH_MAX) };
    return {
      number,
      before: endOf(text.slice(0, at), PART_LENGTH_MAX),
      culprit: startOf(culprit, PART_LENGTH_MAX),
      after: startOf(text.slice(at + culprit.length), PART_LENGTH_MAX),
    };
  });
}

const startOf = (text: string, lengthMax: number): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax).replaceAll(HALF_CHARACTERS, '')}…` : text;

const endOf = (text: string, lengthMax: number): string =>
  text.length > lengthMax ? `…${text.slice(-lengthMax).replaceAll(HALF_CHARACTERS, '')}` : text;
