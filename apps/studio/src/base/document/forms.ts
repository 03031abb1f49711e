/**
 * The forms of the blocks. Each kind of block is one function with the ports `(form, item, from1 … from8)`,
 * and a node has its form as the fixed value of the first. Pure.
 */
import { type DagName, type DagNode, FORM_PORTS, type NodeId } from '@stormglass/core';
import { type Chip, chipsOf, type FormValue, mapChips } from './form-values.ts';

export const COMPARISONS = ['is', 'is not', '>', '>=', '<', '<=', 'contains'] as const;
export const EMPTINESS_TESTS = ['is empty', 'is not empty'] as const;
export type Test = (typeof COMPARISONS)[number] | (typeof EMPTINESS_TESTS)[number];

export interface Condition {
  readonly left: FormValue;
  readonly test: Test;
  /** Absent with a test of emptiness. */
  readonly right?: FormValue | undefined;
  /** A side comes from a URL, a header or a form, which have only texts. So `"1"` is `1` here. */
  readonly isUntyped?: true | undefined;
}

export interface Conditions {
  readonly match: 'all' | 'any';
  readonly conditions: readonly Condition[];
}

/** The setting *At most N*. With more than that, the block fails, unless it is to stop there. */
export interface Limit {
  readonly atMost: number;
  readonly thenStop?: true | undefined;
}

/**
 * The setting *Read all pages*. A path is a list of names in a page's body, or the one name `header:NAME`.
 */
export interface Pages extends Limit {
  readonly by: 'link' | 'cursor' | 'last-item' | 'offset' | 'number';
  /** Empty if the body is the list. */
  readonly items: readonly string[];
  /**
   * The path of the link or the cursor, or that of the field in the last item. With a link, `undefined` means
   * that the way is not known: the block follows a header `Link` if one comes.
   */
  readonly next?: readonly string[] | undefined;
  /** The name under which the request carries the cursor, the offset or the page number. */
  readonly parameter?: string | undefined;
  /**
   * The parameter is a member of the request's body, with dots for a nested one. Otherwise it is in the
   * query.
   */
  readonly isInBody?: true | undefined;
  /** A page without the list counts as empty. */
  readonly mayLackList?: true | undefined;
  /** The paths, joined by dots, of members that only seem to be about pages. */
  readonly ignored?: readonly string[] | undefined;
  /** *Send it* has reached a second page in this way. */
  readonly isTested?: true | undefined;
}

/** The setting *Only new items*. The box remembers each id in a key that begins with the prefix. */
export interface OnlyNew extends Limit {
  readonly prefix: string;
}

/** Which answers fail a request, apart from those with a status of 400 or more. */
export interface AnswerRules {
  /** A body such as `{"ok": false}` is the block's result. By default it is a failure. */
  readonly acceptsRefusals?: true | undefined;
  /**
   * A body fails the block if it has this text at the path, or with an empty text, if it has any value there.
   */
  readonly failsIf?: { readonly field: readonly string[]; readonly is: string } | undefined;
  /** After a 302, an unsafe request continues as a GET. By default it fails. */
  readonly follows302?: true | undefined;
}

interface Message {
  /** Rows of texts. Its `Content-Type` says how the body is encoded, which is JSON by default. */
  readonly headers?: FormValue | undefined;
  readonly body?: FormValue | undefined;
}

