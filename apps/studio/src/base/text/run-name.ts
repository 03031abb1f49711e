/** The name by which every list, dialog and headline calls a run: its data. Pure. */
import {
  type InputField,
  inputFieldsOf,
  type InvocationStatus,
  openedFields,
} from '@stormglass/contract';
import { shortId } from './run-texts.ts';
import { valueWithin } from './short-value.ts';

type Named = Pick<InvocationStatus, 'invocation' | 'dag' | 'arguments' | 'inputFields'>;

export interface RunName {
  /** `id 1042`, or the end of the run's id if it has no such data. */
  readonly text: string;
  readonly isId: boolean;
  /** The fields of its input that the name leaves out. */
  readonly others: readonly InputField[];
}

const VALUE_LENGTH_MAX = 40;
const TITLE_FIELDS_MAX = 2;
const NOT_KEPT = '[not kept]';

/** The fields of an endpoint's path, body and query, or else the run's arguments. */
const runFieldsOf = (run: Named): readonly InputField[] =>
  run.inputFields ?? inputFieldsOf(run.arguments, run.dag === undefined ? 'function' : 'dag');

export function fieldValueText(value: unknown): string {
  if (typeof value !== 'string' || value.trim() === '')
    return valueWithin(JSON.stringify(value) ?? '', VALUE_LENGTH_MAX);
  const signs = Array.from(value.slice(0, 4 * VALUE_LENGTH_MAX));
  return signs.length > VALUE_LENGTH_MAX
    ? `${signs.slice(0, VALUE_LENGTH_MAX - 1).join('')}…`
    : value;
}

export const fieldText = ([name, value]: InputField): string => `${name} ${fieldValueText(value)}`;

const canName = ([, value]: InputField): boolean =>
  typeof value === 'number' ||
  (typeof value === 'string' && value.trim() !== '' && value !== NOT_KEPT);

/** The values by which a person knows a run: those of its wait's question, or else of its input. */
export const knownFieldsOf = (run: Named, question?: unknown): readonly InputField[] =>
  question === undefined ? runFieldsOf(run) : openedFields([['question', question]]);

/** The first text or number among the known fields. */
export function runNameOf(run: Named, question?: unknown): RunName {
  const fields = knownFieldsOf(run, question);
  const first = fields.find(canName);
  return {
    text: first === undefined ? `run ${shortId(run.invocation)}` : fieldText(first),
    isId: first === undefined,
    others: fields.filter((field) => field !== first),
  };
}

/** The name with the next fields, where no column has those: `id 1042, total 640`. */
export function runTitleOf(run: Named): string {
  const { text, others } = runNameOf(run);
  return [text, ...others.filter(canName).slice(0, TITLE_FIELDS_MAX).map(fieldText)].join(', ');
}
