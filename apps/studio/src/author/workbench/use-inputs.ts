/** The workbench's inputs: those of a chosen run with what was typed over them, or typed ones. */
import { type DagName, type FunctionName, hasDefault, type InvocationId } from '@stormglass/core';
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
import { inputsAlong, inputsAt, inputsOfRun, NO_INPUTS, withEdits } from './node-inputs.ts';
import type { Place } from './place.ts';
import { documentStore } from '../../base/document/document-store.ts';
import { idsOverTime } from '../../base/document/node-renames.ts';
import { useResultTexts } from '../fields/use-known-result.ts';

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
      ? [
          { function: name },
          { calls: `functions/${name}` },
          ...(users ?? []).slice(0, DAGS_MAX).map((dag) => ({ dag })),
        ]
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
  const edges = place?.edges;
  const lines = useMemo(() => edges?.filter(({ to }) => to === node) ?? [], [edges, node]);
  const results = useResultTexts(lines.map((line) => line.from));
  const drawn = place?.node;
  const inputs = useMemo(() => {
    const ofRun = run ? inputsOfRun(run.record, run.node, run.ran) : NO_INPUTS;
    if (drawn === undefined || edges === undefined)
      return withEdits(ofRun, from === TYPED ? typed : edits);
    const beside = inputsAlong(lines, results);
    // Blocks share their function, so the run's node of that function may be another one.
    const isOwn = run && idsOverTime(documentStore.getState().history, drawn.id).includes(run.node);
    const own =
      isOwn === true || (beside.size === 0 && drawn.arguments === undefined) ? ofRun : NO_INPUTS;
    const requested =
      run && own === ofRun ? [...inputsOfRun(run.record, run.node, undefined).texts.keys()] : [];
    const at = inputsAt({ node: drawn, edges }, own, requested, beside);
    if (from !== TYPED) return withEdits(at, edits);
    // What was typed for another node of the function does not replace this one's lines and fixed values.
    const isOpen = ([port]: readonly [string, string]) =>
      !beside.has(port) && !hasDefault(drawn, port);
    return withEdits(at, new Map([...[...typed].filter(isOpen), ...edits]));
  }, [from, typed, run, edits, drawn, edges, lines, results]);

  return {
    from,
    runs,
    run: run ?? undefined,
    problem: problem ?? listed.problem,
    isLoading: from === undefined || (run === undefined && problem === undefined),
    isEdited: from !== TYPED && edits.size > 0,
    inputs,
    takeFrom: (chosen: string) => choose({ given, from: chosen, edits: NO_EDITS }),
    takeSaved: (texts: Texts) => {
      const spread = new Map([...texts].map(([id, text]) => [id, spreadText(text)]));
      changeForm(form, { texts: spread });
      choose({ given, from: TYPED, edits: spread });
    },
    type: (parameter: string, text: string) => {
      changeForm(form, { texts: new Map(inputs.texts).set(parameter, text) });
      choose({ ...choice, edits: new Map(edits).set(parameter, text) });
    },
  };
}

export type InputsState = ReturnType<typeof useInputs>;
