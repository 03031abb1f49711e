/**
 * Puts an example's arguments into the start, unless the person has typed something there
 * before.
 */
import { listExamples } from '@stormglass/client';
import type { Example } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { useEffect } from 'react';
import { useBackend } from '../base/backend/backend.ts';
import { exampleOf } from '../base/run/form/example-of.ts';
import { typedTexts } from '../base/run/form/invocation-form.ts';
import { changeForm, formOf, openForm } from '../base/document/run-form-store.ts';
import { whileBusy } from '../base/ui/busy.ts';

export function fillForm(dag: DagName, example: Example): void {
  openForm(dag);
  if (formOf(dag).texts.size === 0) changeForm(dag, { texts: typedTexts(example.arguments) });
}

/**
 * Fills an empty input with the example's arguments, so that an example opened by a link is ready to
 * run.
 */
export function useExampleArguments(dag: DagName): void {
  const backend = useBackend();
  useEffect(() => {
    openForm(dag);
    if (formOf(dag).texts.size > 0) return;
    void whileBusy(listExamples(backend)).then((response) => {
      const example = response.ok ? exampleOf(dag, response.value) : undefined;
      if (example !== undefined) fillForm(dag, example);
    });
  }, [backend, dag]);
}
