/** Reads the form of a block as words and chips. Pure. */
import { type DagNode, type NodeId, ownMemberOf } from '@stormglass/core';
import { isStartNode } from '../document/block-functions.ts';
import {
  type Chip,
  chipsOf,
  type FormValue,
  isFieldChip,
  originOf,
  type Reading,
  shapeOf,
} from '../document/form-values.ts';
import {
  type Conditions,
  isDrawnForm,
  slotsOf,
  type StoredBlock,
  type StoredForm,
  storedFormOf,
} from '../document/forms.ts';
import { countText } from '../text/format-amount.ts';
import { zonePlaceOf } from '../text/time-text.ts';
import { saying, type Wording } from './wording.ts';
import { type Look, LOOKS } from './looks.ts';
import {
  code,
  type FieldChip,
  namesInBraces,
  type Part,
  valueText,
  words,
  type Row,
} from './parts.ts';
import { readingLead, readingText } from './reading-text.ts';
import { hasOwnCode, type Program } from './program.ts';
import { BLOCKS, definitionOf, entryOf, isFormBlock } from './kinds/table.ts';

/** The value that a chip's field had in a run. */
export type Got = (chip: Chip) => FieldChip['got'];

/** The form of a node, or of a block in a box. */
function formAt(id: NodeId, { nodes }: Program): StoredForm | undefined {
  const node = nodes.find((candidate) => candidate.id === id);
  if (node !== undefined) return storedFormOf(node);
  return nodes
    .flatMap((member) => storedFormOf(member) ?? [])
    .flatMap((form) => (form.block === 'row' ? form.row : []))
    .find((one) => one.id === id);
}

const wholeNameOf = (id: NodeId, form: StoredForm | undefined): string =>
  (form && isDrawnForm(form) ? definitionOf(form).resultName?.(form, id) : undefined) ?? id;

/** The look of a node's kind. Only its form tells apart the entries of a block that has several. */
export function lookOfKind(kind: StoredBlock | keyof typeof LOOKS, form?: StoredForm): Look {
  if (form !== undefined && isDrawnForm(form)) return entryOf(form);
  if (kind === 'row' || kind === 'count') return BLOCKS.each.entries[0];
  return isFormBlock(kind) ? BLOCKS[kind].entries[0] : LOOKS[kind];
}

/** The icon and the colour of any node, which the chips of its fields share. */
export function lookOf(node: DagNode | undefined, program: Pick<Program, 'functions'>): Look {
  if (node?.wait !== undefined) return LOOKS.wait;
  if (node !== undefined && !hasOwnCode(node, program)) {
    const form = storedFormOf(node);
    if (form !== undefined) return lookOfKind(form.block, form);
    if (isStartNode(node)) return LOOKS.receive;
  }
  return node?.dag === undefined ? LOOKS.function : LOOKS.dag;
}

export const RUN_NAMES = { key: 'this run’s key', day: 'start day', time: 'start time' };

/** A field by its path, and a whole result by its node. */
export function chipNameOf(
  chip: Chip,
  program: Program,
): { readonly name: string; readonly look: Look } {
  if ('$secret' in chip) return { name: chip.$secret, look: LOOKS.secret };
  if ('$token' in chip) return { name: 'a token?', look: LOOKS.secret };
  if ('$link' in chip) return { name: 'link', look: LOOKS.link };
  if ('$run' in chip) {
    const { $run, days = 0, zone = 'UTC' } = chip;
    const place = $run === 'day' ? ` in ${zonePlaceOf(zone)}` : '';
    const shift = days === 0 ? '' : ` ${days < 0 ? '−' : '+'} ${countText(Math.abs(days), 'day')}`;
    return { name: RUN_NAMES[$run] + place + shift, look: LOOKS.run };
  }
  const { node: id, isError, names } = originOf(chip);
  if (id === undefined) return { name: names.join('.') || 'item', look: lookOfKind('each') };
  const [node, form] = [
    program.nodes.find((candidate) => candidate.id === id),
    formAt(id, program),
  ];
  const look =
    node === undefined && form !== undefined ? lookOfKind(form.block, form) : lookOf(node, program);
  if (isError) return { name: ['error', ...names].join('.'), look };
  const path = form?.block === 'parts' && names.length > 1 ? names.slice(1) : names;
  return { name: path.join('.') || wholeNameOf(id, form), look };
}

