/**
 * The errors among a drawing's problems: its amber and grey places. While it has any, *Run* and *Publish…*
 * only lead there. Pure.
 */
import { type DagEdge, NEVER } from '@stormglass/core';
import { type Card, START } from '../../base/blocks/drawing.ts';
import { chipNameOf } from '../../base/blocks/form-words.ts';
import { continues, type Outcome } from '../../base/blocks/outcomes.ts';
import { noResultText } from '../../base/document/field-edges.ts';
import {
  type Chip,
  type FieldChip,
  type FormValue,
  isChip,
  isFieldChip,
  leavesOf,
  originOf,
  shapeOf,
} from '../../base/document/form-values.ts';
import {
  chipsInForm,
  type Condition,
  type Form,
  type SlotPath,
  slotsOf,
  storedFormOf,
} from '../../base/document/forms.ts';
import { chipOfEdge } from '../../base/document/port-chips.ts';
import { joinOf, runsWith } from './join.ts';
import { isEmpty } from './row-edits.ts';
import type { Sketch } from './sketch.ts';
import { definitionOf } from '../../base/blocks/kinds/table.ts';
import type { CardFinding, Finding } from './finding.ts';

type Found = Omit<Finding, 'severity'>;

const MISSING = 'One value is missing.';

function askFor(form: Form, [slot = '', ...path]: SlotPath): string {
  if (slot === 'conditions') return 'Complete the condition.';
  if (path.length > 0) return `Fill in the row \`${path.join('.')}\`.`;
  return definitionOf(form).prompts[slot] ?? `Fill in the ${slot}.`;
}

/** The chip, after those for which it stands in. */
function chainTo(chip: FieldChip, form: Form | undefined): FieldChip[] {
  const holder =
    form &&
    chipsInForm(form)
      .filter(isFieldChip)
      .find((candidate) => candidate.else === chip);
  return holder === undefined ? [chip] : [...chainTo(holder, form), chip];
}

/** Why the chip cannot be filled in, if it cannot. */
function chipFault(sketch: Sketch, card: Card, chip: Chip, at: SlotPath): Found | undefined {
  const { drawing, program } = sketch;
  const [name, row] = [`\`${chipNameOf(chip, program).name}\``, at.join('.')];
  const lost = (advice: string): Found => ({
    kind: 'chip',
    row,
    chip,
    headline: [`The field ${name} is not available here.`, advice],
  });
  if ('$token' in chip)
    return {
      kind: 'token',
      row,
      chip,
      headline: ['This may be a token.', 'Say whether to keep it as a secret.'],
    };
  if ('$link' in chip)
    return sketch.card(chip.$link)?.kind === 'wait'
      ? undefined
      : lost('Its wait no longer exists.');
  if (!isFieldChip(chip)) return undefined;
  const { node, isError } = originOf(chip);
  if (node === undefined)
    return card.box !== undefined || (at[0] !== 'list' && card.kind === 'each')
      ? undefined
      : lost('Only a For each has an item.');
  const ids = sketch.card(card.box)?.row.map(({ id }) => id) ?? [];
  if (ids.includes(node))
    return ids.indexOf(node) < ids.indexOf(card.id)
      ? undefined
      : lost(`${node} comes later in the box.`);
  if (!drawing.ownerOf.has(node)) return lost('Its source no longer exists. Choose another field.');
  if (!card.isReached) return undefined;
  if (!isError && drawing.precedence.bringsNoResult(node, card.entry))
    return lost(noResultText(node, card.id));
  if (drawing.precedence.edgeOfField(node, isError, card.entry) === undefined)
    return lost(`${node} does not come before ${card.id}${isError ? ' by Failed' : ''}.`);
  const { form } = card;
  const asksEmpty =
    form !== undefined &&
    'conditions' in form &&
    form.conditions[Number(at[1])]?.test.endsWith('empty') === true;
  const isCovered = chip.else !== undefined || (chip.leaveOut ?? chip.orFail) === true || asksEmpty;
  return !isCovered && sketch.mayLack(card.entry, ...chainTo(chip, form).map(originOf))
    ? {
        kind: 'or-else',
        row,
        chip,
        headline: [
          `The field ${name} may be missing.`,
          sketch.mayGiveNull(node) && !isError
            ? `Draw a line from “Timed out” of ${node}, or say which value to use then.`
            : 'Say which value to use then.',
        ],
      }
    : undefined;
}

