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

export function cutText(text: string, lengthMax = VALUE_LENGTH_MAX): string {
  return text.length > lengthMax ? `${text.slice(0, lengthMax - 1).toWellFormed()}…` : text;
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
  return { field: fieldNameOf(field.path), a: wholeText(field.a), b: wholeText(field.b) };
}
