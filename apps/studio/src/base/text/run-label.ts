/** The label by which every list, dialog and headline calls a run: its name, or else its data. Pure. */
import {
  type InputField,
  inputFieldsOf,
  type InvocationStatus,
  openedFields,
} from '@stormglass/contract';
import { shortId } from './run-texts.ts';
import { valueWithin } from './short-value.ts';

type Named = Pick<
  InvocationStatus,
  'invocation' | 'name' | 'dag' | 'function' | 'arguments' | 'inputFields'
>;

export interface RunLabel {
  /** `order 1042` for a run with a name, else `id 1042`, else the end of the run's id. */
  readonly text: string;
  readonly isId: boolean;
  /** The fields of its input that the label leaves out. */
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

/** The values by which a person knows a run: its name, and those of its wait's question or its input. */
export function knownFieldsOf(run: Named, question?: unknown): readonly InputField[] {
  const fields = question === undefined ? runFieldsOf(run) : openedFields([['question', question]]);
  const { name } = run;
  if (name === undefined) return fields;
  const own = fields.find((field) => canName(field) && String(field[1]) === name);
  return [own ?? ['run', name], ...fields.filter((field) => field !== own)];
}

/** The run's name, or else the first text or number among the known fields. */
export function runLabelOf(run: Named, question?: unknown): RunLabel {
  const fields = knownFieldsOf(run, question);
  const first = fields.find(canName);
  const others = fields.filter((field) => field !== first);
  if (first === undefined) return { text: `run ${shortId(run.invocation)}`, isId: true, others };
  const subject = run.name === undefined ? undefined : (run.dag ?? run.function);
  return { text: fieldText([subject ?? first[0], first[1]]), isId: false, others };
}

/** The label with the next fields, where no column has those: `id 1042, total 640`. */
export function runTitleOf(run: Named): string {
  const { text, others } = runLabelOf(run);
  return [text, ...others.filter(canName).slice(0, TITLE_FIELDS_MAX).map(fieldText)].join(', ');
}
