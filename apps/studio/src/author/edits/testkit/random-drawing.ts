/** Drawings from random edits, such as a user makes who takes whatever the editor offers. */
import fc from 'fast-check';
import { START } from '../../../base/blocks/drawing.ts';
import { FAILED } from '../../../base/blocks/outcomes.ts';
import { optionsOf } from '../../../base/document/document.ts';
import {
  type FormValue,
  isChip,
  isFieldChip,
  originOf,
} from '../../../base/document/form-values.ts';
import type { Condition, Form } from '../../../base/document/forms.ts';
import { fieldGroupsOf } from '../../example/fields.ts';
import type { Example } from '../../example/play-example.ts';
import { BLANK_FORMS } from './blank-forms.ts';
import { portFieldCommands } from '../../drawing/form-edits.ts';
import { joinOf } from '../../drawing/join.ts';
import { acceptCommands, connectCommands, removeLineCommands } from '../../drawing/line-edits.ts';
import { Drawer } from './drawer.ts';
import type { ExampleKeys } from '../../example/example-keys.ts';

/** Each draw of a drawing takes the next number. */
export const choices = fc.array(fc.nat(999), { minLength: 300, maxLength: 300 });

export const REQUESTS = [
  {
    id: 7,
    total: 640,
    name: 'Ann "A" & é/?',
    items: [
      { id: 1, n: 2 },
      { id: 2, n: 9 },
      { id: 3, n: 2 },
    ],
  },
  { id: 8, total: 3, name: 'Ben', items: [] },
  { id: 9, total: '40', items: [{ id: 1 }, { id: 4, n: 5 }] },
].map((body) => ({ body, query: { shop: 'a b' }, headers: { 'x-event': 'paid' } }));

/** The service's answer to every request. */
export const ANSWER = { n: 4, list: [{ id: 'x', n: 1 }] };

export const knownIn =
  (drawer: Drawer): Example['known'] =>
  (card) =>
    drawer.sketch.card(card)?.kind === 'request' ? { result: ANSWER } : undefined;

const KINDS = [
  'put',
  'request',
  'if',
  'get',
  'add',
  'make',
  'each',
  'if',
  'request',
  'put',
  'merge',
  'merge',
  'delete',
  'find',
  'respond',
  'wait',
  'function',
  'function',
] as const;

/** The keys that exist before the run. The node `n2` finds its own key taken, and `n3` a counter. */
export const STORED = [
  { name: 'n2', value: 'taken', kind: 'register' },
  { name: 'n3', value: 40, kind: 'counter' },
  { name: 'stored', value: 5, kind: 'register' },
] as const;

export function storedKeysOf(prefix: string): ExampleKeys {
  const rows = STORED.map(({ name, ...row }) => ({ key: prefix + name, ...row }));
  return {
    read: (key) => rows.find((row) => row.key === key)?.value,
    kindOf: (key) => rows.find((row) => row.key === key)?.kind,
    find: (start) => rows.filter(({ key }) => key.startsWith(start)),
  };
}

interface Options {
  readonly url: string;
  /** Begins each key. */
  readonly prefix: string;
}

