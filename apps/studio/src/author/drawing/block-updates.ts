/** The changes that *Update the blocks* offers to a DAG that an earlier release has drawn. Pure. */
import { type DagNode, type FunctionName, type NodeId, sinksOf } from '@stormglass/core';
import { drawingOf, START } from '../../base/blocks/drawing.ts';
import { outdatedCodeOf, type Program } from '../../base/blocks/program.ts';
import { type BlockCode, blockOfSource } from '../../base/document/block-versions.ts';
import type { DagDocument } from '../../base/document/document.ts';
import { chipId, chipsOf, isFieldChip, originOf } from '../../base/document/form-values.ts';
import { chipsInForm, type StoredForm, storedFormOf } from '../../base/document/forms.ts';
import { respondersOf } from '../../base/document/responders.ts';
import { namesText } from '../../base/text/phrases.ts';

const READS =
  'keeps every digit of a long id, reads a response in its charset, and keeps a body that is not JSON';
const LISTS = 'takes fields inside lists';
const LONG_IDS = 'reads every integer beyond 2^53 as text, and not only some';
const MOVED = 'fails if an unsafe request gets 301, where it used to follow the redirect';
const EMPTY_IN_URL = 'counts an empty field in its URL as missing, unless the chip allows it';
const RETRY =
  'may refuse the retry of a run that has already failed in this box, so retry such runs first';
const ORDERS =
  'compares times as instants, and fails on texts that are neither ISO days nor ISO times with an offset';

/** The differences between today's code and that of 1.1.0 or 1.2.0, given the same settings. */
const DIFFERENCES_BEFORE_FORMS: Readonly<Partial<Record<BlockCode, string>>> = {
  request: `${READS}. It also ${LISTS}`,
  'plain-request': READS,
  'put-by-fields': LISTS,
  add: 'fails on a long id, which it would round',
};

/** The differences between today's code and that of 1.3.0 which this form can meet. */
function differencesOfForm(form: StoredForm): string[] {
  if (form.block === 'row')
    return [
      'also runs an item whose id is repeated or missing, and names the block at which an item fails',
      ...form.row.flatMap(differencesOfForm),
    ];
  if (form.block === 'request')
    return [
      ...(/^(?:GET|HEAD|OPTIONS)$/iu.test(form.method) ? [] : [MOVED]),
      ...(chipsOf(form.url).some(isFieldChip) ? [EMPTY_IN_URL] : []),
      LONG_IDS,
    ];
  const hasOrder = 'conditions' in form && form.conditions.some(({ test }) => /^[<>]/u.test(test));
  return hasOrder ? [ORDERS] : [];
}

function differencesOf(node: DagNode, code: BlockCode): string[] {
  const form = storedFormOf(node);
  if (form !== undefined) return differencesOfForm(form);
  if (code === 'checked-receive') return [LONG_IDS];
  const isRequest = code === 'request' || code === 'plain-request';
  return [DIFFERENCES_BEFORE_FORMS[code] ?? [], isRequest ? [MOVED, LONG_IDS] : []].flat();
}

interface Difference {
  readonly card: string;
  readonly difference: string | undefined;
}

function linesOf(differences: readonly Difference[]): string[] {
  const differing = new Set(
    differences.flatMap(({ card, difference }) => (difference ? card : [])),
  );
  const listed = differences.filter(({ card, difference }) => difference ?? !differing.has(card));
  return Array.from(
    Map.groupBy(listed, ({ difference }) => difference),
    ([difference = 'behaves as before, and knows the new settings', group]) =>
      `The new code of ${namesText([...new Set(group.map(({ card }) => card))])} ${difference}.`,
  );
}

/** The differences that a block of 1.1.0 or 1.2.0 meets when an edit gives it a form. */
function differencesOfFirstForm(form: StoredForm): string[] {
  const refuses =
    'answers 400 to a request that lacks one of its fields, instead of failing the run';
  return [...differencesOfForm(form), ...(form.ofCaller === undefined ? [] : [refuses])];
}

function listDifferencesOf(
  before: StoredForm | undefined,
  after: StoredForm | undefined,
): string[] {
  const listsIn = (form: StoredForm | undefined) =>
    (form ? chipsInForm(form) : []).filter(isFieldChip).filter(({ isList }) => isList === true);
  const known = new Set(listsIn(before).map(chipId));
  return listsIn(after)
    .filter((chip) => !known.has(chipId(chip)))
    .map(
      (chip) =>
        `reads a single value of ${originOf(chip).names.join('.') || 'its list'} as a list of one`,
    );
}

/**
 * One sentence for each way in which the nodes with other code will behave differently.
 * @param successorOf the node as it will be, or `undefined` if its code stays
 */
export function differenceLinesOf(
  program: Program,
  successorOf: (node: DagNode) => DagNode | undefined,
): string[] {
  const { ownerOf, cardById } = drawingOf(program);
  return linesOf(
    program.nodes.flatMap((node): Difference[] => {
      const [code, successor] = [outdatedCodeOf(node, program), successorOf(node)];
      const [form, nextForm] = [storedFormOf(node), storedFormOf(successor)];
      const getsForm = cardById.get(node.id)?.isReleased === true && nextForm !== undefined;
      if (successor === undefined || (code === undefined && !getsForm)) return [];
      const owner = ownerOf.get(node.id) ?? node.id;
      const card = owner === START ? 'the start' : owner;
      const differences = [
        ...(code === undefined ? [] : differencesOf(form ? successor : node, code)),
        ...(getsForm ? differencesOfFirstForm(nextForm) : []),
        ...listDifferencesOf(form, nextForm),
        // Today's box hands the server each item under the key `id`, and a retry cannot change a list's key.
        ...(code === 'form-row' && (node.eachKey ?? 'id') !== 'id' ? [RETRY] : []),
      ];
      return [undefined, ...differences].map((difference) => ({ card, difference }));
    }),
  );
}

export interface BlockUpdate {
  /** The functions with a release's code, each with its successor. */
  readonly functions: ReadonlyMap<FunctionName, BlockCode>;
  /** Absent unless a block's result can still be taken for a response. */
  readonly respondWith: NodeId[] | undefined;
}

/** `undefined` if nothing is to be updated. Code that a user has changed is no block. */
export function blockUpdateOf(
  document: DagDocument,
  sourceOf: (name: FunctionName) => string | undefined,
): BlockUpdate | undefined {
  const known = new Map(
    Array.from(new Set(document.nodes.flatMap((node) => node.function ?? [])), (name) => {
      const source = sourceOf(name);
      return [name, source === undefined ? undefined : blockOfSource(source)];
    }),
  );
  const functions = new Map(
    [...known].flatMap(([name, block]) =>
      block?.isCurrent === false ? [[name, block.code] as const] : [],
    ),
  );
  const isBlock = (node: DagNode): boolean => known.get(node.function ?? '') !== undefined;
  const sinks = new Set(sinksOf(document));
  const passesDataOn = document.nodes.some((node) => sinks.has(node.id) && isBlock(node));
  const isDue = document.respondWith === undefined && (passesDataOn || functions.size > 0);
  const respondWith = isDue ? respondersOf(document, isBlock) : undefined;
  return functions.size === 0 && respondWith === undefined ? undefined : { functions, respondWith };
}
