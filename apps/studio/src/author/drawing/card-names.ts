/** The names that blocks get. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import { stemOf } from '../../base/document/block-functions.ts';
import {
  chipsOf,
  type FormValue,
  isFieldChip,
  originOf,
  shapeOf,
} from '../../base/document/form-values.ts';
import type { Form, FormBlock } from '../../base/document/forms.ts';
import { blockNameOf } from '../../base/picture/block-look.ts';

/** Until its form says more. */
export const FIRST_NAMES: Readonly<Record<FormBlock, string>> = {
  get: 'get',
  put: 'put',
  add: 'add',
  make: 'make',
  request: 'send',
  if: 'if',
  each: 'each',
  respond: 'respond',
  resume: 'resume',
};

function typedText(value: FormValue): string {
  const shape = shapeOf(value);
  if (shape.kind === 'text') return shape.parts.filter((part) => typeof part === 'string').join('');
  return shape.kind === 'plain' ? String(shape.value) : '';
}

function fieldName(value: FormValue = null): string {
  const { node = '', names = [] } = chipsOf(value).filter(isFieldChip).map(originOf)[0] ?? {};
  return names.at(-1) ?? node.replace(/^[a-z]+-/u, '');
}

function subjectOf(form: Form): string {
  if ('key' in form) return typedText(form.key) || fieldName(form.key);
  if (form.block === 'make') return form.name;
  if (form.block === 'each') return fieldName(form.list);
  if (form.block === 'if') return fieldName(form.conditions[0]?.left);
  if (form.block === 'resume') return form.dag;
  return form.block === 'respond' ? `${form.status}` : '';
}

/** Such as `put-order`; `undefined` unless the card still has its first name, and its form has a better one. */
export function betterNameOf({ id, form }: Card): string | undefined {
  if (form === undefined || stemOf(id) !== FIRST_NAMES[form.block]) return undefined;
  const url = form.block === 'request' ? typedText(form.url) : '';
  if (form.block === 'request')
    return url === '' ? undefined : blockNameOf('request', { url, method: form.method });
  const name = blockNameOf('get', { key: subjectOf(form) }).replace(
    /^get/u,
    FIRST_NAMES[form.block],
  );
  return name === FIRST_NAMES[form.block] ? undefined : name;
}
