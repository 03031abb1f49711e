/** Plays a *For each* on the example. */
import { checkItemNames } from '@stormglass/core';
import type { Card } from '../../base/blocks/drawing.ts';
import { withoutEachKey } from '../../base/blocks/drawn-names.ts';
import { type FormOf, storedFormOf } from '../../base/document/forms.ts';
import { countOf } from '../../base/blocks/kinds/each/run-count.ts';
import { listOf } from '../../base/blocks/kinds/each/run.ts';
import {
  errorOf,
  isOfAllPages,
  knownForm,
  playConditions,
  playForm,
  recordingScope,
  type PlayContext,
} from './play-form.ts';
import {
  type CardPreview,
  type PreviewOperation,
  hasUnknown,
  isUnknown,
  type ItemPreview,
  memberAt,
  UNKNOWN,
} from '../../base/blocks/preview.ts';
import { ExampleClaims, type Verdict } from './play-claims.ts';
import { type OwnWrite, withWrites, writesAmong } from './example-keys.ts';

/** Each keystroke plays them all. Of a longer list, what follows the box is unknown. */
const ITEMS_MAX = 300;

interface Given {
  /** For the filter, and for the row. */
  readonly around: readonly [list: PlayContext, row: PlayContext];
  readonly answerOf: (card: string) => Pick<CardPreview, 'result' | 'origin'>;
  /** The values at the other ports of the function that it holds. */
  readonly ports: ReadonlyMap<string, unknown>;
}

const NOTHING = { operations: [], ports: new Map(), taken: new Set<string>() };

/** @param written what earlier items have put, if the items take turns */
async function playItem(
  box: Card,
  item: unknown,
  { around: [, around], answerOf, ports }: Given,
  written: OwnWrite[],
) {
  const [results, row] = [new Map(around.results), new Map<string, CardPreview>()];
  const own: OwnWrite[] = [];
  let way: CardPreview['way'] = 'runs';
  let [result, error]: [unknown, CardPreview['error']] = [item, undefined];
  for (const { id, form, node } of box.row) {
    const { result: answer, origin } = answerOf(id);
    if (form === undefined || form.block === 'each') {
      row.set(id, {
        ...NOTHING,
        way,
        result: UNKNOWN,
        ports: new Map([...ports, [node.each ?? '', item]]),
      });
      return { row, end: UNKNOWN, isSure: node.continueOnError !== true };
    }
    const keys = withWrites(around, [...written, ...own]);
    const isAnswerWhole = isOfAllPages({ result: answer, origin });
    const played = await playForm(form, {
      ...around,
      ...keys,
      item,
      results,
      answer,
      isAnswerWhole,
    });
    row.set(id, {
      ...NOTHING,
      ...played,
      way,
      origin: form.block === 'request' ? origin : undefined,
    });
    results.set(id, played.result);
    if (way === 'skipped') continue;
    own.push(...writesAmong(played.operations, way === 'runs'));
    const ok = form.block === 'if' ? memberAt(played.result, ['ok']) : true;
    if (form.block !== 'if') result = form.block === 'merge' ? undefined : played.result;
    error ??= played.error;
    if (played.error?.mayShowAtCommit === true) way = 'maybe';
    else if (played.error !== undefined || ok === false) way = 'skipped';
    else if (isUnknown(ok)) way = 'maybe';
  }
  if (error === undefined && box.node.concurrency === 1) written.push(...own);
  const end =
    error === undefined
      ? { result, ...(way === 'skipped' && { isSkipped: true }) }
      : { error: { message: error.message } };
  return { row, end, error, isSure: way !== 'maybe' };
}