/** The form that a user fills in. */
export type Form =
  | { readonly block: 'get'; readonly key: FormValue }
  | {
      readonly block: 'put';
      readonly key: FormValue;
      readonly value: FormValue;
      /** An existing key keeps its value, and the block has the outcomes New and Exists. */
      readonly onlyIfNew?: true | undefined;
      readonly ttlMs?: number | undefined;
    }
  | ({ readonly block: 'merge'; readonly key: FormValue } & (
      | { readonly lattice: 'counter'; readonly amount: FormValue }
      | { readonly lattice: 'set'; readonly item: FormValue }
      | { readonly lattice: 'max'; readonly number: FormValue }
    ))
  | { readonly block: 'delete'; readonly key: FormValue }
  | { readonly block: 'find'; readonly prefix: FormValue; readonly limit: Limit }
  | { readonly block: 'add'; readonly number: FormValue; readonly amount: FormValue }
  | { readonly block: 'make'; readonly name: string; readonly value: FormValue }
  | ({
      readonly block: 'request';
      readonly method: string;
      readonly url: FormValue;
      readonly pages?: Pages | undefined;
    } & Message &
      AnswerRules)
  | ({ readonly block: 'if' } & Conditions)
  | ({
      readonly block: 'each';
      readonly list: FormValue;
      /** The path of the field that an item's idempotency keys follow, or `.` for the item itself. */
      readonly keyBy?: string | undefined;
      /**
       * The `eachKey` of the function or sub-DAG in the box. The server would fail the whole list for an item
       * whose id is repeated or unusable, so the first node fails that item alone. Only a stored form has it.
       */
      readonly uniqueBy?: string | undefined;
      readonly onlyNew?: OnlyNew | undefined;
      /**
       * The prefix of `onlyNew` while that is switched off, so that switching it on again forgets nothing.
       */
      readonly lastPrefix?: string | undefined;
      /** An item's id for `onlyNew`. */
      readonly by?: FormValue | undefined;
      /** The others continue after a failed item. Only a stored form has it, from the node of the items. */
      readonly mayFail?: true | undefined;
    } & Conditions)
  | ({ readonly block: 'respond'; readonly status: number } & Message)
  | {
      readonly block: 'resume';
      /** Empty until it is chosen, as `wait` is. */
      readonly dag: DagName;
      readonly name: FormValue;
      readonly wait: string;
      readonly answer: FormValue;
    };

export type FormOf<Block extends StoredBlock> = Extract<StoredForm, { readonly block: Block }>;
export type FormBlock = Form['block'];

/** A block inside a *For each*. There, an *If* that says No ends the item. */
export type RowForm = Exclude<Form, { readonly block: 'each' | 'respond' | 'find' }> & {
  readonly id: NodeId;
  /** The id before a rename. It still ends the idempotency key, so that a retry sends nothing twice. */
  readonly firstId?: NodeId | undefined;
};

/** With those of the nodes that the studio keeps by itself. */
export type StoredForm = (
  | Form
  | {
      readonly block: 'row';
      readonly row: readonly RowForm[];
      /** Each item arrives with its key, as a `KeyedItem`. */
      readonly isKeyed?: true | undefined;
      /** The `maxRetries` of its node, if that tries again after every error. */
      readonly retries?: number | undefined;
    }
  | {
      readonly block: 'count';
      readonly items: FormValue;
      readonly results: FormValue;
      /** The results are those of a row, and not of a function or a sub-DAG. */
      readonly isRow: boolean;
      readonly mayFail: boolean;
    }
  /** The request's query, and the headers with these names. */
  | { readonly block: 'parts'; readonly names: readonly string[] }
) & {
  /** The sources of `from1`, `from2` and so on: a node's result, or with `:error` its error. */
  readonly from?: readonly (string | null)[] | undefined;
  /** The ones that give the request. Its caller gets 400 for a field that cannot be used. */
  readonly ofCaller?: readonly string[] | undefined;
  /** The `timeoutMs` of a node that sends requests, so that it begins no pause which outlasts its call. */
  readonly timeLimitMs?: number | undefined;
  /** The block takes its error line for such a field instead. Only stored forms have this setting. */
  readonly catchesFields?: true | undefined;
};

export type StoredBlock = StoredForm['block'];

/** Whether it is the form of a card, and not that of a node that the studio keeps by itself. */
export const isDrawnForm = (form: StoredForm): form is StoredForm & Form =>
  form.block !== 'row' && form.block !== 'count' && form.block !== 'parts';

/** A number follows the name if a function with other code has it. */
export const FORM_FUNCTIONS: Readonly<Record<StoredBlock, string>> = {
  get: 'blockGet',
  put: 'blockPut',
  merge: 'blockMerge',
  delete: 'blockDelete',
  find: 'blockFind',
  add: 'blockAdd',
  make: 'blockMake',
  request: 'blockRequest',
  if: 'blockIf',
  each: 'blockList',
  row: 'blockRow',
  count: 'blockCount',
  respond: 'blockRespond',
  resume: 'blockResume',
  parts: 'blockParts',
};

