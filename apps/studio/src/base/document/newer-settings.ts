/** Finds the settings of a form that the code of 1.3.0, the first release with forms, would ignore. Pure. */
import { isFieldChip } from './form-values.ts';
import { chipsInForm, type StoredBlock, type StoredForm } from './forms.ts';

const COMMON_MEMBERS = ['block', 'from', 'ofCaller', 'catchesFields', 'id', 'firstId'];

/** This describes released code, so a new setting is never added here. */
const RELEASED_MEMBERS: Readonly<Partial<Record<StoredBlock, readonly string[]>>> = {
  get: ['key'],
  put: ['key', 'value'],
  add: ['number', 'amount'],
  make: ['name', 'value'],
  request: ['method', 'url', 'headers', 'body'],
  if: ['match', 'conditions'],
  each: ['list', 'mayFail', 'match', 'conditions'],
  row: ['row', 'withoutGet'],
  count: ['items', 'results', 'isRow', 'mayFail'],
  respond: ['status', 'headers', 'body'],
  resume: ['dag', 'name', 'wait', 'answer'],
  parts: ['names'],
};

const RELEASED_READINGS = new Set(['number', 'count', 'lines']);

function newerMembersOf(form: StoredForm): string[] {
  const released = RELEASED_MEMBERS[form.block];
  if (released === undefined) return [form.block];
  const own = Object.entries(form).flatMap(([name, value]) =>
    value === undefined || [...COMMON_MEMBERS, ...released].includes(name) ? [] : name,
  );
  return form.block === 'row' ? [...own, ...form.row.flatMap(newerMembersOf)] : own;
}

/** The names of those members, of newer blocks in a row, and of newer readings of chips. */
export function newerSettingsOf(form: StoredForm): string[] {
  const readings = chipsInForm(form)
    .filter(isFieldChip)
    .flatMap(({ as, of, isList }) => {
      if (as !== undefined && !RELEASED_READINGS.has(as)) return as;
      return of ? 'of' : isList === true ? 'isList' : [];
    });
  return [...new Set([...newerMembersOf(form), ...readings])];
}
