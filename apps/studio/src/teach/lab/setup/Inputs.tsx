/** The form for the inputs of one run. */
import type { Experiment, LabDag, PlayResult } from '@stormglass/contract/lab';
import { calleesOf } from '../../../base/document/callees.ts';
import { fieldId } from '../../../base/document/run-form-store.ts';
import {
  argumentFieldsOf,
  argumentsOf,
  typedText,
} from '../../../base/run/form/invocation-form.ts';
import { Field } from '../../../base/ui/Field.tsx';
import styles from './Setup.module.css';

export type Texts = ReadonlyMap<string, string>;

/** Without signatures, as when the experiment cannot be played, there is a field for each existing input. */
export function inputFormOf(
  dag: LabDag,
  signatures: PlayResult['signatures'] | undefined,
  inputs: Experiment['arguments'],
  edits: Texts = new Map(),
  dags: readonly LabDag[] = [],
) {
  const existing = Object.entries(inputs).flatMap(([node, values]) =>
    Object.entries(values).map(([parameter, value]) => ({
      id: fieldId(node, parameter),
      node,
      parameter,
      isRequired: false,
      text: typedText(value),
    })),
  );
  const fields =
    signatures === undefined
      ? existing
      : argumentFieldsOf(
          dag,
          calleesOf(
            new Map(signatures.map((signature) => [signature.name, signature])),
            new Map(dags.map((subDag) => [subDag.name, subDag])),
          ),
        );
  const texts: Texts = new Map([...existing.map(({ id, text }) => [id, text] as const), ...edits]);
  const parsed = argumentsOf(fields, texts);
  return {
    fields,
    texts,
    arguments: parsed.ok ? parsed.arguments : {},
    error: parsed.ok ? undefined : [...parsed.errors.values()].join(' '),
  };
}

interface InputsProps {
  readonly form: Pick<ReturnType<typeof inputFormOf>, 'fields' | 'texts'>;
  readonly onChange: (texts: Texts) => void;
}

export function Inputs({ form: { fields, texts }, onChange }: InputsProps) {
  if (fields.length === 0) return <p>This run takes no inputs.</p>;
  return (
    <div className={styles['fields']}>
      {fields.map(({ id, node, parameter, isRequired }) => (
        <Field
          key={id}
          label={`${node}.${parameter}`}
          isMono
          placeholder={isRequired ? 'JSON or text' : 'default'}
          value={texts.get(id) ?? ''}
          onChange={(text) => onChange(new Map(texts).set(id, text))}
        />
      ))}
    </div>
  );
}
