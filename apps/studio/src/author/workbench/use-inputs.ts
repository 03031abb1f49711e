/** The workbench's inputs: those of a chosen run with what was typed over them, or typed ones. */
import type { DagName, FunctionName, InvocationId } from '@stormglass/core';
import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import {
  changeForm,
  functionForm,
  openForm,
  runFormStore,
  type Texts,
} from '../../base/document/run-form-store.ts';
import { spreadText } from '../inputs/input-text.ts';
import { loadNodeOfRun, loadRunChoices, type NodeOfRun } from './load-run.ts';
import { inputsOfRun, NO_INPUTS, withEdits } from './node-inputs.ts';
import type { Place } from './place.ts';

/** The choice of inputs that come from no run. */
export const TYPED = 'typed';

const RUNNING_POLL_MS = 300;
const CHOICES_POLL_MS = 5_000;
const DAGS_MAX = 4;

interface Choice {
  /** The run that the screen named when this was chosen. If it names another, that one is taken. */
  readonly given: InvocationId | undefined;
  readonly from: string | undefined;
  readonly edits: Texts;
}

const NO_EDITS: Texts = new Map();

/**
 * @param given the run to begin with; without it, the newest
 * @param users the DAGs that use the function, or `undefined` while they load
 */
export function useInputs(
  name: FunctionName,
  place: Place | undefined,
  given: InvocationId | undefined,
  users: readonly DagName[] | undefined,
) {
  const backend = useBackend();
  const form = functionForm(name);
  useEffect(() => openForm(form), [form]);
  const typed = useStore(runFormStore, (forms) => forms.get(form)?.texts) ?? NO_EDITS;
  const subjects =
    place === undefined
      ? [{ function: name }, ...(users ?? []).slice(0, DAGS_MAX).map((dag) => ({ dag }))]
      : [{ dag: place.dag }];
  const listed = useRequest(
    ['workbench runs', subjects, given],
    () => loadRunChoices(backend, subjects),
    CHOICES_POLL_MS,
  );
  const runs =
    listed.value?.filter(({ dagVersion }) => place?.isPublished !== false || dagVersion === 0) ??
    [];
  const [choice, choose] = useState<Choice>({ given, from: given, edits: NO_EDITS });
  const isListed = listed.problem !== undefined || (listed.value && (place ?? users)) !== undefined;
  if (choice.given !== given) choose({ given, from: given, edits: NO_EDITS });
  // Chosen once, so that traffic does not change the inputs under the user's hands.
  else if (choice.from === undefined && isListed)
    choose({ ...choice, from: runs[0]?.invocation ?? TYPED });

  const { from, edits } = choice;
  const invocation = from === TYPED ? undefined : from;
  const node = place?.node.id;
  const { value: run, problem } = useRequest<NodeOfRun | null>(
    ['workbench run', invocation, name, node],
    async () =>
      invocation === undefined
        ? { ok: true, value: null }
        : loadNodeOfRun(backend, invocation, name, node),
    (loaded) => loaded?.record.status === 'running' && RUNNING_POLL_MS,
  );
  const inputs = useMemo(() => {
    if (from === TYPED) return withEdits(NO_INPUTS, typed);
    return withEdits(run ? inputsOfRun(run.record, run.node, run.ran) : NO_INPUTS, edits);
  }, [from, typed, run, edits]);

  return {
    from,
    runs,
    run: run ?? undefined,
    problem: problem ?? listed.problem,
    isLoading: from === undefined || (run === undefined && problem === undefined),
    isEdited: edits.size > 0,
    inputs,
    takeFrom: (chosen: string) => choose({ given, from: chosen, edits: NO_EDITS }),
    takeSaved: (texts: Texts) => {
      changeForm(form, { texts: new Map([...texts].map(([id, text]) => [id, spreadText(text)])) });
      choose({ given, from: TYPED, edits: NO_EDITS });
    },
    type: (parameter: string, text: string) => {
      changeForm(form, { texts: new Map(inputs.texts).set(parameter, text) });
      if (from !== TYPED) choose({ ...choice, edits: new Map(edits).set(parameter, text) });
    },
  };
}

export type InputsState = ReturnType<typeof useInputs>;
