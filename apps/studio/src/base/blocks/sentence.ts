/**
 * A block as one sentence: its icon, words and chips. The canvas, a run's page, Step, the Lab, diffs, errors
 * and the search all get it from {@link sentenceOf}. A new kind of block is a row in `KINDS` and in `LOOKS`. Pure.
 */
import type { DagEdge, DagNode, NodeId } from '@stormglass/core';
import { blockOfSource } from '../document/block-versions.ts';
import { ttlText } from '../text/format-amount.ts';
import { blockOf, type CodeBlockId } from '../document/block-functions.ts';
import { code, type Part, partsText, verb, words } from './parts.ts';
import { type Ports, portsOf, type Row } from './ports.ts';
import { type Look, LOOKS } from './looks.ts';

export interface Program {
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
  /** A function whose source is here counts as a block only if that is a block's. Others count by name. */
  readonly functions?: readonly { readonly name: string; readonly source: string }[] | undefined;
}

export type BlockKind = CodeBlockId | 'wait';

interface Wording {
  readonly parts: readonly Part[];
  /** The verb and its subject, for little room. */
  readonly brief: readonly Part[];
}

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

const CHIPS_MAX = 2;
const ADDRESS_LENGTH_MAX = 28;

function saying(name: string, subject: readonly Part[], ...rest: readonly Part[]): Wording {
  const brief = [verb(name), words(' '), ...subject];
  return { brief, parts: [...brief, ...rest] };
}

/** A URL without its scheme and its query, and the end of that from its last slash on. */
function addressOf(url: readonly Part[]) {
  const query = url.findIndex(({ kind, text }) => kind === 'code' && /[?#]/u.test(text));
  const whole = url
    .slice(0, query < 0 ? undefined : query + 1)
    .map((part) =>
      part.kind === 'code' ? code(part.text.replaceAll(/^\w+:\/\/|\/?[?#].*$/gsu, '')) : part,
    );
  const isNamed = ({ kind, text }: Part) => kind === 'code' && /\/[^/]/u.test(text);
  const at = whole.findLastIndex(isNamed);
  const last = whole[at]?.text.replace(/^.*(?=\/[^/])/su, '…');
  return { whole, end: last === undefined ? whole : [code(last), ...whole.slice(at + 1)] };
}

function sayRequest(ports: Ports): Wording {
  const method = ports.text('method');
  const name = method.every(({ kind }) => kind === 'code') ? partsText(method) : 'Send';
  const { whole, end } = addressOf(ports.text('url'));
  const chips = [
    ...ports.fields('url').filter((one) => !whole.some(({ text }) => text === one.text)),
    ...ports.fields('body'),
  ];
  const shown = chips.slice(0, CHIPS_MAX).flatMap((chip) => [words(' '), chip]);
  const more = chips.length > CHIPS_MAX ? [words(` +${chips.length - CHIPS_MAX}`)] : [];
  const rest = chips.length === 0 ? [] : [words(' with'), ...shown, ...more];
  const address = partsText(whole).length > ADDRESS_LENGTH_MAX ? end : whole;
  return { brief: saying(name, end).brief, parts: saying(name, address, ...rest).parts };
}

function sayReceive(ports: Ports): Wording {
  const route = ['method', 'path'].map((name) => ports.valueAt('request', [name]));
  return route.every((one) => typeof one === 'string')
    ? saying('When', [code(route.join(' '))], words(' was called'))
    : saying('When', [words('called')], words(' with a request'));
}

function sayWait(_ports: Ports, { id, wait = {} }: DagNode): Wording {
  const { timeoutMs, answer } = wait;
  if (timeoutMs === 0) return saying('Commit', [words('and go on')]);
  const time = timeoutMs === undefined ? [] : [words(`up to ${ttlText(timeoutMs)} `)];
  const subject = [words('for '), answer === 'yes-no' ? words('approval') : code(id)];
  return {
    brief: saying('Wait', subject).brief,
    parts: saying('Wait', [...time, ...subject]).parts,
  };
}

const KINDS: Readonly<Record<BlockKind, Kind>> = {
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
    say: sayRequest,
  },
  receive: { labels: {}, say: sayReceive },
  wait: { labels: {}, say: sayWait },
};

const blocksOfSources = new WeakMap<object, CodeBlockId | undefined>();

function codeBlockOf(node: DagNode, { functions }: Program): CodeBlockId | undefined {
  const known = functions?.find(({ name }) => name === node.function);
  if (known === undefined) return blockOf(node);
  if (!blocksOfSources.has(known)) blocksOfSources.set(known, blockOfSource(known.source)?.block);
  return blocksOfSources.get(known);
}

/** Among functions, a wait keeps its name as they do. */
function kindOf(node: DagNode, program: Program): BlockKind | undefined {
  if (node.wait === undefined) return codeBlockOf(node, program);
  return program.nodes.some((one) => codeBlockOf(one, program) !== undefined) ? 'wait' : undefined;
}

/** The icon and the colour of any node, which the chips of its fields share. */
export function lookOf(node: DagNode | undefined, program: Program): Look {
  const kind = node?.wait === undefined ? node && kindOf(node, program) : 'wait';
  if (kind !== undefined) return LOOKS[kind];
  return node?.dag === undefined ? LOOKS.function : LOOKS.dag;
}

function sourceOf(id: NodeId, program: Program) {
  const node = program.nodes.find((one) => one.id === id);
  const kind = node && kindOf(node, program);
  const plain = node && portsOf(node, [], () => ({ look: LOOKS.function, name: id }), undefined);
  const name = kind && plain && KINDS[kind].gives?.(plain);
  return { look: lookOf(node, program), name: name ?? id };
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
  const kind = kindOf(node, program);
  if (kind === undefined) return undefined;
  const { labels, say } = KINDS[kind];
  const lines = program.edges.filter(({ to }) => to === node.id);
  // The arguments of a node with a list are those of no one item.
  const given = node.each === undefined ? values : undefined;
  const ports = portsOf(node, lines, (id) => sourceOf(id, program), given);
  const rows = Object.entries(labels).flatMap(([port, label]) => ports.rows(port, label));
  return { kind, look: LOOKS[kind], rows, ...say(ports, node) };
}
