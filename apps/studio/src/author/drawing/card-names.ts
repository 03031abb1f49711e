/** The names that blocks get. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import { stemOf } from '../../base/document/block-functions.ts';
import type { DagDocument } from '../../base/document/document.ts';
import {
  chipsOf,
  type FormValue,
  isFieldChip,
  originOf,
  shapeOf,
} from '../../base/document/form-values.ts';
import type { Form, FormBlock } from '../../base/document/forms.ts';
import { unusedNodeId } from '../../base/document/unused-node-id.ts';
import { looksRandom } from '../../base/text/looks-random.ts';
import { waitsForValue } from '../../base/text/wait-outcomes.ts';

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

/** With its verb and a number, the name still fits its node. */
const SUBJECT_LENGTH_MAX = 14;

const wordsIn = (text: string): string[] =>
  text
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .match(/[A-Za-z\d_]+/gu) ?? [];

/** The last words that fit, since keys and paths differ at their end. */
function lastWordsOf(words: readonly string[]): string {
  const fitting = words.filter((_, at) => words.slice(at).join('-').length <= SUBJECT_LENGTH_MAX);
  return fitting.join('-') || (words.at(-1) ?? '').slice(0, SUBJECT_LENGTH_MAX);
}

/** A node's name is shown everywhere, so it must not begin a token. */
const isIdOrToken = (segment: string): boolean =>
  looksRandom(segment) || /^(?=.*\d)[A-Z\d]{5,}$/u.test(segment);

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

/** The last telling part of the path, or else of the host. */
function addressWordsOf(url: string): string[] {
  const [host = '', ...path] = url.replaceAll(/^\w+:\/\/|[?#].*$/gu, '').split('/');
  const last = path.findLast((segment) => /[A-Za-z]/u.test(segment) && !isIdOrToken(segment));
  return wordsIn(last ?? host.split('.').at(-2)?.replace(/^\d+$/u, '') ?? '');
}

/** Such as `put-order`; `undefined` unless the card still has its first name, and its form has a better one. */
export function betterNameOf({
  id,
  form,
  node,
}: Pick<Card, 'id' | 'form'> & Partial<Pick<Card, 'node'>>): string | undefined {
  // The library adds each wait as an approval.
  if (waitsForValue(node)) return stemOf(id) === 'approve' ? 'answer' : undefined;
  // A name with another status than the block's would mislead.
  const [, status] = /^respond-(\d{3})(?:-\d+)?$/u.exec(id) ?? [];
  const isStale = form?.block === 'respond' && status !== undefined && status !== `${form.status}`;
  if (form === undefined || (!isStale && stemOf(id) !== FIRST_NAMES[form.block])) return undefined;
  if (form.block !== 'request') {
    const subject = lastWordsOf(wordsIn(subjectOf(form)));
    return subject === '' ? undefined : `${FIRST_NAMES[form.block]}-${subject}`;
  }
  const [url, verb] = [
    typedText(form.url),
    wordsIn(form.method).join('').toLowerCase().slice(0, 7),
  ];
  return url === '' ? undefined : `${verb || 'send'}-${lastWordsOf(addressWordsOf(url)) || 'url'}`;
}

/** The second `respond-200` is `respond-200-2`, since a number right behind it would read as another status. */
export function unusedNameOf(document: DagDocument, name: string): string {
  const plain = unusedNodeId(document, name);
  if (plain === name || !/\d$/u.test(name)) return plain;
  for (let count = 2; ; count += 1)
    if (unusedNodeId(document, `${name}-${count}`) === `${name}-${count}`)
      return `${name}-${count}`;
}
