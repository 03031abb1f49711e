/**
 * Looks for typed text in a run's arguments and output. People type what a list shows, what they sent, or
 * the bare value, so a value is compared in each of these spellings.
 */
import { stripVTControlCharacters } from 'node:util';
import { argumentsLine, inputFieldsOf } from '@stormglass/contract';
import { foldText } from '@stormglass/core';
import {
  type Boundaries,
  maskLinks,
  type RunFilter,
  type RunRecord,
  shownRun,
} from '@stormglass/control';

/** Pages show any white space as one blank, and JSON means the same with spaces around its punctuation. */
const comparable = (text: string): string =>
  foldText(text)
    .replaceAll(/\s{2,}|[^\S ]/gu, ' ')
    .replaceAll(/ (?:(?=[:,{}[\]])|(?<=[:,{}[\]] ))/gu, '');

const ESCAPE = /\\(?:u[\da-fA-F]{4}|["\\/bfnrt])/gu;
const ESCAPE_OR_QUOTE = new RegExp(`${ESCAPE.source}|"`, 'gu');
const characterOf = (escape: string): string => String(JSON.parse(`"${escape}"`));

const QUOTED_NAME = /(?<=[{,])"([^"\\]{1,200})":/gu;

/** JSON text as it is and with bare names, each also with its escapes resolved; then without any quotes. */
function* spellingsOf(json: string): Generator<string> {
  yield json;
  const withBareNames = json.replaceAll(QUOTED_NAME, '$1:');
  if (withBareNames !== json) yield withBareNames;
  if (!json.includes('\\')) {
    yield json.replaceAll('"', '');
    return;
  }
  for (const text of new Set([json, withBareNames])) yield text.replaceAll(ESCAPE, characterOf);
  yield json.replaceAll(ESCAPE_OR_QUOTE, (found) => (found === '"' ? '' : characterOf(found)));
}

function* spellingsOfArguments(json: string, { program }: RunRecord): Generator<string> {
  if (json === '') return;
  yield* spellingsOf(json);
  const args: Readonly<Record<string, unknown>> = JSON.parse(json);
  yield* spellingsOf(argumentsLine(args, program.kind));
  // The studio calls a run by its fields, as in `id 1042`.
  yield inputFieldsOf(args, program.kind)
    .flatMap(([name, value]) =>
      typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
        ? `${name} ${value}`
        : [],
    )
    .join(' ');
}

interface StoredProblem {
  readonly type: string;
  readonly detail: string;
  readonly error?: { readonly name: string; readonly message: string };
}

/** Leaves out the stack and the field names, which would match nearly every failed run. */
function sentencesOfProblem(json: string): readonly string[] {
  const { type, detail, error }: StoredProblem = JSON.parse(json);
  const thrown = error === undefined ? [] : [`${error.name}: ${error.message}`];
  return [...thrown, detail, type].flatMap((sentence) => [
    stripVTControlCharacters(sentence),
    JSON.stringify(sentence),
  ]);
}

const NAME_END = /[\p{L}\p{N}_$]$/u;
const MORE_OF_NUMBER = /^(?:\.?\d|e[+-])/u;

type SearchOptions = Boundaries & Pick<RunFilter, 'masksLinks'>;

export class TextSearch {
  readonly #parts: readonly string[];
  /** The words of each part. They are the same in every spelling. */
  readonly #words: readonly (readonly string[])[];
  readonly #options: SearchOptions;

  constructor(typed: string, options: SearchOptions = {}) {
    // A list ends a shortened value with an ellipsis.
    const text = typed.trim().replace(/(?<=.)…$/su, '') || typed;
    // Some JSON writers escape slashes and all that is not ASCII. The stored text does not.
    const decoded = text.replaceAll(ESCAPE, (sequence) =>
      /^\\[u/]/u.test(sequence) ? characterOf(sequence) : sequence,
    );
    this.#parts = [...new Set([text, decoded].map(comparable))];
    this.#words = this.#parts.map((part) => [...new Set(part.match(/[\p{L}\p{N}]+/gu))]);
    this.#options = options;
  }

  /** A quick test of stored text, such as a whole block. False means that no run in it matches. */
  mayBeIn(stored: string): boolean {
    // The escape sequence of a colour can stand inside a word.
    if (stored.includes(String.raw`\u001b`)) return true;
    const folded = foldText(this.#visible(stored));
    return this.#words.some((words) => words.every((word) => folded.includes(word)));
  }

  isInArguments(run: RunRecord): boolean {
    if (!this.mayBeIn(run.arguments)) return false;
    return spellingsOfArguments(this.#visible(shownRun(run).arguments), run).some(this.#isIn);
  }

  isInOutput(run: RunRecord): boolean {
    if (!this.mayBeIn(run.output.join(''))) return false;
    const json = this.#visible(shownRun(run).output.join(''));
    return run.outputField === 'error'
      ? sentencesOfProblem(json).some(this.#isIn)
      : spellingsOf(json).some(this.#isIn);
  }

  #visible(stored: string): string {
    return this.#options.masksLinks === true ? maskLinks(stored) : stored;
  }

  readonly #isIn = (spelling: string): boolean => {
    const text = comparable(spelling);
    return this.#parts.some((part) => this.#hasPart(text, part));
  };

  #hasPart(text: string, part: string): boolean {
    const checksStart = this.#options.wholeName === true && NAME_END.test(part.charAt(0));
    const checksEnd = this.#options.wholeNumber === true && /\d$/u.test(part);
    for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + 1)) {
      const end = at + part.length;
      if (checksStart && NAME_END.test(text.slice(Math.max(0, at - 2), at))) continue;
      if (!checksEnd || !MORE_OF_NUMBER.test(text.slice(end, end + 2))) return true;
    }
    return false;
  }
}
