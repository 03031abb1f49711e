/**
 * Puts an example's arguments into the start, unless the person has typed something there
 * before.
 */
import { listExamples } from '@stormglass/client';
import type { Example } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useEffect } from 'react';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { exampleOf } from '../base/run/form/example-of.ts';
import { typedTexts } from '../base/run/form/invocation-form.ts';
import { changeForm, formOf, openForm } from '../base/document/run-form-store.ts';
import { whileBusy } from '../base/ui/busy.ts';

export function fillForm(dag: DagName, example: Example): void {
  openForm(dag);
  if (formOf(dag).texts.size === 0) changeForm(dag, { texts: typedTexts(example.arguments) });
}

async function fillFromServer(backend: Backend, dag: DagName): Promise<void> {
  const response = await listExamples(backend);
  const example = response.ok ? exampleOf(dag, response.value) : undefined;
  if (example !== undefined) return fillForm(dag, example);
  // The run of the address fills the form with its own input.
  if (new URLSearchParams(location.search).has('run')) return;
  const { textsOfNewestRun } = await import('../author/example/newest-run.ts');
  const texts = await textsOfNewestRun(backend, dag);
  const form = formOf(dag);
  if (texts.size > 0 && form.texts.size + form.saved.size === 0) changeForm(dag, { texts });
}

/**
 * Fills an empty input with the arguments of the DAG's built-in example, or else of its newest run, so that
 * a DAG that is opened in another browser is ready to run.
 */
export function useExampleArguments(dag: DagName): void {
  const backend = useBackend();
  useEffect(() => {
    openForm(dag);
    // Without the example, the user can still type one.
    if (formOf(dag).texts.size === 0)
      void whileBusy(fillFromServer(backend, dag)).catch(() => undefined);
  }, [backend, dag]);
}