export const FORM_PORT = 'form';
export const ITEM_PORT = 'item';
/** The `value` of the edge that brings a *For each* the items that have passed its filter. */
export const FILTERED_ITEMS = 'result.items';
export const FROM_PORTS = FORM_PORTS.filter((port) => port.startsWith('from'));

/** Whether a function, or a sub-DAG around one, has the ports of a block, which the studio fills. */
export const takesForm = (parameters: readonly string[] = []): boolean =>
  parameters.includes(FORM_PORT) && parameters.includes(FROM_PORTS.at(-1) ?? '');

/** The ports that a user fills. */
export const offeredPorts = (parameters: readonly string[]): readonly string[] =>
  takesForm(parameters) ? parameters.filter((port) => !FORM_PORTS.includes(port)) : parameters;

const SLOTS: Readonly<Record<StoredBlock, readonly string[]>> = {
  get: ['key'],
  put: ['key', 'value'],
  merge: ['key', 'amount', 'item', 'number'],
  delete: ['key'],
  find: ['prefix'],
  add: ['number', 'amount'],
  make: ['value'],
  request: ['url', 'headers', 'body'],
  if: [],
  each: ['list', 'by'],
  row: [],
  count: ['items', 'results'],
  respond: ['headers', 'body'],
  resume: ['name', 'answer'],
  parts: [],
};

const LISTS: Readonly<Partial<Record<StoredBlock, string>>> = {
  if: 'conditions',
  each: 'conditions',
  row: 'row',
  parts: 'names',
};

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;

export const isBlock = (name: unknown): name is StoredBlock =>
  typeof name === 'string' && Object.hasOwn(SLOTS, name);

/** A folder's file may have anything there. */
function isStoredForm(value: unknown): value is StoredForm {
  if (!isObject(value) || !isBlock(value['block'])) return false;
  const { block, from = [] } = value;
  const name = LISTS[block];
  const list = name === undefined ? [] : value[name];
  const isEntry = { row: isStoredForm, names: (one: unknown) => typeof one === 'string' };
  const fits = name === 'row' || name === 'names' ? isEntry[name] : isObject;
  return Array.isArray(from) && Array.isArray(list) && list.every((one) => fits(one));
}

/** `undefined` for any node that is no block with a form. */
export function storedFormOf(node: DagNode | undefined): StoredForm | undefined {
  const form = node?.arguments?.[FORM_PORT];
  const stem = node?.function?.replace(/\d+$/u, '');
  return isStoredForm(form) && FORM_FUNCTIONS[form.block] === stem ? form : undefined;
}

/** A slot's place in its form, such as `['body']` or `['conditions', '0', 'left']`. */
export type SlotPath = readonly string[];

/** Replaces the value of each slot, also of those in a row's blocks. */
function mapSlots<Kind extends StoredForm>(
  form: Kind,
  change: (value: FormValue, at: SlotPath) => FormValue,
): Kind {
  const changed = (holder: object, names: readonly string[], at: SlotPath) =>
    Object.fromEntries(
      Object.entries(holder).map(([name, value]: [string, FormValue | undefined]) => [
        name,
        names.includes(name) && value !== undefined ? change(value, [...at, name]) : value,
      ]),
    );
  const known: StoredForm = form;
  return {
    ...form,
    ...changed(form, SLOTS[form.block], []),
    ...('conditions' in known && {
      conditions: known.conditions.map((condition, at) =>
        changed(condition, ['left', 'right'], ['conditions', `${at}`]),
      ),
    }),
    ...('row' in known && { row: known.row.map((one) => mapSlots(one, change)) }),
  };
}

export function slotsOf(form: StoredForm): { readonly value: FormValue; readonly at: SlotPath }[] {
  const slots: { value: FormValue; at: SlotPath }[] = [];
  mapSlots(form, (value, at) => (slots.push({ value, at }), value));
  return slots;
}

export const chipsInForm = (form: StoredForm): Chip[] =>
  slotsOf(form).flatMap(({ value }) => chipsOf(value));

export const mapFormChips = <Kind extends StoredForm>(
  form: Kind,
  change: (chip: Chip) => FormValue,
): Kind => mapSlots(form, (value) => mapChips(value, change));
