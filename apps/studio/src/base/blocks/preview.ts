/** The preview: the example's way, operations and result at each card. `play-example.ts` makes it. */
import { ownMemberOf } from '@stormglass/core';
import type { FormOf, SlotPath } from '../document/forms.ts';

/** Stands for a value that the example does not know, alone or inside a text. No encoding changes it. */
export const UNKNOWN = 'q0unknown0q';

export const isUnknown = (value: unknown): boolean =>
  typeof value === 'string' && value.includes(UNKNOWN);

export const hasUnknown = (value: unknown): boolean => isUnknown(JSON.stringify(value));

export const memberAt = (whole: unknown, names: readonly string[]): unknown =>
  names.reduce((holder, name) => (isUnknown(holder) ? UNKNOWN : ownMemberOf(holder, name)), whole);

/** The example's answer to a wait that nobody answers. */
export const TIMED_OUT = 'q0timedout0q';

/** Stands for a secret's value in a request. No encoding changes it. */
export const secretMark = (name: string): string => `q0secret0${name}0terces0q`;

/** Stands for the idempotency key of the call, which each run has for itself. */
export const RUN_KEY = 'q0runkey0q';

export const LINK = 'q0link0q';

/** A text of the preview as people read it: `?` for an unknown value, and a secret as its name. */
export const readable = (text: string): string =>
  text
    .replaceAll(`"${UNKNOWN}"`, '?')
    .replaceAll(UNKNOWN, '?')
    .replaceAll(new RegExp(`${RUN_KEY}(?:-[\\w-]+)?`, 'gu'), 'one for each call')
    .replaceAll(LINK, 'https://…/resume/…')
    .replaceAll(/q0secret0(.+?)0terces0q/gu, '$1');

export interface SentRequest {
  readonly method: string;
  readonly url: string;
  /** The names are in lower case. */
  readonly headers: readonly (readonly [name: string, value: string])[];
  /** As it goes on the wire. A multipart body has its fields as `name=value`, one on each line. */
  readonly body: string | undefined;
}

export interface TestedCondition {
  readonly left: unknown;
  readonly right: unknown;
  /** Absent if a value is unknown, or the test fails. */
  readonly holds: boolean | undefined;
}

export type PreviewOperation =
  | { readonly kind: 'get'; readonly key: string; readonly value: unknown }
  | { readonly kind: 'put'; readonly key: string; readonly value: unknown; readonly ttlMs?: number }
  | {
      readonly kind: 'merge';
      readonly key: string;
      readonly lattice: FormOf<'merge'>['lattice'];
      readonly stored: unknown;
      /** A number, or the list of a set's new items. */
      readonly offered: unknown;
      /** The join of the two. */
      readonly value: unknown;
    }
  | { readonly kind: 'delete'; readonly key: string; readonly stored: unknown }
  | { readonly kind: 'find'; readonly prefix: string }
  | ({ readonly kind: 'request' } & SentRequest)
  | {
      readonly kind: 'resume';
      readonly dag: string;
      readonly name: unknown;
      readonly wait: string;
      readonly answer: unknown;
    };

export interface PreviewError {
  readonly message: string;
  /** The slot with the field that caused it, if one did. */
  readonly at: SlotPath | undefined;
  /** The name by which the block's code knows that field. */
  readonly field?: string;
  /** That field is the request's, so an endpoint answers 400. */
  readonly isOfCaller?: boolean;
  /** A run may not get the error in this block, and then continues until its commit fails. */
  readonly mayShowAtCommit?: boolean;
}

export interface CardPreview {
  /**
   * Whether the example comes here. `maybe`: that depends on an unknown value. A card that it passes by still
   * has what it would do with the example's values.
   */
  readonly way: 'runs' | 'maybe' | 'skipped';
  /** `UNKNOWN` for a function or a service without a known answer. A *Respond* has its response here. */
  readonly result: unknown;
  /** Where the result of a function, a request or a wait comes from. */
  readonly origin?: 'mock' | 'pasted' | 'tried' | 'run' | undefined;
  readonly error?: PreviewError | undefined;
  /** The cards to which its error is passed. The failure is handled only if one of them runs. */
  readonly handlers?: readonly string[];
  /** It is a wait that nobody answers in the example. */
  readonly isTimedOut?: boolean;
  /** The example passes it by, but a run that comes here would fail for this reason. */
  readonly doubt?: string | undefined;
  /** The example passes it by, so `error` comes from values that a run on this way would not have. */
  readonly isErrorMoot?: boolean;
  readonly operations: readonly PreviewOperation[];
  /** The value at each port of a function, a sub-DAG or a wait that has one. */
  readonly ports: ReadonlyMap<string, unknown>;
  /** Each condition of an *If*, also those after the one that decides. */
  readonly conditions?: readonly TestedCondition[] | undefined;
  /** The body of the first page of a request that reads all pages, if the example knows it. */
  readonly firstPage?: unknown;
  /** The first 300 items of a *For each*. Its `operations` are those of all of them. */
  readonly items?: readonly ItemPreview[] | undefined;
  /** The length of the list of a *For each*, before the filter. */
  readonly length?: number | undefined;
  /** An unknown item, which a *For each* plays if no item stays. */
  readonly standIn?: ItemPreview | undefined;
  /** The place of the shown item among those that stay. */
  readonly shown?: number | undefined;
  /** The ids of the outcomes that the example takes, or may take. */
  readonly taken: ReadonlySet<string>;
}

export interface ItemPreview {
  readonly item: unknown;
  /** Absent if the filter cannot tell. */
  readonly stays: boolean | undefined;
  /** *Only new items* leaves it out. */
  readonly isRemembered?: boolean;
  /** The filter cannot test it, so it counts as failed while the others continue. */
  readonly error?: PreviewError | undefined;
  readonly conditions: readonly TestedCondition[];
  /** By the id of each block in the box. Empty for an item that is left out. */
  readonly row: ReadonlyMap<string, CardPreview>;
}

export interface Preview {
  /** Such as `order 1042`. Empty if the example has no name. */
  readonly label: string;
  /** By card, also the start. A block in a box has that of the item that is shown. */
  readonly cards: ReadonlyMap<string, CardPreview>;
  /** The request's query and headers. */
  readonly parts: { readonly query: unknown; readonly headers: unknown };
  /** The names of the parameters of the request's path. */
  readonly inPath: readonly string[];
  /** Where its other fields come from. Only JSON has types, and a caller may leave out those of the query. */
  readonly fieldsFrom: 'json' | 'form' | 'query';
  readonly startedAtMs: number;
}

export const NO_PREVIEW: Preview = {
  label: '',
  cards: new Map(),
  parts: { query: {}, headers: {} },
  inPath: [],
  fieldsFrom: 'json',
  startedAtMs: 0,
};
