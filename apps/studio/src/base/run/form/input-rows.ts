/** The rows of the card *Input*: a name and a value that can be read at a glance. Pure. */
import type { Texts } from '../../document/run-form-store.ts';
import { countText } from '../../text/format-amount.ts';
import { type ArgumentField, readTyped } from './invocation-form.ts';

export interface InputRow {
  readonly name: string;
  /** `undefined` if a run needs a value that is not there. */
  readonly value: string | undefined;
}

const LIST_LENGTH_MAX = 16;

const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function valueText(value: unknown): string {
  if (isRecord(value)) return countText(Object.keys(value).length, 'field');
  if (!Array.isArray(value)) return value === '' ? '""' : String(value);
  const list = value.map(valueText).join(', ');
  return list === '' || list.length > LIST_LENGTH_MAX ? countText(value.length, 'item') : list;
}

/** The port `request` gets a whole request, whose body is what matters. */
function shownFieldsOf(parameter: string, value: unknown): [string, unknown][] {
  const body =
    parameter === 'request' && isRecord(value) && 'body' in value ? value.body : undefined;
  const shown = isRecord(body) ? body : value;
  return isRecord(shown) ? Object.entries(shown) : [];
}

/** A lone object shows its fields. Optional parameters without a value come last. */
export function inputRowsOf(fields: readonly ArgumentField[], texts: Texts): readonly InputRow[] {
  const isUnset = ({ id, isRequired }: ArgumentField) =>
    !isRequired && (texts.get(id) ?? '').trim() === '';
  const ordered = fields.toSorted((a, b) => Number(isUnset(a)) - Number(isUnset(b)));
  return ordered.flatMap(({ id, node, parameter, isRequired, defaultText }): InputRow[] => {
    const isShared = fields.some((field) => field.parameter === parameter && field.id !== id);
    const name = isShared ? `${node}.${parameter}` : parameter;
    const typed = readTyped(texts.get(id) ?? '');
    if (typed.kind === 'refused') return [{ name, value: texts.get(id) }];
    if (typed.kind === 'reference') return [{ name, value: `key ${typed.key}` }];
    if (typed.kind === 'empty')
      return [{ name, value: defaultText ?? (isRequired ? undefined : 'default') }];
    const inner = fields.length === 1 ? shownFieldsOf(parameter, typed.value) : [];
    return inner.length === 0
      ? [{ name, value: valueText(typed.value) }]
      : inner.map(([field, value]) => ({ name: field, value: valueText(value) }));
  });
}