function emptyStandIn({ program }: Sketch, chip: Chip, at: SlotPath): Found | undefined {
  if (!isFieldChip(chip) || !isEmpty(chip.else ?? null)) return undefined;
  const name = `\`${chipNameOf(chip, program).name}\``;
  return {
    kind: 'empty',
    row: at.join('.'),
    headline: [
      `The field ${name} may be missing.`,
      `Click ${name}, and say what happens without it.`,
    ],
  };
}

function areComparable({ test, isUntyped }: Condition, left: unknown, right: unknown): boolean {
  if (left === null) return false;
  if (isUntyped !== true) return typeof left === typeof right;
  const isNumber = (value: unknown) => value !== '' && Number.isFinite(Number(value));
  return !/^[<>]/u.test(test) || isNumber(left) === isNumber(right);
}

/** The example has the field, so it never shows that a run without it would fail at its stand-in. */
function standInFaults({ program }: Sketch, form: Form): Found[] {
  const isTyped = (value: FormValue | undefined) =>
    value !== undefined && shapeOf(value).kind === 'plain';
  return ('conditions' in form ? form.conditions : []).flatMap((condition, at): Found | [] => {
    const { left: chip, right } = condition;
    if (!isChip(chip) || !isFieldChip(chip) || !isTyped(chip.else) || !isTyped(right)) return [];
    if (areComparable(condition, chip.else, right)) return [];
    const [standIn, other] = [chip.else, right].map((one) => `\`${JSON.stringify(one)}\``);
    return {
      kind: 'or-else',
      row: `conditions.${at}.left`,
      chip,
      headline: [
        `Without \`${chipNameOf(chip, program).name}\` the run would fail.`,
        `Its stand-in ${standIn} cannot be compared with ${other}.`,
      ],
    };
  });
}

function formFaults(sketch: Sketch, card: Card, form: Form): Found[] {
  const empty = (row: string, advice: string): Found => ({
    kind: 'empty',
    row,
    headline: [MISSING, advice],
  });
  const own = definitionOf(form).check?.(form) ?? [];
  const found = slotsOf(form).flatMap(({ value, at: slot }) =>
    [...leavesOf(value, slot)].flatMap(({ shape, at }, index, all) => {
      // The chip before it tells of its empty stand-in.
      const before = all[index - 1];
      if (shape.kind === 'empty' && before?.shape.kind === 'chip' && before.at === at) return [];
      const isBlank = value === '' && ['key', 'prefix', 'url', 'name'].includes(at.join());
      if (shape.kind === 'empty' || isBlank) return empty(at.join('.'), askFor(form, at));
      if (shape.kind === 'rows' && shape.rows.some(([name]) => name === ''))
        return empty([...at, ''].join('.'), 'Give the new row a name.');
      if (shape.kind !== 'chip') return [];
      return chipFault(sketch, card, shape.chip, at) ?? emptyStandIn(sketch, shape.chip, at) ?? [];
    }),
  );
  return [
    ...own.filter(({ severity }) => severity === 'error'),
    ...found,
    ...standInFaults(sketch, form),
  ];
}

function unfilledFaults({ document, drawing, program }: Sketch, { id, node, kind }: Card): Found[] {
  const own = document.unfilled?.filter((one) => one.node === node.id && kind !== 'each') ?? [];
  return own.map(({ port, chip: edge }): Found => {
    const [row, chip] = [`port:${port}`, edge && chipOfEdge(edge)];
    if (edge === undefined || chip === undefined)
      return { kind: 'empty', row, headline: [MISSING, `Give ${id} its \`${port}\`.`] };
    const advice = document.places.has(edge.from)
      ? !originOf(chip).isError && drawing.precedence.bringsNoResult(edge.from, node.id)
        ? noResultText(edge.from, id)
        : `${edge.from} does not come before ${id}.`
      : 'Its source no longer exists. Choose another field.';
    const { name } = chipNameOf(chip, program);
    return {
      kind: 'chip',
      row,
      chip,
      headline: [`The field \`${name}\` is not available here.`, advice],
    };
  });
}

