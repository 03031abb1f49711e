/** The outcome of each item of a *For each* in a run, and the number of items at each of its blocks. Pure. */
import { type CallRun, type NodeRun, returnedErrorOf } from '@stormglass/contract';
import { type NodeId, parseJsonText } from '@stormglass/core';
import { storedFormOf } from '../document/forms.ts';
import type { Card } from './drawing.ts';
import { failedBlockOf } from './kinds/each/failed-block.ts';
import { memberAt } from './preview.ts';

export interface ItemRun {
  /** The path of its call. An item that the filter could not test has a made-up one. */
  readonly path: string;
  /** `undefined` if the trace has only its beginning. */
  readonly item: unknown;
  /** Such as `id 1051` or `item 3`. */
  readonly label: string;
  /** `ended` is at an *If* that said No. `open` is still running, or was cancelled. */
  readonly outcome: 'passed' | 'ended' | 'failed' | 'open';
  /** The block at which it ended or failed, or the box for its filter. Older code does not tell. */
  readonly at?: NodeId | undefined;
  readonly message?: string | undefined;
}

export interface BoxRun {
  readonly items: readonly ItemRun[];
  /** The number of items that passed the filter. The trace has at most 1,000 that did not fail. */
  readonly count: number;
  /** The length of the list, before the filter. */
  readonly listed: number | undefined;
  /** Only with *Only new items*. The trace may lack the ids. */
  readonly notNew: { readonly count: number; readonly ids: readonly unknown[] } | undefined;
}

function parsed(text: string | undefined): unknown {
  const json = parseJsonText(text ?? '');
  return json.ok ? json.value : undefined;
}

const listAt = (whole: unknown, name: string): readonly unknown[] => {
  const list = memberAt(whole, [name]);
  return Array.isArray(list) ? list : [];
};

/** @param argument the JSON text that the item's call got */
export function itemOf({ node }: Card, argument: string | undefined, index: number) {
  const [form, value] = [storedFormOf(node), parsed(argument)];
  const item = form?.block === 'row' && form.isKeyed ? memberAt(value, ['item']) : value;
  const id = typeof item === 'object' ? memberAt(item, ['id']) : undefined;
  const isShort = (typeof id === 'string' || typeof id === 'number') && /^\S{1,24}$/u.test(`${id}`);
  return { item, label: isShort ? `id ${id}` : `item ${index + 1}` };
}

/** Whether the box has ended at its first node, whose run then has the reason. */
export const hasEndedAtFilter = (filter: NodeRun | undefined): boolean =>
  filter?.status === 'failed' || filter?.status === 'skipped';

/** The id of the only card, since there is then no doubt where an item has ended. */
const onlyOf = ([first, second]: readonly Card[]) => (second === undefined ? first?.id : undefined);

function endOf(
  box: Card,
  { status, error: thrown, result }: CallRun,
): Pick<ItemRun, 'outcome' | 'at' | 'message'> {
  const isRow = storedFormOf(box.node)?.block === 'row';
  const error = thrown ?? (isRow ? returnedErrorOf(result) : undefined);
  if (status === 'failed' || error !== undefined) {
    const at = onlyOf(box.row) ?? failedBlockOf(error?.name)?.node;
    return { outcome: 'failed', at, message: error?.message };
  }
  if (status !== 'succeeded') return { outcome: 'open' };
  const end = isRow ? parsed(result) : undefined;
  if (memberAt(end, ['isSkipped']) !== true) return { outcome: 'passed' };
  const at = memberAt(end, ['at']);
  const conditions = box.row.filter(({ kind }) => kind === 'if');
  return { outcome: 'ended', at: typeof at === 'string' ? at : onlyOf(conditions) };
}

export function boxRunOf(box: Card, filter: NodeRun | undefined, run: NodeRun): BoxRun | undefined {
  if (run.items === undefined) return undefined;
  const called = [...(run.nested?.values() ?? [])].flatMap((call) => {
    const [, index] = /^\[(\d+)\]$/u.exec(call.node.slice(run.node.length)) ?? [];
    return index === undefined ? [] : { call, index: Number(index) };
  });
  const items = called
    .toSorted((a, b) => a.index - b.index)
    .map(({ call, index }) => ({
      path: call.node,
      ...itemOf(box, call.arguments?.[box.node.each ?? ''], index),
      ...endOf(box, call),
    }));
  const filtered = parsed(filter?.result);
  // The numbers stand first, so a result that the trace has cut still has them.
  const numberOf = (name: string) => {
    const pattern = new RegExp(`^\\{(?:"\\w+":\\d+,)*?"${name}":(\\d+)`, 'u');
    const [, digits] = pattern.exec(filter?.result ?? '') ?? [];
    return digits === undefined ? undefined : Number(digits);
  };
  const failures = listAt(filtered, 'failures');
  const untested = Array.from(
    { length: numberOf('untested') ?? failures.length },
    (_, at): ItemRun => {
      const message = memberAt(failures[at], ['error', 'message']);
      return {
        path: `untested ${at}`,
        item: memberAt(failures[at], ['item']),
        label: 'an item',
        outcome: 'failed',
        at: box.id,
        message: typeof message === 'string' ? message : 'The log has the reason.',
      };
    },
  );
  const notNew = numberOf('notNew');
  return {
    items: [...items, ...untested],
    count: run.items + untested.length,
    listed: numberOf('listed'),
    notNew:
      notNew === undefined ? undefined : { count: notNew, ids: listAt(filtered, 'notNewIds') },
  };
}

/** The item's outcome at one block of the box. `undefined` if the trace does not tell. */
export function outcomeAt(box: Card, block: NodeId, { outcome, at }: ItemRun) {
  if (outcome === 'passed') return outcome;
  if (at === box.id) return 'not reached';
  const ids = box.row.map(({ id }) => id);
  if (outcome === 'open' || at === undefined || !ids.includes(at)) return undefined;
  if (at === block) return outcome;
  return ids.indexOf(block) < ids.indexOf(at) ? 'passed' : 'not reached';
}

export function countsAt(box: Card, block: NodeId, { items, count }: BoxRun) {
  const outcomes = items.map((item) => outcomeAt(box, block, item));
  const countOf = (outcome: ItemRun['outcome']) => outcomes.filter((own) => own === outcome).length;
  return {
    passed: countOf('passed'),
    ended: countOf('ended'),
    failed: countOf('failed'),
    isExact: items.length === count && !outcomes.includes(undefined),
  };
}
