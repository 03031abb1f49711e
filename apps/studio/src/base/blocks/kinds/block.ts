/** The definition of a kind of block. Each folder beside this file has one. */
import type { DagNode, NodeId } from '@stormglass/core';
import type { FormValue } from '../../document/form-values.ts';
import type { Form, FormBlock, Limit } from '../../document/forms.ts';
import type { Output } from '../../document/outputs.ts';
import { countText } from '../../text/format-amount.ts';
import type { Scope } from '../code/scope.ts';
import type { Look } from '../looks.ts';
import type { Piece } from '../preview-pieces.ts';
import type { CardPreview, PreviewOperation } from '../preview.ts';
import type { FormWords, Wording } from '../wording.ts';

export type FormOfKind<Kind extends FormBlock> = Extract<Form, { readonly block: Kind }>;

/** The headings of the library, in their order. */
export const LIBRARY_GROUPS = [
  'Start and answer',
  'Keys and services',
  'Values',
  'Flow',
  'Code',
] as const;

/** An entry of the library. Its look is also that of the cards that it adds. */
export interface Entry<Own extends Form = Form> extends Look {
  /** Unique in the library. By default it is the block's kind. */
  readonly id?: string;
  readonly group: (typeof LIBRARY_GROUPS)[number];
  readonly hint: string;
  /** Other words under which a search finds it. */
  readonly searchWords: string;
  /** The name of its node until the form says more. */
  readonly firstName: string;
  readonly blank: Own;
  /** It stands for a setting of the block, and is listed only among the results of a search. */
  readonly isSetting?: true;
}

export interface Effects {
  /** The key that it reads. */
  readonly reads?: FormValue;
  /** The key that it changes, by the kind of the write. */
  readonly puts?: FormValue;
  readonly merges?: FormValue;
  readonly deletes?: FormValue;
  /** The block takes effect only when the run commits. */
  readonly needsCommit?: boolean;
  /** Why the *Run* of a draft asks first, as the rest of a sentence that begins with the block's name. */
  readonly draftRisk?: string | undefined;
  /** Later blocks are offered the fields of its result. */
  readonly hasFields: boolean;
  /** The fields that it always gives, whatever the example knows. */
  readonly fields?: readonly string[];
}

export interface LinePreview extends CardPreview {
  /** The last operation of the block. */
  readonly operation: PreviewOperation | undefined;
  /** The width of the line, in monospaced characters. */
  readonly room: number;
  readonly isInBox: boolean;
}

/** An error or a warning about a form. */
export interface FormFinding {
  /** An error stops *Run* and *Publish…*. A warning can be dismissed. */
  readonly severity: 'error' | 'warning';
  /** Up to 20 lower-case letters and dashes. A dismissed warning is saved under it, so it must not change. */
  readonly kind: string;
  /**
   * For `openPanel`: a slot's path joined by dots, `join`, `outcome:ID` or `port:NAME`. Absent if no single
   * row of the panel fixes it.
   */
  readonly row?: string | undefined;
  /** The problem, and its cause or remedy. Backticks stand around names. */
  readonly headline: readonly [what: string, advice: string];
}

/** The error of a setting that has yet to be chosen. */
export const missingValue = (row: string, advice: string): FormFinding => ({
  severity: 'error',
  kind: 'empty',
  row,
  headline: ['One value is missing.', advice],
});

/** Such as `20 pages, then fail`. */
export const limitText = ({ atMost, thenStop }: Limit, noun: string): string =>
  `${countText(atMost, noun)}, then ${thenStop ? 'stop' : 'fail'}`;

export interface Block<Kind extends FormBlock, Own extends Form = FormOfKind<Kind>> {
  readonly entries: readonly [Entry<Own>, ...Entry<Own>[]];
  /** Needed only by a block with several entries. */
  entryOf?(form: Own): Entry<Own>;
  /** By slot, the sentence that asks for its value. */
  readonly prompts: Readonly<Partial<Record<string, string>>>;
  /** The reason why a *For each* cannot hold it, if there is one. */
  refusalInForEach?(form: Own): string | undefined;
  /** The function of its `run.ts`, which is stored on the server and also plays the example. */
  run(form: Own, scope: Scope): Promise<unknown>;
  /** Such as `put-order`; `undefined` while the form says too little. */
  nodeName(form: Own): string | undefined;
  /** The name of the chip of its whole result. By default that is the node's. */
  resultName?(form: Own, id: NodeId): string | undefined;
  sentence(form: Own, words: FormWords): Wording;
  /** The line below the sentence. By default it shows the result. */
  previewLine?(form: Own, preview: LinePreview): Piece[] | undefined;
  /**
   * The words on its card after a run, if its result is no value of the user. Of a result that the trace has
   * cut, it gets only the members that are whole.
   */
  resultText?(form: Own, result: unknown): string | undefined;
  /** Its settings that are no slots, as texts by label. A run's page and *Changes* list them. */
  settings?(form: Own): Readonly<Record<string, string>>;
  /** Its ways out, if they are not the single plain one. `drawn` are those that have a line. */
  outcomes?(form: Own, node: DagNode, drawn: readonly Output[]): readonly Output[] | undefined;
  /** The label of each of those ways, by its `when`. */
  readonly outcomeLabels?: ReadonlyMap<string | undefined, string>;
  effects(form: Own): Effects;
  /** Its own errors and warnings. Empty slots and unusable chips are found for every block. */
  check?(form: Own): readonly FormFinding[];
}
