/** The fields that a card may use, with their values in the example. Pure. */
import type { NodeId } from '@stormglass/core';
import { type Card, hasFields, START } from '../../base/blocks/drawing.ts';
import { chipNameOf } from '../../base/blocks/form-words.ts';
import type { Look } from '../../base/blocks/looks.ts';
import { noResultText } from '../../base/document/field-edges.ts';
import {
  type Chip,
  chipAt,
  EMPTY,
  isFieldChip,
  type Origin,
  originOf,
} from '../../base/document/form-values.ts';
import { chipsInForm, type FormBlock, type SlotPath } from '../../base/document/forms.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { zonePlaceOf } from '../../base/text/time-text.ts';
import { PARTS } from '../drawing/form-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { startOf } from '../../base/blocks/code/start-of.ts';
import {
  LINK,
  memberAt,
  type Preview,
  RUN_KEY,
  secretMark,
  UNKNOWN,
} from '../../base/blocks/preview.ts';
import { shownItemOf } from './shown-item.ts';
import { definitionOf } from '../../base/blocks/kinds/table.ts';

export interface Field {
  /** As it is, without *or else*. {@link chipFor} gives the chip that a slot takes. */
  readonly chip: Chip;
  readonly name: string;
  readonly look: Look;
  /** 0 for a whole result, and 1 for its fields. */
  readonly depth: number;
  /** `UNKNOWN` if the example does not know it, and `undefined` if it lacks it. */
  readonly value: unknown;
  /** A run can come to the card without it. */
  readonly mayBeMissing: boolean;
  /** It is what a *Get* has read, which a new key lacks. */
  readonly isStored: boolean;
}

export interface FieldGroup {
  /** A card, `START`, `item`, `query`, `headers`, `run`, or a card and `:error`. */
  readonly source: string;
  readonly title: string;
  /** Such as `may be skipped`. */
  readonly note: string | undefined;
  /** False for a grey group, whose fields cannot reach this card. */
  readonly isUsable: boolean;
  /** Why they cannot, if the group's card does come before this one. */
  readonly refusal?: string | undefined;
  readonly fields: readonly Field[];
}

const DEPTH_MAX = 4;
const FIELDS_MAX = 200;

const KNOWN_ERROR = { message: UNKNOWN, code: UNKNOWN };

/** The whole value that a chip's path begins with. */
function wholeOf(
  { drawing }: Sketch,
  preview: Preview,
  { node, isError }: Origin,
  box?: NodeId,
): unknown {
  if (node === undefined) return shownItemOf(preview, box)?.item ?? UNKNOWN;
  if (node === PARTS) return preview.parts;
  const played = preview.cards.get(drawing.ownerOf.get(node) ?? node);
  if (isError)
    return played?.error ? { ...KNOWN_ERROR, message: played.error.message } : KNOWN_ERROR;
  return played === undefined ? UNKNOWN : played.result;
}

const startTexts = new Map<string, string>();

/** A time in a zone is slow to format, and each panel lists the same few after every key. */
function startTextOf(chip: Parameters<typeof startOf>[0], startedAtMs: number): string {
  const key = JSON.stringify([chip, startedAtMs]);
  const text = startTexts.get(key) ?? startOf(chip, startedAtMs);
  startTexts.set(key, text);
  return text;
}

/**
 * The value of a chip's field in the example, before *or else* and *as a number*.
 * @param card the card that has the chip, by which `$item` finds its box
 */
export function valueOfChip(sketch: Sketch, preview: Preview, chip: Chip, card?: string): unknown {
  if ('$secret' in chip) return secretMark(chip.$secret);
  if ('$link' in chip) return LINK;
  if ('$run' in chip) return chip.$run === 'key' ? RUN_KEY : startTextOf(chip, preview.startedAtMs);
  if (!isFieldChip(chip)) return UNKNOWN;
  const origin = originOf(chip);
  return memberAt(wholeOf(sketch, preview, origin, sketch.card(card)?.box ?? card), origin.names);
}

