/** Runs the DAG as it is on the screen. A run brings the draft, and saves nothing. */
import type { DagInvocationBody, Problem } from '@stormglass/contract';
import { useEffect, useEffectEvent, useState } from 'react';
import { tinykeys } from 'tinykeys';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { showVerdict } from '../author/canvas/interaction-store.ts';
import { getSketch } from '../author/drawing/use-drawing.ts';
import { editAddress, whyAddress } from '../base/address/addresses.ts';
import { useAddressQuery } from '../base/address/use-address-query.ts';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { shownStatus, useRun } from '../base/backend/run-store.ts';
import { getCallees } from '../base/document/callee-store.ts';
import { documentStore, getDocument } from '../base/document/document-store.ts';
import { toDagDetail } from '../base/document/document.ts';
import { changeForm, formOf, noteAttempts, openForm } from '../base/document/run-form-store.ts';
import { useOfferedDraft } from '../base/run/form/editor-draft.ts';
import { argumentFieldsOf } from '../base/run/form/invocation-form.ts';
import { startRun } from '../base/run/form/start-run.ts';
import { textsOfRun } from '../base/run/form/texts-of-run.ts';
import { useCommandKeys, useOfferedCommands } from '../base/ui/commands.ts';
import { inputErrorsStore, lastWay } from '../author/example/examples.ts';
import { START } from '../base/blocks/drawing.ts';
import { openPanel } from '../base/document/panel-store.ts';
import { leadsToFault, loadEditorDraft } from './load-saving.ts';
import { NO_FUNCTIONS, useInput } from '../base/run/form/use-input.ts';
import type { TwoRuns } from './run-two.ts';
import type { DraftRisk } from '../author/problems/draft-risks.ts';
import { mergedRunsStore } from '../base/dag-picture/merged-runs-store.ts';

export async function prepareDraft(backend: Backend) {
  if (await leadsToFault(backend)) return undefined;
  const brought = await (await loadEditorDraft()).draftForRun(backend);
  // A block that was still waiting for its function may have joined the draft meanwhile.
  if (brought === undefined || (await leadsToFault(backend))) return undefined;
  const { name } = documentStore.getState();
  const functions = getCallees(backend) ?? NO_FUNCTIONS;
  return {
    ...brought,
    name,
    fields: argumentFieldsOf(toDagDetail(getDocument(), name, 0), functions),
  };
}

/** Why the last run did not start. An `unreachable` problem is cleared on reconnection. */
function useRefusal() {
  const backend = useBackend();
  const [problem, setProblem] = useState<Problem | undefined>();
  const isLive = useStore(backend.connection, ({ status }) => status === 'live');
  const [wasLive, setWasLive] = useState(isLive);
  if (isLive !== wasLive) {
    setWasLive(isLive);
    if (isLive && problem?.type === 'unreachable') setProblem(undefined);
  }
  return [problem, setProblem] as const;
}

export function useRunForm() {
  const backend = useBackend();
  const input = useInput();
  const { dag, form, fields } = input;
  const { name } = dag;
  const [, navigate] = useLocation();
  const { from, run: opened } = useAddressQuery();
  const [problem, setProblem] = useRefusal();
  const [isStarting, setIsStarting] = useState(false);
  const [question, setQuestion] = useState<{
    readonly risks: readonly DraftRisk[];
    readonly way: 'once' | 'twice';
  }>();
  const session = useRun((run) => (run.dag === name ? run.outcome?.session : undefined));
  const prepare = () => prepareDraft(backend);
  useOfferedDraft(name, prepare);
  useEffect(() => {
    openForm(name);
  }, [name]);

  // Fill an empty form with the arguments of the shown run. A failed one is a poor example, unless the user
  // has opened it.
  const nodes = useRun((shown) =>
    shown.dag === name && (opened !== undefined || shownStatus(shown) !== 'failed')
      ? shown.nodes
      : undefined,
  );
  useEffect(() => {
    if (formOf(name).texts.size > 0 || nodes === undefined) return;
    const texts = textsOfRun(fields, nodes);
    if (texts.size > 0) changeForm(name, { texts });
  }, [name, fields, nodes]);

  const start = async (way: 'once' | 'twice' | 'try') => {
    if (isStarting || dag.nodes.length === 0) return;
    setIsStarting(true);
    setProblem(undefined);
    inputErrorsStore.setState(new Map(), true);
    const two: Partial<TwoRuns> = {};
    async function sendTwo(to: string, body: DagInvocationBody) {
      const response = await (await import('./run-two.ts')).runTwo(backend, to, body);
      if (response.ok) Object.assign(two, response.value);
      return response;
    }
    const sendTry = async (to: string, body: DagInvocationBody) =>
      (await import('../base/run/held/start-try.ts')).startTry(backend, to, body);
    async function prepareOrAsk() {
      const prepared = await prepare();
      if (way === 'try' || prepared?.draft === undefined) return prepared;
      const risks = (await import('./RealKeysDialog.tsx')).unacceptedRisksOf(backend);
      if (risks.length === 0) return prepared;
      setQuestion({ risks, way });
      return undefined;
    }
    const cards = [...getSketch(backend).drawing.cardById.values()];
    const begun = await startRun(backend, {
      send: { once: undefined, twice: sendTwo, try: sendTry }[way],
      session: form.continuesSession ? session : undefined,
      dag,
      prepare: prepareOrAsk,
    });
    setIsStarting(false);
    // A refusal may be a lost answer, after which the run goes on.
    if (begun.status === 'started' || begun.status === 'refused')
      noteAttempts(
        name,
        cards.flatMap(({ id, kind }) => (kind === 'request' ? id : [])),
      );
    if (two.merged !== undefined) mergedRunsStore.setState(two.merged, true);
    if (begun.status === 'started') navigate(editAddress(begun.dag, begun.invocation, { from }));
    if (begun.status === 'started' && two.key !== undefined)
      navigate(whyAddress(begun.invocation, two.key));
    if (two.note !== undefined) showVerdict(two.note);
    if (begun.status === 'refused') setProblem(begun.problem);
    lastWay.current = way === 'try' && begun.status === 'incomplete' ? 'try' : 'run';
    if (begun.status !== 'incomplete') return;
    inputErrorsStore.setState(begun.errors, true);
    openPanel(START, 'example');
  };
  const run = () => void start('once');
  const onShortcut = useEffectEvent((event: KeyboardEvent) => {
    event.preventDefault();
    event.stopPropagation();
    run();
  });
  const runTwo = () => void start('twice');
  const tryAll = () => void start('try');
  useOfferedCommands({ run });
  useCommandKeys({ 'run-two': runTwo, try: tryAll });
  // In the capture phase: the code editor has a meaning of its own for this key.
  useEffect(
    () =>
      tinykeys(
        window,
        { '$mod+Enter': (event) => onShortcut(event) },
        { capture: true, ignore: () => false },
      ),
    [],
  );
  return {
    ...input,
    problem,
    setProblem,
    isStarting,
    run,
    runTwo,
    tryAll,
    question,
    closeQuestion: () => setQuestion(undefined),
  };
}