/** The lines alone, with blank forms. */
export function drawLines(draws: readonly number[], hasFunctions: boolean) {
  let at = 0;
  const pick = <T>(options: readonly T[]): T =>
    options[(draws[at++ % draws.length] ?? 0) % options.length] as T;
  const drawer = new Drawer();
  const cards = () => drawer.sketch.drawing.cards;
  const way = () => {
    const card = pick([...cards(), ...cards().slice(-2), undefined]);
    const canFail = card?.form !== undefined && !['each', 'respond'].includes(card.kind);
    const outputs = [
      ...(card?.outcomes.map(({ output }) => output) ?? []),
      ...(canFail && pick([0, 0, 1]) ? [FAILED] : []),
    ];
    return { from: card?.id ?? START, output: pick(outputs) };
  };
  for (let count = pick([3, 5, 7, 9]); count > 0; count -= 1) {
    const [kind, id] = [pick(KINDS.slice(0, hasFunctions ? undefined : -2)), `n${count}`];
    const other =
      kind === 'wait'
        ? { wait: { answer: 'yes-no' as const } }
        : { function: pick(['wrap', 'needs']) };
    const blank = kind === 'wait' || kind === 'function' ? other : BLANK_FORMS[kind];
    const card =
      kind === 'put' && pick([0, 1]) ? { ...BLANK_FORMS.put, onlyIfNew: true as const } : blank;
    const { key } = pick(drawer.sketch.drawing.lines) ?? {};
    drawer.add(
      id,
      card,
      key !== undefined && pick([0, 0, 0, 1])
        ? { kind: 'line', key }
        : {
            kind: 'after',
            ...way(),
            port: pick(['x', undefined].slice(kind === 'function' ? 0 : 1)),
          },
    );
    if (kind === 'each')
      for (const inner of ['a', 'b', 'c'].slice(pick([0, 1, 2])))
        drawer.add(
          id + inner,
          BLANK_FORMS[
            pick(['put', 'request', 'get', 'add', 'make', 'if', 'put', 'merge', 'delete'] as const)
          ],
          { kind: 'box', box: id },
        );
    if (cards().length > 0 && pick([0, 1]))
      drawer.edit(connectCommands(drawer.sketch, way(), pick(cards()).id));
  }
  for (const card of cards()) {
    const join = joinOf(drawer.sketch, card);
    if (join !== undefined) drawer.edit(pick([join.and ?? join.or, join.or]));
    for (const outcome of card.outcomes)
      if (outcome.isOpen) drawer.edit(acceptCommands(card.id, outcome));
  }
  return { drawer, pick };
}