/** The part of the request that has the chip's field, even if the example lacks that field. */
function partOfRequest({ drawing }: Sketch, { inPath, fieldsFrom }: Preview, chip: Chip) {
  if (!isFieldChip(chip)) return undefined;
  const {
    node,
    isError,
    names: [name, inner],
  } = originOf(chip);
  if (node === undefined || isError || name === undefined) return undefined;
  if (node === PARTS) return inner === undefined ? undefined : name;
  if (node !== drawing.start.receiver?.id) return undefined;
  return inPath.includes(name) ? 'path' : fieldsFrom;
}

/** Whether the field is a header or in the query, which callers are free to leave out. */
export const isOptional = (sketch: Sketch, preview: Preview, chip: Chip): boolean =>
  ['query', 'headers'].includes(partOfRequest(sketch, preview, chip) ?? '');

/** Whether the field arrives as a text, even if it means a number. */
export const isUntyped = (sketch: Sketch, preview: Preview, chip: Chip): boolean =>
  (partOfRequest(sketch, preview, chip) ?? 'json') !== 'json';

/** The chip that a slot takes for a field. One that may be missing comes with an empty *or else*. */
export function chipFor(
  field: Pick<Field, 'chip' | 'isStored' | 'mayBeMissing'>,
  slot?: { readonly block: FormBlock; readonly at: SlotPath },
): Chip {
  const { chip, isStored, mayBeMissing } = field;
  if (!isFieldChip(chip)) return chip;
  if (mayBeMissing) return { ...chip, else: EMPTY };
  // A new key counts from 0.
  return isStored && slot?.block === 'add' ? { ...chip, else: 0 } : chip;
}

function* namesIn(value: unknown, names: readonly string[] = []): Generator<readonly string[]> {
  yield names;
  if (isRecord(value) && !(value instanceof Uint8Array) && names.length < DEPTH_MAX)
    for (const [name, member] of Object.entries(value)) yield* namesIn(member, [...names, name]);
}

/** The fields of a result that its card always has, or may have, whatever the example knows. */
function declaredFieldsOf({ node, form }: Card): readonly string[] | undefined {
  const own = form && definitionOf(form).effects(form).fields;
  if (own !== undefined) return own;
  const answer = node.each === undefined ? node.wait?.answer : undefined;
  if (answer === undefined) return undefined;
  return answer === 'yes-no' ? ['note'] : ['choice', 'note'];
}

/**
 * The item, the start, the cards before this one from the nearest on, this run, and last the grey groups.
 * Secrets are not among them.
 * @param zone the time zone of the DAG's schedule
 */