const OPERATOR_SYMBOLS = new Map([
  ['>=', '≥'],
  ['<=', '≤'],
]);

const testText = (test: string): string => OPERATOR_SYMBOLS.get(test) ?? test;

const CHIPS_MAX = 2;
const CONDITIONS_MAX = 2;

const LABELS = new Map(
  Object.entries({ url: 'URL', headers: 'Header', conditions: 'Condition', name: 'Named' }),
);
const TEXT_SLOTS = new Set(['key', 'prefix', 'url', 'headers']);

export function formWordsOf(program: Program, got: Got = () => undefined) {
  function chipPart(chip: Chip, isInText: boolean): Part {
    const { name: text, look } = chipNameOf(chip, program);
    if ('$secret' in chip) return { kind: 'secret', text };
    if ('$token' in chip) return { kind: 'empty', text };
    const origin = isFieldChip(chip) ? originOf(chip) : undefined;
    const ref = origin && (origin.names.join('.') || (origin.node ?? 'item'));
    return { kind: 'field', text, chip, ref, look, isInText, source: origin?.node, got: got(chip) };
  }

  function partsOf(
    value: FormValue | undefined,
    question: string,
    isText = false,
    isWhole = false,
  ): Part[] {
    const shape = shapeOf(value ?? null);
    switch (shape.kind) {
      case 'empty':
        return [{ kind: 'empty', text: `which ${question}?` }];
      case 'plain': {
        const json = isWhole ? JSON.stringify(shape.value) : valueText(shape.value);
        return [code(isText ? String(shape.value) : json)];
      }
      case 'list':
        return [words(countText(shape.items.length, 'item'))];
      case 'rows':
        return [code(namesInBraces(shape.rows.map(([name]) => name)))];
      case 'chip': {
        const { chip } = shape;
        const { else: other, leaveOut }: Reading = isFieldChip(chip) ? chip : {};
        const reading = isWhole ? readingText(chip) : readingLead(chip);
        return [
          ...(reading !== undefined && !isWhole ? [words(reading)] : []),
          chipPart(chip, isText),
          ...(reading !== undefined && isWhole ? [words(` ${reading}`)] : []),
          ...(isWhole && leaveOut ? [words(' or else leave out')] : []),
          ...(isWhole && other !== undefined
            ? [words(' or else '), ...partsOf(other, 'value', false, true)]
            : []),
        ];
      }
      case 'text': {
        const parts = shape.parts.flatMap((part) =>
          typeof part === 'string' ? code(part) : partsOf(part, question, true, isWhole),
        );
        return isText ? parts : [code('"'), ...parts, code('"')];
      }
    }
  }

  const chipsIn = (value: FormValue | undefined): Part[] =>
    chipsOf(value ?? null)
      .filter((chip) => !('$secret' in chip))
      .filter((chip, _, all) => all.every((one) => !isFieldChip(one) || one.else !== chip))
      .map((chip) => {
        const part = chipPart(chip, false);
        // A sum is another value than its list, so the chip must not look like the list.
        return { ...part, text: (readingLead(chip)?.replace(/^the /u, '') ?? '') + part.text };
      });

  /** The value, or if it has rows with chips, the first of those. */
  function summaryOf(value: FormValue, lead: string): Part[] {
    const chips = ['rows', 'list', 'text'].includes(shapeOf(value).kind) ? chipsIn(value) : [];
    if (chips.length === 0)
      return [words(lead === ' of' ? ' = ' : ' '), ...partsOf(value, 'value')];
    const more = chips.length > CHIPS_MAX ? [words(` +${chips.length - CHIPS_MAX}`)] : [];
    return [
      words(lead),
      ...chips.slice(0, CHIPS_MAX).flatMap((chip) => [words(' '), chip]),
      ...more,
    ];
  }

  function conditionsOf({ match, conditions }: Conditions): Part[] {
    const shown = conditions
      .slice(0, CONDITIONS_MAX)
      .flatMap(({ left, test, right }, at) => [
        ...(at === 0 ? [] : [words(match === 'all' ? ' and ' : ' or ')]),
        ...partsOf(left, 'field'),
        words(` ${testText(test)}`),
        ...(right === undefined ? [] : [words(' '), ...partsOf(right, 'value')]),
      ]);
    const more = conditions.length - CONDITIONS_MAX;
    return more > 0 ? [...shown, words(` +${more}`)] : shown;
  }

  function say(form: StoredForm): Wording {
    if (isDrawnForm(form))
      return definitionOf(form).sentence(form, { partsOf, chipsIn, summaryOf, conditionsOf });
    switch (form.block) {
      case 'row': {
        const parts = form.row.flatMap((step, at) => [
          ...(at === 0 ? [] : [words(', ')]),
          ...say(step).brief,
        ]);
        return {
          parts: saying('For each', [words('item: '), ...parts]).parts,
          brief: saying('For each', [words('item')]).brief,
        };
      }
      case 'count':
        return saying('Count', [words('the items')]);
      case 'parts':
        return saying('Take', [words('the query and the headers')]);
    }
  }

  /** Each value of the form, and each setting, so that two forms with equal rows are equal. */
  function rowsOf(form: StoredForm): Row[] {
    if (form.block === 'count' || form.block === 'parts') return [];
    if (form.block === 'row')
      return form.row.flatMap((step) =>
        rowsOf(step).map((row) => ({
          ...row,
          port: `${step.id}.${row.port}`,
          label: `${step.id}, ${row.label}`,
        })),
      );
    const rowAt = ([port = '', ...path]: readonly string[], parts: readonly Part[]): Row => {
      const label = LABELS.get(port) ?? port.replace(/^./u, (first) => first.toUpperCase());
      return { port, label, path, parts };
    };
    const settings = ['method', 'status', 'dag', 'wait', 'match'].flatMap((name) => {
      const value = ownMemberOf(form, name);
      return typeof value === 'string' || typeof value === 'number'
        ? rowAt([name], [code(`${value}`)])
        : [];
    });
    const conditions = 'conditions' in form ? form.conditions : [];
    const tests = conditions.map(({ left, test, right }, at) =>
      rowAt(
        ['conditions', `${at + 1}`],
        [
          ...partsOf(left, 'field', false, true),
          words(` ${testText(test)} `),
          ...(right === undefined ? [] : partsOf(right, 'value', false, true)),
        ],
      ),
    );
    const rowsIn = (value: FormValue, at: readonly string[]): Row[] => {
      const shape = shapeOf(value);
      const items =
        shape.kind === 'list' ? shape.items.map((item, index) => [`${index}`, item] as const) : [];
      const inner = shape.kind === 'rows' ? shape.rows : items;
      return inner.length === 0
        ? [rowAt(at, partsOf(value, 'value', TEXT_SLOTS.has(at[0] ?? ''), true))]
        : inner.flatMap(([name, one]) => rowsIn(one, [...at, name]));
    };
    const slots = slotsOf(form).filter(({ at }) => at[0] !== 'conditions');
    const own = Object.entries(definitionOf(form).settings?.(form) ?? {}).map(([label, text]) =>
      rowAt([label], [words(text)]),
    );
    return [...settings, ...own, ...slots.flatMap(({ value, at }) => rowsIn(value, at)), ...tests];
  }

  return { say, rowsOf, partsOf };
}