/** Unless the first node gives each item a key, a run fails if two items have one name, or one has none. */
function errorOfNames({ id, node }: Card, items: readonly ItemPreview[]) {
  const form = storedFormOf(node);
  const eachKey = form?.block === 'row' && form.isKeyed ? undefined : node.eachKey;
  const known = items.filter(({ item, stays }) => stays === true && !hasUnknown(item));
  const texts = known.map(({ item }) => JSON.stringify(item));
  const refusal = eachKey === undefined ? undefined : checkItemNames(id, texts, eachKey);
  return refusal && { message: withoutEachKey(refusal.detail), at: undefined };
}

export async function playBox(
  box: Card,
  form: FormOf<'each'>,
  given: Given,
): Promise<Omit<CardPreview, 'way' | 'taken'>> {
  const scope = recordingScope(given.around[0], []);
  const known = knownForm(form, scope);
  const standIn = async (rest?: Pick<CardPreview, 'error'>) => {
    const { row } = await playItem(box, UNKNOWN, given, []);
    const { conditions } = await playConditions(form, { ...scope, item: UNKNOWN });
    return {
      ...NOTHING,
      result: UNKNOWN,
      standIn: { item: UNKNOWN, stays: undefined, conditions, row },
      ...rest,
    };
  };
  if (isUnknown(known.list)) return standIn();
  let list: unknown[];
  try {
    list = await listOf(known, scope);
  } catch (thrown) {
    return standIn({ error: errorOf(form, thrown) });
  }
  const mayFail = box.node.continueOnError === true;
  const [items, staying, ends, operations]: [
    ItemPreview[],
    unknown[],
    unknown[],
    PreviewOperation[],
  ] = [[], [], [], []];
  const written: OwnWrite[] = [];
  const claims = new ExampleClaims(form, given.around[0].read);
  let [isSure, error, filterError]: [boolean, CardPreview['error'], CardPreview['error']] = [
    list.length <= ITEMS_MAX,
    undefined,
    undefined,
  ];
  for (const item of list.slice(0, ITEMS_MAX)) {
    const { holds, conditions, ...tested } = await playConditions(form, { ...scope, item });
    const {
      stays,
      isRemembered = false,
      claim,
      ...filter
    }: Verdict = holds === true
      ? await claims.judge({ ...scope, item })
      : { stays: holds, ...tested };
    if (mayFail && filter.error !== undefined && filter.error.isOfCaller !== true) {
      items.push({ item, stays: false, error: filter.error, conditions, row: new Map() });
      continue;
    }
    filterError ??= filter.error;
    const played = stays === false ? undefined : await playItem(box, item, given, written);
    items.push({ item, stays, isRemembered, conditions, row: played?.row ?? new Map() });
    if (played === undefined) continue;
    isSure &&= stays === true && played.isSure;
    const isCaught = mayFail && played.error?.mayShowAtCommit !== true;
    error ??= isCaught ? undefined : played.error && { ...played.error, at: undefined };
    staying.push(item);
    ends.push(played.end);
    if (claim !== undefined && played.error === undefined)
      operations.push({ kind: 'put', key: claim, value: true });
    // A failed item has sent its requests, and keeps nothing else.
    const done = [...played.row.values()].flatMap((preview) =>
      preview.way === 'skipped' ? [] : preview.operations,
    );
    operations.push(...done.filter(({ kind }) => played.error === undefined || kind === 'request'));
  }
  filterError ??= claims.error ?? errorOfNames(box, items);
  const isRow = box.row.every(({ form: inner }) => inner !== undefined);
  const { standIn: other } = staying.length === 0 ? await standIn() : { standIn: undefined };
  const failures = items.flatMap((item) =>
    item.error === undefined ? [] : [{ item: item.item, error: { message: item.error.message } }],
  );
  const result =
    isSure && (filterError ?? error) === undefined
      ? countOf(
          { isRow, mayFail },
          { items: staying, failures, ...(form.onlyNew?.thenStop && { hasMore: claims.hasMore }) },
          ends,
        )
      : UNKNOWN;
  return {
    ...NOTHING,
    result,
    items,
    length: list.length,
    standIn: other,
    operations: filterError ? [] : operations,
    error: filterError ?? error,
  };
}
