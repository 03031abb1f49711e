/** The words for the rows of a comparison, which the comparison's page and the replay of a draft share. */
import type { ComparedRow, ComparedSide } from '@stormglass/contract';
import { cardNameOf } from '../../document/invoked-calls.ts';

const VALUE_LENGTH_MAX = 28;

export const isDifference = ({ state }: ComparedRow): boolean =>
  state === 'differs' || state === 'follows';

export const isOutput = ({ kind }: ComparedRow): boolean =>
  ['write', 'request', 'start', 'result'].includes(kind);

export const nameOfRow = ({ a, b }: ComparedRow): string => (a ?? b)?.name ?? '';

/** The call's own name, without those of the calls around it. */
export const callNameOf = ({ node, ...row }: ComparedRow): string =>
  node === '' ? nameOfRow({ node, ...row }) || 'the run' : cardNameOf(node);

const UUID = /([\da-f]{8})(?:-[\da-f]{4}){3}-[\da-f]{12}/gu;

/** The first digits of a UUID are enough to tell it from others. */
export function cutText(whole: string, lengthMax = VALUE_LENGTH_MAX): string {
  const text = whole.replaceAll(UUID, '$1…');
  return text.length > lengthMax ? `${text.slice(0, lengthMax - 1).toWellFormed()}…` : text;
}

/** Two long texts begin shortly before their first difference, which a cut would otherwise hide. */
export function fromDifference(a: string, b: string): { readonly a: string; readonly b: string } {
  let equal = 0;
  while (equal < a.length && a[equal] === b[equal]) equal += 1;
  const from = equal - VALUE_LENGTH_MAX / 4;
  if (a === b || from < VALUE_LENGTH_MAX / 4 || Math.max(a.length, b.length) <= VALUE_LENGTH_MAX)
    return { a, b };
  return { a: `…${a.slice(from).toWellFormed()}`, b: `…${b.slice(from).toWellFormed()}` };
}

/** A string without its quotes, and any other value as JSON. */
export const wholeText = (value: unknown): string =>
  typeof value === 'string' && value !== '' ? value : (JSON.stringify(value) ?? 'nothing');

const EXTRAS: Readonly<Record<string, string>> = {
  $operation: 'kind',
  $ttlMs: 'lifetime in ms',
  $expiresAt: 'expiry',
};

/** Paths that begin with `$` name no field of the value, but something beside it. */
export const fieldNameOf = (path: string): string => EXTRAS[path] ?? path.replace(/^\$/u, '');

export function valueOfSide({ preview }: ComparedSide): unknown {
  try {
    return preview === undefined ? undefined : JSON.parse(preview);
  } catch {
    return `${preview}…`;
  }
}

const WRITES: Readonly<Record<string, string>> = {
  put: 'Puts',
  merge: 'Merges',
  delete: 'Deletes',
};
const STARTS: Readonly<Record<string, string>> = {
  start: 'Starts',
  resume: 'Resumes',
  cancel: 'Cancels',
  send: 'Sends to',
};

export function verbOf({ kind, a, b }: ComparedRow): string {
  const operation = (a ?? b)?.operation ?? '';
  return {
    code: 'Runs',
    input: 'Input',
    read: 'Reads',
    query: operation === 'list' ? 'Lists' : operation === 'count' ? 'Counts' : 'Queries',
    response: 'Gets',
    answer: 'Answer',
    write: WRITES[operation] ?? 'Writes',
    request: 'Sends',
    start: STARTS[operation] ?? 'Starts',
    result: a?.operation === 'failed' && b?.operation === 'failed' ? 'Fails' : 'Returns',
  }[kind];
}

export const versionText = ({ version }: ComparedSide): string => {
  if (typeof version !== 'number') return '';
  return version === 0 ? 'the draft' : `version ${version}`;
};

/** The row's main difference: the name of a field, if it is one, and what each run has there. */
export function contrastOf(row: ComparedRow): {
  readonly field: string;
  readonly a: string;
  readonly b: string;
} {
  const { a, b, kind, fields } = row;
  const whole = (side: ComparedSide | undefined): string => {
    if (side === undefined) return 'nothing';
    if (kind === 'code') return a?.name === b?.name ? versionText(side) : (side.name ?? '');
    const value = valueOfSide(side);
    const isError =
      side.operation === 'failed' &&
      typeof value === 'object' &&
      value !== null &&
      'message' in value;
    return isError ? `the error “${wholeText(value.message)}”` : wholeText(value);
  };
  const [field] = fields;
  if (field === undefined || a?.operation !== b?.operation)
    return { field: '', a: whole(a), b: whole(b) };
  return {
    field: fieldNameOf(field.path),
    ...fromDifference(wholeText(field.a), wholeText(field.b)),
  };
}