/** Fills each form with offered fields. */
export async function fillForms(
  { drawer, pick }: ReturnType<typeof drawLines>,
  { url, prefix }: Options,
) {
  const order = [...drawer.sketch.drawing.cardById.values()].toSorted(
    (a, b) =>
      drawer.sketch.drawing.precedence.before(a.entry).size -
      drawer.sketch.drawing.precedence.before(b.entry).size,
  );
  for (const { id, kind, node, form: blank } of order) {
    const offered = async () =>
      fieldGroupsOf(
        drawer.sketch,
        await drawer.play(REQUESTS[0] ?? {}, { known: knownIn(drawer), ...storedKeysOf(prefix) }),
        id,
      )
        .filter(({ isUsable, source }) => isUsable && source !== 'run')
        .flatMap(({ fields }) => fields)
        // The example cannot know the whole of an error.
        .filter(
          ({ chip }) =>
            isFieldChip(chip) &&
            !['', 'code', 'failures'].includes(
              originOf(chip).isError
                ? originOf(chip).names.join()
                : (originOf(chip).names[0] ?? 'whole'),
            ),
        );
    let fields = await offered();
    const chip = (type?: string, other: FormValue = 1): FormValue => {
      const field = pick(
        fields.filter(
          ({ value }) =>
            type === undefined || (Array.isArray(value) ? 'list' : typeof value) === type,
        ),
      );
      if (field === undefined) return other;
      return field.mayBeMissing || pick([0, 0, 1]) ? { ...field.chip, else: other } : field.chip;
    };
    const text = (first: string): FormValue => {
      const part = chip(pick(['number', 'string']));
      return typeof part === 'object' ? { $text: [first, part] } : first;
    };
    const value = (): FormValue =>
      pick([
        () => chip(),
        () => ({ a: chip(), b: [chip('number'), text('t ')] }),
        () => chip('number'),
        () => {
          const list = chip('list', 0);
          const as = pick(['sum', 'smallest', 'largest'] as const);
          return isChip(list) && isFieldChip(list) ? { ...list, as, of: ['n'] } : list;
        },
      ])();
    const condition = (): Condition =>
      pick<() => Condition>([
        () => ({
          left: chip('number'),
          test: pick(['>', '<=', 'is', 'is not'] as const),
          right: pick([2, 4, 100]),
        }),
        () => ({ left: chip(), test: pick(['is empty', 'is not empty'] as const) }),
      ])();
    const conditions = () => ({
      match: pick(['all', 'any'] as const),
      conditions: [condition(), condition()].slice(pick([0, 1])),
    });
    // A key has one writer, since nodes side by side commit in any order.
    const writers = order.filter(
      (card) =>
        ['put', 'merge', 'delete'].includes(card.kind) &&
        drawer.sketch.drawing.precedence.before(drawer.sketch.card(id)?.entry ?? '').has(card.id),
    );
    const ownKey = (): FormValue =>
      node.each === undefined
        ? pick([prefix + id, text(`${prefix}${id}:`)])
        : { $text: [`${prefix}${id}:`, { $item: 'id' }] };
    const forms: Record<string, () => Form> = {
      get: () => ({
        block: 'get',
        key: `${prefix}${pick([...writers.map((writer) => writer.id), 'stored', 'none'])}`,
      }),
      put: () => ({
        ...blank,
        block: 'put',
        key: ownKey(),
        value: value(),
        ttlMs: pick([undefined, 3_600_000]),
      }),
      merge: () => {
        // The items of a box all merge into one key.
        const merge = { block: 'merge', key: prefix + id } as const;
        return pick<Form>([
          { ...merge, lattice: 'counter', amount: chip('number') },
          { ...merge, lattice: 'set', item: value() },
          { ...merge, lattice: 'max', number: chip('number') },
        ]);
      },
      delete: () => ({ block: 'delete', key: ownKey() }),
      find: () => ({
        block: 'find',
        prefix: `${prefix}${pick([...writers.map((writer) => writer.id), 'sto', 'none'])}`,
        limit: { atMost: pick([1, 1_000]), thenStop: pick([true, undefined] as const) },
      }),
      add: () => ({ block: 'add', number: chip('number'), amount: chip('number') }),
      make: () => ({ block: 'make', name: id, value: value() }),
      request: () => ({
        block: 'request',
        url: text(`${url}&from=${id}&v=`),
        headers: { 'x-n': chip('number') },
        ...pick([
          { method: 'POST', body: value() },
          { method: 'POST', body: value() },
          {
            method: 'GET',
            pages: {
              by: 'link' as const,
              items: [pick(['list', 'list', 'n'])],
              next: ['next'],
              atMost: 2,
            },
          },
        ]),
      }),
      if: () => ({ block: 'if', ...conditions() }),
      each: () => ({
        block: 'each',
        list: chip('list', []),
        match: 'all',
        conditions: [],
        ...pick([
          {},
          { keyBy: 'n' },
          {
            onlyNew: {
              prefix: `${prefix}seen-${id}:`,
              ...pick([{ atMost: 9 }, { atMost: 1 }, { atMost: 1, thenStop: true as const }]),
            },
            by: { $text: [{ $item: pick(['id', 'n']) }] },
          },
        ]),
      }),
      respond: () => ({
        block: 'respond',
        status: pick([200, 201]),
        body: pick([{ got: value() }, text('t ')]),
      }),
    };
    const form = forms[kind]?.();
    if (form !== undefined) drawer.change(id, form);
    if (form?.block === 'each' && pick([0, 1])) {
      fields = await offered();
      drawer.change(id, { ...form, ...conditions() });
      drawer.edit([
        {
          type: 'set-options',
          id: node.id,
          options: { ...optionsOf(drawer.sketch.card(id)?.node ?? node), concurrency: 1 },
        },
      ]);
    }
    const field = pick(fields)?.chip;
    const port = kind === 'wait' ? 'question' : node.function === 'wrap' ? 'y' : 'x';
    if (
      form === undefined &&
      field !== undefined &&
      isFieldChip(field) &&
      !drawer.lines.some((line) => line.endsWith(`${id}.${port}`))
    )
      drawer.edit(portFieldCommands(drawer.sketch, id, port, field));
  }
}

/** Deletes a card or a line, which may leave chips without their source, or pastes a copy of two cards. */
export function damage(drawer: Drawer, draw: number): void {
  const { cards, lines } = drawer.sketch.drawing;
  const [at, kind] = [Math.floor(draw / 4), draw % 4];
  const ids = [at, at + 1].flatMap((one) => cards[one % cards.length]?.id ?? []);
  const keys = lines.map(({ key }) => key).toSorted();
  if (kind === 0) drawer.paste(drawer.copy(...ids));
  else if (kind === 1) drawer.remove(...ids.slice(1));
  else drawer.edit(removeLineCommands(drawer.sketch, new Set([keys[at % keys.length] ?? ''])));
}
