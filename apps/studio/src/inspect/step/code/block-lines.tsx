/** A DAG with blocks as the lines of a pane: one sentence for each node, with its last operation. */
import type { Moment, RecordOf, Timeline } from '@stormglass/contract';
import { type DagNode, topNodeOf, topologicalOrder } from '@stormglass/core';
import { code, words } from '../../../base/blocks/parts.ts';
import { BlockIcon, Sentence } from '../../../base/blocks/Sentence.tsx';
import {
  lookOf,
  type Program,
  sentenceOf,
  sentenceOfBox,
  gotIn,
} from '../../../base/blocks/sentence.ts';
import type { CodeLine } from '../../../base/step-picture/CodePane.tsx';
import type { LineAnnotation } from '../../../base/step-picture/Tags.tsx';
import { fetchOutcomeText } from '../../../base/text/fetch-text.ts';
import { shortValue } from '../../../base/text/short-value.ts';
import { callViewOf } from './call-view.ts';
import { storedFormOf } from '../../../base/document/forms.ts';
import { type FormValue, isChip, isFieldChip } from '../../../base/document/form-values.ts';
import { boxesOf } from '../../../base/blocks/drawn-names.ts';

/** A run as far as it has come. */
export interface BlockRun {
  readonly name: string;
  readonly program: Program;
  /** Absent before the run's start. */
  readonly timeline: Timeline | undefined;
  readonly isPast: (moment: Moment) => boolean;
}

/** Whether the call is that of a block, or of an item of one. */
export function isBlockCall(program: Program, path: string): boolean {
  const node = program.nodes.find(({ id }) => id === topNodeOf(path));
  return node?.function !== undefined && sentenceOf(node, program) !== undefined;
}

interface Current {
  readonly node: string;
  /** The event of the current step. */
  readonly head: Moment | undefined;
  /** The call waits to make an access. */
  readonly isNext: boolean;
}

const isEnd = ({ record }: Moment): boolean =>
  record.kind === 'function.finished' && record.status === 'succeeded';

const answerText = (fetch: RecordOf<'fetch.finished'>): string =>
  `${fetch.status === undefined ? '' : 'got '}${fetchOutcomeText(fetch)}`;

/** The JSON texts of both numbers. */
function summandsOf(node: DagNode, values: Readonly<Record<string, string>>) {
  const form = storedFormOf(node);
  if (form?.block !== 'add') return values;
  const textOf = (slot: FormValue): string => {
    if (!isChip(slot) || !isFieldChip(slot)) return JSON.stringify(slot);
    const got = gotIn(form, values)(slot);
    const value = typeof got === 'object' ? (got.value ?? slot.else) : slot.else;
    return slot.as === undefined && ['number', 'string'].includes(typeof value)
      ? JSON.stringify(value)
      : '…';
  };
  return { number: textOf(form.number), amount: textOf(form.amount) };
}

function sumText(
  { number = '0', amount = '0' }: Readonly<Record<string, string>>,
  sum = '?',
): string {
  const added = amount.startsWith('-') ? `− ${amount.slice(1)}` : `+ ${shortValue(amount)}`;
  return `${shortValue(number)} ${added} = ${sum}`;
}

export function blockLinesOf(
  { program, timeline, isPast }: BlockRun,
  current: Current,
  tagOf: (operation: Moment, isNow: boolean, isCommitted: boolean) => LineAnnotation,
): readonly CodeLine[] {
  const past = timeline?.moments.filter((moment) => moment.isOwn && isPast(moment)) ?? [];
  const lastOf = (id: string, kind: string) =>
    past.findLast(({ record }) => record.kind === kind && 'node' in record && record.node === id)
      ?.record;

  function annotationOf(node: DagNode, isHere: boolean): LineAnnotation | undefined {
    if (isHere && current.isNext) return { text: 'next', tone: 'next' };
    const call =
      timeline && callViewOf(timeline, isHere ? current.node : node.id, isPast, current.head);
    if (call?.last === undefined) return lastOf(node.id, 'function.skipped') && { text: 'skipped' };
    // A block's access or request says more than its return, which only repeats the value.
    const accesses = [...call.byLine.values()].filter((moment) => !isEnd(moment));
    // A merge ends by reading its own write.
    const access =
      accesses.findLast(({ record }) => record.kind === 'cache.write') ?? accesses.at(-1);
    const operation = isEnd(call.last) ? (access ?? call.last) : call.last;
    const { record } = operation;
    if (record.kind === 'fetch.finished') return { text: answerText(record) };
    if (record.kind === 'function.finished' && record.status === 'succeeded') {
      const kind = sentenceOf(node, program)?.kind;
      if (['receive', 'respond', 'each', 'row', 'count'].includes(kind ?? ''))
        return { text: 'done' };
      if (kind === 'if') return { text: record.result?.includes('true') === true ? 'Yes' : 'No' };
      if (kind === 'wait') return { text: record.timedOut === true ? 'timed out' : 'answered' };
      const started = lastOf(node.id, 'function.started');
      const values = started?.kind === 'function.started' ? started.arguments : undefined;
      if (kind === 'add' && node.each === undefined && values !== undefined)
        return { text: sumText(summandsOf(node, values), record.result) };
    }
    return tagOf(operation, operation === current.head, call.status === 'committed');
  }

  const boxes = boxesOf(program);
  const byId = new Map(program.nodes.map((node) => [node.id, node]));
  return topologicalOrder(program).flatMap((id): CodeLine | [] => {
    const node = byId.get(id);
    if (node === undefined) return [];
    const isHere = id === topNodeOf(current.node);
    if (!isHere && storedFormOf(node)?.block === 'parts') return [];
    // A For each is one line: that of its current node, or else that of its items.
    const box = boxes.find(({ nodes }) => nodes.includes(id));
    const isInBox = box?.nodes.includes(topNodeOf(current.node)) === true;
    if (box !== undefined && !(isInBox ? isHere : node === box.node)) return [];
    const sentence = box === undefined ? sentenceOf(node, program) : sentenceOfBox(box, program);
    const parts = sentence?.parts ?? [words('Call '), code(id)];
    const annotation = annotationOf(node, isHere);
    return {
      pieces: [],
      content: (
        <>
          <BlockIcon look={lookOf(node, program)} />
          <Sentence parts={parts} />
        </>
      ),
      place: isHere ? 'here' : undefined,
      annotation,
    };
  });
}
