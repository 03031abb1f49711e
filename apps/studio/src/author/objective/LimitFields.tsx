/** The fields of `limits`, for a dialog of settings. */
import { Fragment } from 'react';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { type LimitRow, type LimitsForm, NEW_LIMIT } from './limits-form.ts';
import styles from '../../base/ui/Dialog.module.css';

const LIMITS_MAX = 4;
const KINDS = [
  { id: 'concurrent', label: 'Runs at a time', description: 'A suspended run gives up its place' },
  {
    id: 'whileSuspended',
    label: 'Unfinished runs',
    description: 'A suspended run keeps its place',
  },
  { id: 'rate', label: 'Runs in a period', description: 'Counts the runs that begin' },
  { id: 'removed', label: 'Remove this limit' },
] as const;

interface LimitFieldsProps<Form> {
  readonly form: Form;
  readonly onChange: (form: Form) => void;
  readonly keyExample: string;
}

export function LimitFields<Form extends LimitsForm>(props: LimitFieldsProps<Form>) {
  const { form, onChange, keyExample } = props;
  const { limits } = form;
  const set = (next: readonly LimitRow[]) => onChange({ ...form, limits: next });
  return (
    <>
      {Array.from(limits.entries(), ([at, row]) => {
        const change = (part: Partial<LimitRow>) => set(limits.with(at, { ...row, ...part }));
        return (
          <Fragment key={at}>
            <div className={styles['pair']}>
              <Select
                label={`Limit ${at + 1}`}
                choices={KINDS}
                value={row.kind}
                onChange={(kind) =>
                  kind === 'removed' ? set(limits.toSpliced(at, 1)) : change({ kind })
                }
              />
              <Field label="At most" value={row.runs} onChange={(runs) => change({ runs })} />
            </div>
            <div className={row.kind === 'rate' ? styles['pair'] : undefined}>
              <Field
                label="For each value of"
                hint="Empty: all runs count together"
                placeholder={keyExample}
                isMono
                value={row.key}
                onChange={(key) => change({ key })}
              />
              {row.kind === 'rate' && (
                <Field
                  label="Period in ms"
                  value={row.perMs}
                  onChange={(perMs) => change({ perMs })}
                />
              )}
            </div>
          </Fragment>
        );
      })}
      {limits.length < LIMITS_MAX && (
        <div>
          <Button size="small" onPress={() => set([...limits, NEW_LIMIT])}>
            Add a run limit
          </Button>
        </div>
      )}
    </>
  );
}
