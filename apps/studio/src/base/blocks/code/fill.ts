/** Makes the value of a slot of a form. */
import type { FieldChip, FormValue, RunChip } from '../../document/form-values.ts';
import { fieldError } from './field-error.ts';
import { memberAt, readAs } from './read-as.ts';
import type { Scope, Sources } from './scope.ts';
import { startOf } from './start-of.ts';

/** @param before the text up to the field */
export type Encode = (text: string, name: string, before: string) => string;

/** The members by which a value tells what it is. */
interface Marks {
  readonly $field?: string | readonly string[];
  readonly $error?: string | readonly string[];
  readonly $item?: string | readonly string[];
  readonly $run?: RunChip['$run'];
  readonly $secret?: string;
  readonly $link?: string;
  readonly $token?: string;
  readonly $empty?: true;
  readonly $text?: readonly FormValue[];
  readonly $rows?: Readonly<Record<string, FormValue>>;
}

type Marked = Marks &
  Pick<FieldChip, 'as' | 'of' | 'else' | 'leaveOut' | 'onlyIf' | 'isList' | 'mayBeEmpty'> &
  Omit<RunChip, '$run'>;

// A form is the JSON that it makes, with an object such as {"$field": "request.id"} for each chip.
// With encode, each chip becomes a text. What is to be left out is undefined.
export async function fill(
  value: FormValue | undefined,
  scope: Scope,
  encode?: Encode,
): Promise<unknown> {
  if (typeof value !== 'object' || value === null) return value;
  const marked: Marked = Object(value);
  if (marked.$empty || marked.$token !== undefined) throw new Error('A slot is not filled in yet.');
  if (marked.$text) return joined(marked.$text, scope, encode);
  if (isChipValue(marked)) return encode ? joined([value], scope, encode) : readChip(marked, scope);
  const rows: [string, unknown][] = [];
  const given: [string, FormValue][] = Object.entries(marked.$rows ?? value);
  for (const [name, one] of given) rows.push([name, await fill(one, scope, encode)]);
  const kept = rows.filter(([, one]) => one !== undefined);
  return Array.isArray(value) ? kept.map(([, one]) => one) : Object.fromEntries(kept);
}

export async function fillNeeded(
  value: FormValue,
  scope: Scope,
  encode?: Encode,
): Promise<unknown> {
  const filled = await fill(value, scope, encode);
  if (filled === undefined) throw blamed(valueError(value, filled, 'is missing'), value, scope);
  return filled;
}

// It names the field, if the value is one.
export function valueError(value: FormValue | undefined, filled: unknown, fault: string): Error {
  const name = fieldOf(Object(value))?.name;
  return name === undefined
    ? new TypeError(`${JSON.stringify(filled)} ${fault}.`)
    : fieldError(name, fault);
}

// If the value is a field of the request, the code of the error's cause makes the endpoint answer 400.
export function blamed(error: unknown, value: FormValue | undefined, scope: Sources): unknown {
  const { source = '', names = [] } = fieldOf(Object(value)) ?? {};
  const { cause }: { cause?: object } = Object(error);
  const isMissing = (memberAt(scope.results.get(source), names) ?? '') === '';
  if (cause !== undefined && scope.ofCaller?.includes(source) === true)
    Object.assign(cause, { code: isMissing ? 'missing-in-request' : 'unfit-in-request' });
  return error;
}

const isChipValue = (marked: Marked): boolean =>
  (fieldOf(marked) ?? marked.$run ?? marked.$secret ?? marked.$link) !== undefined;

function fieldOf({ $field, $error, $item }: Marked) {
  const path = $field ?? $error ?? $item;
  if (path === undefined) return undefined;
  const names = typeof path === 'string' ? path.split('.').filter(Boolean) : [...path];
  const node = $item === undefined ? names.shift() : undefined;
  const source = $error === undefined ? node : `${node}:error`;
  return { source, names, name: names.join('.') || (node ?? 'item') };
}

async function readChip(chip: Marked, scope: Scope): Promise<unknown> {
  const { cloud, item, results } = scope;
  const { $run, $secret, $link } = chip;
  if ($secret !== undefined) return cloud.secret($secret);
  if ($link !== undefined) return cloud.resumeUrl($link);
  if ($run === 'key') return cloud.invocation.key;
  if ($run !== undefined) return startOf({ ...chip, $run }, Date.parse(cloud.invocation.startedAt));
  const { source, names = [], name = '' } = fieldOf(chip) ?? {};
  const given = memberAt(source === undefined ? item : results.get(source), names);
  const value = chip.isList === true ? asList(given) : given;
  // Many services ignore an empty filter, and would answer with somebody else's records.
  const isEmptyInUrl = scope.isInUrl === true && value === '' && chip.mayBeEmpty !== true;
  const isExtreme = chip.as === 'smallest' || chip.as === 'largest';
  const hasNoExtreme = isExtreme && Array.isArray(value) && value.length === 0;
  const isAbsent =
    hasNoExtreme ||
    isEmptyInUrl ||
    (value === undefined ? chip.onlyIf !== 'null' : value === null && chip.onlyIf !== 'missing');
  if (isAbsent && chip.leaveOut) return undefined;
  if (isAbsent && chip.else !== undefined) return fill(chip.else, scope);
  try {
    if (value === undefined) throw fieldError(name, 'is missing');
    if (isEmptyInUrl) throw fieldError(name, 'is empty, which counts as missing in a URL');
    if (hasNoExtreme) throw fieldError(name, `is an empty list, which has no ${chip.as}`);
    return readAs(value, chip, name);
  } catch (error) {
    throw blamed(error, Object(chip), scope);
  }
}

// A form or a query sends a list of one value as that value alone.
function asList(value: unknown): unknown {
  if (value === undefined || typeof value === 'object') return value;
  return value === '' ? [] : [value];
}

async function joined(
  parts: readonly FormValue[],
  scope: Scope,
  encode?: Encode,
): Promise<string | undefined> {
  let text = '';
  for (const part of parts) {
    if (typeof part === 'string') {
      text += part;
      continue;
    }
    const value = await readChip(Object(part), scope);
    const name = fieldOf(Object(part))?.name ?? 'value';
    if (value === undefined && parts.length === 1) return undefined;
    try {
      if (typeof value === 'object') {
        // Lines make no sense in a key, a URL or a header.
        const choice = value === null ? 'Or else' : encode ? undefined : 'Lines';
        const advice = choice === undefined ? '' : `. Choose ${choice} on its chip`;
        throw fieldError(name, `is no text or number${advice}`);
      }
      const piece = String(value ?? '');
      text += encode ? encode(piece, name, text) : piece;
    } catch (error) {
      throw blamed(error, part, scope);
    }
  }
  return text;
}
