/**
 * A block as one sentence: its icon, words and chips. The canvas, a run's page, Step, the Lab, diffs, errors
 * and the search all get it from {@link sentenceOf}. Pure.
 */
import { parseBeginning } from '@stormglass/contract';
import { calleeOf, type DagNode, orUndefined, ownMemberOf } from '@stormglass/core';
import { ttlText } from '../text/format-amount.ts';
import { isBlockNode } from '../document/block-functions.ts';
import { sourceName } from '../document/field-edges.ts';
import { isFieldChip, originOf } from '../document/form-values.ts';
import {
  FROM_PORTS,
  ITEM_PORT,
  type StoredBlock,
  type StoredForm,
  storedFormOf,
} from '../document/forms.ts';
import type { Card } from './drawing.ts';
import { formWordsOf, type Got, lookOfKind } from './form-words.ts';
import { code, type FieldChip, type Row, words } from './parts.ts';
import { hasOwnCode, type Program } from './program.ts';
import { type Look, LOOKS } from './looks.ts';
import { saying, type Wording } from './wording.ts';

export type { Program } from './program.ts';
export { lookOf } from './form-words.ts';

export type BlockKind = StoredBlock | 'receive' | 'wait';

export interface BlockSentence extends Wording {
  readonly kind: BlockKind;
  readonly look: Look;
  /** Each value of the block's form, also those that the sentence leaves out. */
  readonly rows: readonly Row[];
}

const NOT_KEPT = '"[not kept]"';

/** The part of a recorded JSON text, which may be cut, at a path. */
function gotOf(json: string | undefined, path: readonly string[]): FieldChip['got'] {
  if (json === undefined || json === NOT_KEPT) return undefined;
  const value = path.reduce((holder, name) => ownMemberOf(holder, name), parseBeginning(json));
  if (value !== undefined) return { value };
  // A cut text may have lost the field.
  return orUndefined((): unknown => JSON.parse(json)) === undefined ? undefined : 'missing';
}

function sayReceive(request = ''): Wording {
  const route = ['method', 'path'].map((name) => ownMemberOf(parseBeginning(request), name));
  return route.every((one) => typeof one === 'string')
    ? saying('When', [code(route.join(' '))], words(' was called'))
    : saying('When', [words('called')], words(' with a request'));
}

function sayWait({ id, wait = {} }: DagNode): Wording {
  const { timeoutMs, answer } = wait;
  if (timeoutMs === 0) return saying('Commit', [words('and continue')]);
  const time = timeoutMs === undefined ? [] : [words(`up to ${ttlText(timeoutMs)} `)];
  const subject = [words('for '), answer === 'yes-no' ? words('approval') : code(id)];
  return {
    brief: saying('Wait', subject).brief,
    parts: saying('Wait', [...time, ...subject]).parts,
  };
}

/** The values of a form's fields, from those of the ports `item` and `from1` to `from8`. */
export const gotIn =
  ({ from = [] }: StoredForm, values: Readonly<Record<string, string>> | undefined): Got =>
  (chip) => {
    if (!isFieldChip(chip) || chip.as !== undefined) return undefined;
    const { node, isError, names } = originOf(chip);
    const port =
      node === undefined ? ITEM_PORT : FROM_PORTS[from.indexOf(sourceName(node, isError))];
    const got = gotOf(values?.[port ?? ''], names);
    // A single value would read as a string that was searched for a part, so the chip keeps its name.
    if (chip.isList === true && typeof got === 'object' && !Array.isArray(got.value))
      return undefined;
    return got === 'missing' && (chip.else !== undefined || chip.leaveOut) ? undefined : got;
  };

function sentenceOfForm(form: StoredForm, program: Program, got?: Got): BlockSentence {
  const { say, rowsOf } = formWordsOf(program, got);
  return { kind: form.block, look: lookOfKind(form.block, form), rows: rowsOf(form), ...say(form) };
}

/** `undefined` for a function and a sub-DAG. */
export const sentenceOfCard = (
  { form, node }: { readonly form: StoredForm | undefined; readonly node: DagNode },
  program: Program,
): BlockSentence | undefined =>
  form === undefined ? sentenceOf(node, program) : sentenceOfForm(form, program);

/** A whole *For each* in one sentence: its list, its filter, and the blocks in it. */
export function sentenceOfBox(box: Card, program: Program): BlockSentence | undefined {
  const own = sentenceOfCard(box, program);
  const steps = box.row.flatMap((step, at) => [
    words(at === 0 ? ': ' : ', '),
    ...(sentenceOfCard(step, program)?.brief ?? [code(calleeOf(step.node))]),
  ]);
  return own && { ...own, parts: [...own.parts, ...steps] };
}

/**
 * `undefined` for a node with code of its own.
 * @param values the JSON texts that a run has called the node with, by port. The chips then hold values
 */
export function sentenceOf(
  node: DagNode,
  program: Program,
  values?: Readonly<Record<string, string>>,
): BlockSentence | undefined {
  const isBlock = (candidate: DagNode) => isBlockNode(candidate) && !hasOwnCode(candidate, program);
  // Among functions, a wait keeps its name as they do.
  if (node.wait !== undefined && program.nodes.some(isBlock))
    return { kind: 'wait', look: LOOKS.wait, rows: [], ...sayWait(node) };
  if (!isBlock(node)) return undefined;
  const form = storedFormOf(node);
  return form === undefined
    ? { kind: 'receive', look: LOOKS.receive, rows: [], ...sayReceive(values?.['request']) }
    : sentenceOfForm(form, program, gotIn(form, values));
}