export function fieldGroupsOf(
  sketch: Sketch,
  preview: Preview,
  id: string,
  zone?: string,
): FieldGroup[] {
  const { drawing, program } = sketch;
  const card = sketch.card(id);
  if (card === undefined) return [];
  const box = card.kind === 'each' ? card : sketch.card(card.box);
  const { entry } = card;
  // A field that a block uses is listed even if the example lacks it. An item belongs to its own box.
  const usedOrigins = [...drawing.cardById.values()].flatMap((user) =>
    (user.form === undefined ? [] : chipsInForm(user.form))
      .filter(isFieldChip)
      .map(originOf)
      .filter(({ node }) => node !== undefined || (user.box ?? user.id) === box?.id),
  );

  function fieldOf(chip: Chip, depth: number, rest?: Partial<Field>): Field {
    const value = valueOfChip(sketch, preview, chip, id);
    return {
      chip,
      depth,
      value,
      mayBeMissing: isOptional(sketch, preview, chip),
      isStored: false,
      ...chipNameOf(chip, program),
      ...rest,
    };
  }

  function fieldsOf(origin: Origin, rest?: Partial<Field>): Field[] {
    const whole = valueOfChip(sketch, preview, chipAt(origin), id);
    const used = usedOrigins
      .filter(({ node, isError }) => node === origin.node && isError === origin.isError)
      .filter(({ names }) => origin.names.every((name, at) => names[at] === name))
      .map(({ names }) => names.slice(origin.names.length));
    const paths = [...namesIn(whole).take(FIELDS_MAX), ...used];
    return [...new Map(paths.map((names) => [JSON.stringify(names), names])).values()].map(
      (names) =>
        fieldOf(chipAt({ ...origin, names: [...origin.names, ...names] }), names.length, rest),
    );
  }

  function groupOf(source: Card, isError: boolean): FieldGroup {
    const row = source.box === undefined ? undefined : box?.row.map((one) => one.id);
    const isUsable = row
      ? row.indexOf(source.id) < row.indexOf(id)
      : drawing.precedence.edgeOfField(source.id, isError, entry) !== undefined;
    const mayBeMissing =
      isUsable && row === undefined && sketch.mayLack(entry, { node: source.id, isError });
    const origin = { node: source.id, isError, names: [] };
    const declared = isError ? undefined : declaredFieldsOf(source);
    const fields =
      declared?.map((name) =>
        fieldOf(chipAt({ ...origin, names: [name] }), 1, {
          mayBeMissing: mayBeMissing || name === 'note',
        }),
      ) ?? fieldsOf(origin, { mayBeMissing, isStored: source.kind === 'get' && !isError });
    const absence = isError
      ? 'only if it fails'
      : source.outcomes.some(({ label }) => label === 'Done')
        ? 'may fail'
        : sketch.mayGiveNull(source.id)
          ? 'may time out'
          : 'may be skipped';
    const hasNoResult = !isError && !row && drawing.precedence.bringsNoResult(source.id, entry);
    const reason = hasNoResult ? 'gives no fields on this path' : 'is not before this node';
    const note = isUsable ? (mayBeMissing ? absence : undefined) : reason;
    return {
      source: isError ? `${source.id}:error` : source.id,
      title: isError ? `The error of ${source.id}` : source.id,
      note,
      isUsable,
      refusal: hasNoResult ? noResultText(source.id, id) : undefined,
      fields,
    };
  }

  const named = (
    source: string,
    title: string,
    fields: readonly Field[],
    isUsable = true,
  ): FieldGroup => ({ source, title, note: undefined, isUsable, fields });
  const partOf = (name: string) =>
    fieldsOf({ node: PARTS, isError: false, names: [name] }).slice(1);
  const { receiver } = drawing.start;
  const isFed = receiver !== undefined && drawing.precedence.before(entry).has(receiver.id);
  const nearest = [...drawing.precedence.before(entry)];
  const others = [
    ...(card.box === undefined ? [] : (box?.row.toReversed() ?? [])),
    ...drawing.cards.toSorted((a, b) => nearest.indexOf(a.id) - nearest.indexOf(b.id)),
  ].filter((one) => one !== card && one !== box && hasFields(one));
  const groups = others.flatMap((other) => [
    groupOf(other, false),
    ...[groupOf(other, true)].filter(({ isUsable }) => isUsable && other.box === undefined),
  ]);
  const links = drawing.cards
    .filter((wait) => wait.kind === 'wait' && drawing.precedence.before(wait.id).has(entry))
    .map((wait) => fieldOf({ $link: wait.id }, 0));
  const run = [
    { $run: 'day', zone },
    { $run: 'time' },
    ...(card.kind === 'request' ? [{ $run: 'key' } as const] : []),
  ] as const;
  const all = [
    ...(box === undefined
      ? []
      : [named('item', 'The item', fieldsOf({ node: undefined, isError: false, names: [] }))]),
    ...(receiver === undefined
      ? []
      : [
          named(
            START,
            'The request',
            fieldsOf({ node: receiver.id, isError: false, names: [] }),
            isFed,
          ),
          named(
            'query',
            'Its query',
            partOf('query').filter(
              ({ name }) =>
                preview.fieldsFrom !== 'query' ||
                preview.inPath.some((one) => name === `query.${one}`),
            ),
            isFed,
          ),
          named('headers', 'Its headers', partOf('headers'), isFed),
        ]),
    ...groups,
    {
      ...named(
        'run',
        'This run',
        card.form === undefined ? [] : [...run.map((chip) => fieldOf(chip, 0)), ...links],
      ),
      note: `day in ${zonePlaceOf(zone ?? 'UTC')}`,
    },
  ].filter(({ fields }) => fields.length > 0);
  return [...all.filter(({ isUsable }) => isUsable), ...all.filter(({ isUsable }) => !isUsable)];
}
