/**
 * A block as one sentence: its icon, words and chips. The canvas, a run's page, Step, the Lab, diffs, errors
 * and the search all get it from {@link sentenceOf}. `KINDS` has the released blocks, which have ports, and
 * the wait. Pure.
 */
import { calleeOf, type DagNode, type NodeId } from '@stormglass/core';
import { ttlText } from '../text/format-amount.ts';
import { blockOf, type CodeBlockId, isBlockNode } from '../document/block-functions.ts';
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
import { formWordsOf, type Got, lookOf, lookOfKind } from './form-words.ts';
import { code, words } from './parts.ts';
import { gotOf, type Ports, portsOf, type Row } from './ports.ts';
import { hasOwnCode, type Program } from './program.ts';
import { type Look, LOOKS } from './looks.ts';
import { saying, sayRequest, type Wording } from './wording.ts';

export type { Program } from './program.ts';
export { lookOf } from './form-words.ts';

type PortKind = CodeBlockId | 'wait';
export type BlockKind = PortKind | StoredBlock;

export interface BlockSentence extends Wording {
  readonly kind: BlockKind;
  readonly look: Look;
  /** Each value of the block's form, also those that the sentence leaves out. */
  readonly rows: readonly Row[];
}

interface Kind {
  /** The label of each port, in the order of the form. */
  readonly labels: Readonly<Record<string, string>>;
  readonly say: (ports: Ports, node: DagNode) => Wording;
  /** The name of its whole result. By default that is the node's. */
  readonly gives?: (ports: Ports) => string | undefined;
}

function sayReceive(ports: Ports): Wording {
  const route = ['method', 'path'].map((name) => ports.valueAt('request', [name]));
  return route.every((one) => typeof one === 'string')
    ? saying('When', [code(route.join(' '))], words(' was called'))
    : saying('When', [words('called')], words(' with a request'));
}

function sayWait(_ports: Ports, { id, wait = {} }: DagNode): Wording {
  const { timeoutMs, answer } = wait;
  if (timeoutMs === 0) return saying('Commit', [words('and continue')]);
  const time = timeoutMs === undefined ? [] : [words(`up to ${ttlText(timeoutMs)} `)];
  const subject = [words('for '), answer === 'yes-no' ? words('approval') : code(id)];
  return {
    brief: saying('Wait', subject).brief,
    parts: saying('Wait', [...time, ...subject]).parts,
  };
}

const KINDS: Readonly<Record<PortKind, Kind>> = {
  get: {
    labels: { key: 'Key' },
    say: (ports) => saying('Get', ports.text('key')),
    gives: (ports) => ports.fixedText('key'),
  },
  put: {
    labels: { key: 'Key', value: 'Value' },
    say: (ports) => saying('Put', ports.text('key'), words(' = '), ...ports.value('value')),
  },
  add: {
    labels: { number: 'Number', amount: 'Amount' },
    say: (ports) => saying('Add', ports.value('amount'), words(' to '), ...ports.value('number')),
    gives: () => 'sum',
  },
  request: {
    labels: { method: 'Method', url: 'URL', headers: 'Header', body: 'Body' },
    say: (ports) =>
      sayRequest(
        ports.text('method'),
        ports.text('url'),
        ports.fields('url'),
        ports.fields('body'),
      ),
  },
  receive: { labels: {}, say: sayReceive },
  wait: { labels: {}, say: sayWait },
};

/** Among functions, a wait keeps its name as they do. */
function kindOf(node: DagNode, program: Program): PortKind | undefined {
  if (node.wait === undefined) return hasOwnCode(node, program) ? undefined : blockOf(node);
  return program.nodes.some(
    (candidate) => isBlockNode(candidate) && !hasOwnCode(candidate, program),
  )
    ? 'wait'
    : undefined;
}

function sourceOf(id: NodeId, program: Program) {
  const node = program.nodes.find((candidate) => candidate.id === id);
  const kind = node && kindOf(node, program);
  const plain = node && portsOf(node, [], () => ({ look: LOOKS.function, name: id }), undefined);
  const name = kind && plain && KINDS[kind].gives?.(plain);
  return { look: lookOf(node, program), name: name ?? id };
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
  const form = hasOwnCode(node, program) ? undefined : storedFormOf(node);
  if (form !== undefined) return sentenceOfForm(form, program, gotIn(form, values));
  const kind = kindOf(node, program);
  if (kind === undefined) return undefined;
  const { labels, say } = KINDS[kind];
  const lines = program.edges.filter(({ to }) => to === node.id);
  // The arguments of a node with a list are those of no one item.
  const given = node.each === undefined ? values : undefined;
  const ports = portsOf(node, lines, (id) => sourceOf(id, program), given);
  const rows = Object.entries(labels).flatMap(([port, label]) => ports.rows(port, label));
  return { kind, look: lookOfKind(kind), rows, ...say(ports, node) };
}