/** A later line may lead to a card without its chip's field. A needed port would then skip the card. */
function lackingFaults(sketch: Sketch, { id, node, form, kind }: Card): Found[] {
  const { drawing, possible, program } = sketch;
  const isChipEdge = (edge: DagEdge) => drawing.portChips.has(edge) && edge.required === false;
  const into = form === undefined && kind !== 'each' ? drawing.precedence.linesInto(node.id) : [];
  return into.filter(isChipEdge).flatMap((edge): Found | [] => {
    const runsBy = (edges: readonly DagEdge[]) =>
      runsWith(
        sketch,
        node.id,
        edges.map((incoming) => ({ ...incoming, taken: possible.taken(incoming) })),
      );
    const [lines, chip] = [into.filter((one) => !isChipEdge(one)), chipOfEdge(edge)];
    if (chip === undefined || runsBy(lines) === runsBy([...lines, edge])) return [];
    return {
      kind: 'or-else',
      row: `port:${edge.parameter}`,
      headline: [
        `The field \`${chipNameOf(chip, program).name}\` may be missing.`,
        `Give \`${edge.parameter}\` of ${id} a fixed value, or another field.`,
      ],
    };
  });
}

function rivalOf({ drawing, possible }: Sketch, card: Card): Card | undefined {
  const responds = drawing.cards.filter(({ kind, isReached }) => kind === 'respond' && isReached);
  return responds
    .slice(0, Math.max(0, responds.indexOf(card)))
    .find(({ id }) => possible.formulas.and(possible.runs(id), possible.runs(card.id)) !== NEVER);
}

function adviceAt(end: Outcome['end']): string {
  if (continues({ end })) return `Add a block there, or click it if the run ${end} with null.`;
  return end === 'ignored'
    ? 'If an item fails, the others continue. Add a block there, or click it to ignore that.'
    : 'Add a block there, or click it if the run ends there.';
}

function cardFaults(sketch: Sketch, card: Card, hasForms: boolean): Found[] {
  const { id, form, outcomes } = card;
  const { lines } = sketch.drawing;
  const isFirstGrey =
    !card.isReached && card.box === undefined && lines.every(({ to }) => to !== id);
  // A DAG of functions may join its lines in any way.
  const join = hasForms && card.isReached ? joinOf(sketch, card) : undefined;
  const rival = card.kind === 'respond' ? rivalOf(sketch, card) : undefined;
  const named = (source: string) => (source === START ? 'the start' : source);
  const found: readonly (Found | false)[] = [
    isFirstGrey && {
      kind: 'grey',
      row: undefined,
      headline: [`Nothing leads to ${id}.`, 'Draw a line to it, or delete it.'],
    },
    ...unfilledFaults(sketch, card),
    ...(hasForms && card.isReached ? lackingFaults(sketch, card) : []),
    ...(form === undefined ? [] : formFaults(sketch, card, form)),
    card.kind === 'each' &&
      card.row.length === 0 && {
        kind: 'row',
        row: undefined,
        headline: [
          'The For each is empty.',
          'Add a block to its box. Its last block gives the `results`.',
        ],
      },
    join !== undefined &&
      join.isOpen && {
        kind: 'join',
        row: 'join',
        headline: [
          `Several lines lead to ${id}.`,
          join.and === undefined
            ? 'Say that one is enough, or delete a line.'
            : `Say whether it needs all of ${join.sources.map(named).join(', ')}.`,
        ],
      },
    rival !== undefined && {
      kind: 'responses',
      row: undefined,
      headline: ['A run responds only once.', `${rival.id} and ${id} can both run.`],
    },
    ...outcomes.map(
      ({ id: outcome, label, isOpen, end }): Found | false =>
        isOpen && {
          kind: 'outcome',
          row: `outcome:${outcome}`,
          headline: [`Nothing follows “${label}”.`, adviceAt(end)],
        },
    ),
  ];
  return found.filter((one) => one !== false);
}

const known = new WeakMap<Sketch, readonly CardFinding[]>();

/** In the order of the cards, and those of outcomes last, since they are open for as long as one draws on. */
export function faultsOf(sketch: Sketch): readonly CardFinding[] {
  const before = known.get(sketch);
  if (before !== undefined) return before;
  const hasForms = sketch.document.nodes.some((node) => storedFormOf(node) !== undefined);
  const faults = [...sketch.drawing.cardById.values()]
    .flatMap((card) =>
      cardFaults(sketch, card, hasForms).map((fault): CardFinding => ({
        ...fault,
        severity: 'error',
        card: card.id,
      })),
    )
    .toSorted((a, b) => Number(a.kind === 'outcome') - Number(b.kind === 'outcome'));
  known.set(sketch, faults);
  return faults;
}
