/** The form of one tab of the setup dialog. */
import type { Experiment } from '@stormglass/contract/lab';
import { useState } from 'react';
import { messageOf } from '../open/sources.ts';

/** The change that a form stands for, or a sentence that says what is wrong with it. */
export type PartChange = Partial<Experiment> | string;

export interface PartProps {
  readonly experiment: Experiment;
  readonly onChange: (change: PartChange) => void;
}

/** @param changeOf may throw an error that names the field at fault */
export function usePart<Form extends object>(
  initial: () => Form,
  changeOf: (form: Form) => Partial<Experiment>,
  onChange: PartProps['onChange'],
) {
  const [form, setForm] = useState(initial);
  const edit = (edited: Partial<Form>): void => {
    const next = { ...form, ...edited };
    setForm(next);
    try {
      onChange(changeOf(next));
    } catch (error) {
      onChange(messageOf(error));
    }
  };
  return [form, edit] as const;
}
