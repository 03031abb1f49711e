/** The ways to word a sentence that the blocks share. Pure. */
import type { FormValue } from '../document/form-values.ts';
import type { Conditions } from '../document/forms.ts';
import { code, type Part, partsText, verb, words } from './parts.ts';

export interface Wording {
  readonly parts: readonly Part[];
  /** The verb and its subject, for little room. */
  readonly brief: readonly Part[];
}

/** The phrases from which a block makes its sentence. */
export interface FormWords {
  /** A slot's value. An empty slot reads “which `question`?”, and with `isText` a string has no quotes. */
  readonly partsOf: (value: FormValue | undefined, question: string, isText?: boolean) => Part[];
  readonly chipsIn: (value: FormValue | undefined) => Part[];
  readonly summaryOf: (value: FormValue, lead: string) => Part[];
  readonly conditionsOf: (conditions: Conditions) => Part[];
}

const CHIPS_MAX = 2;
const ADDRESS_LENGTH_MAX = 28;

export function saying(name: string, subject: readonly Part[], ...rest: readonly Part[]): Wording {
  const brief = [verb(name), words(' '), ...subject];
  return { brief, parts: [...brief, ...rest] };
}

/** A URL without its scheme and its query, and the end of that from its last slash on. */
function addressOf(url: readonly Part[]) {
  const query = url.findIndex(({ kind, text }) => kind === 'code' && /[?#]/u.test(text));
  const whole = url
    .slice(0, query < 0 ? undefined : query + 1)
    .map((part) =>
      part.kind === 'code' ? code(part.text.replaceAll(/^\w+:\/\/|\/?[?#].*$/gsu, '')) : part,
    );
  const isNamed = ({ kind, text }: Part) => kind === 'code' && /\/[^/]/u.test(text);
  const at = whole.findLastIndex(isNamed);
  const last = whole[at]?.text.replace(/^.*(?=\/[^/])/su, '…');
  return { whole, end: last === undefined ? whole : [code(last), ...whole.slice(at + 1)] };
}

export function sayRequest(
  method: readonly Part[],
  url: readonly Part[],
  ofUrl: readonly Part[],
  ofBody: readonly Part[],
): Wording {
  const name = method.every(({ kind }) => kind === 'code') ? partsText(method) : 'Send';
  const { whole, end } = addressOf(url);
  const chips = [...ofUrl.filter((one) => !whole.some(({ text }) => text === one.text)), ...ofBody];
  const shown = chips.slice(0, CHIPS_MAX).flatMap((chip) => [words(' '), chip]);
  const more = chips.length > CHIPS_MAX ? [words(` +${chips.length - CHIPS_MAX}`)] : [];
  const rest = chips.length === 0 ? [] : [words(' with'), ...shown, ...more];
  const address = partsText(whole).length > ADDRESS_LENGTH_MAX ? end : whole;
  return { brief: saying(name, end).brief, parts: saying(name, address, ...rest).parts };
}
