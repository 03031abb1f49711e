/**
 * Fills an empty run form with the example's arguments, so that an example opened by a link is ready to
 * run.
 */
import type { DagName } from '@stormglass/core';
import { useEffect } from 'react';
import { listExamples } from '../api/examples.ts';
import { formOf, openForm } from '../run/run-form-store.ts';
import { fillForm } from './fill-form.ts';

export function useExampleArguments(dag: DagName): void {
  useEffect(() => {
    openForm(dag);
    if (formOf(dag).texts.size > 0) return;
    void listExamples().then((answer) => {
      // An example is installed under its own name, a copy with a number after it.
      const name = dag.replace(/-\d+$/u, '');
      const example = answer.ok ? answer.value.find(({ id }) => id === name) : undefined;
      if (example !== undefined) fillForm(dag, example);
    });
  }, [dag]);
}
