/**
 * Whether the run in the address can be shown in the editor, or needs its own graph and code. Decided on
 * arrival only, so that editing and saving under a run never takes the editor away.
 */
import type { InvocationId } from '@stormglass/core';
import { useEffect, useEffectEvent, useState } from 'react';
import { useSearchParams } from 'wouter';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { placeNodes } from '../author/canvas/layout/tidy.ts';
import { documentStore } from '../base/document/document-store.ts';
import { hasDraft, openDocument } from '../base/document/open-document.ts';
import { functionStoreOf, loadFunctions, sameCode } from '../base/document/function-store.ts';
import { fromDagBody, sameDocument } from '../base/document/document.ts';
import { hasChanges, readStored } from '../base/document/stored-document.ts';
import { currentDocument } from '../base/document/undo-history.ts';
import { ownRun } from '../base/run/form/own-run.ts';
import { loadPastRun, type PastRun, versionsBehind } from '../base/backend/past-run.ts';

function ranEditorsDraft(backend: Backend, { record, program }: PastRun): boolean {
  const { drafts } = functionStoreOf(backend).getState();
  const stored = readStored(record.dag ?? '');
  return (
    stored !== undefined &&
    program.dag !== undefined &&
    (program.dag.version === 0
      ? sameDocument(fromDagBody(program.dag), currentDocument(stored.history))
      : !hasChanges(stored)) &&
    program.functions.every((ran) =>
      ran.version === 0 ? sameCode(drafts.get(ran.name), ran) : !drafts.has(ran.name),
    )
  );
}

/** @param wantsCode the address asks for the code that ran, also if this tab has started the run */
function differsFromEditor(backend: Backend, run: PastRun, wantsCode: boolean): boolean {
  const { record, program } = run;
  if (record.dag === undefined || record.deleted === true || versionsBehind(run) > 0) return true;
  if (record.invocation === ownRun() && !wantsCode) return false;
  if (record.isDraft === true) return !ranEditorsDraft(backend, run);
  const { drafts } = functionStoreOf(backend).getState();
  return hasDraft(record.dag) || program.functions.some(({ name }) => drafts.has(name));
}

/** Reloads the DAG or functions if the run used versions that the editor has not loaded yet. */
function catchUpWith(backend: Backend, { record, program }: PastRun): void {
  const { name, saved } = documentStore.getState();
  const { functions } = functionStoreOf(backend).getState();
  if (name === record.dag && saved !== undefined && saved.version < (record.dagVersion ?? 0)) {
    void openDocument(backend, name, placeNodes);
  }
  if (
    program.functions.some(
      (ran) => ran.version > 0 && ran.version !== functions?.get(ran.name)?.version,
    )
  )
    void loadFunctions(backend);
}

interface Decision {
  /** Absent where the address has no run, or the server does not know it. */
  readonly run?: PastRun;
  readonly isPast: boolean;
  /** The DAG's name in the address when the decision was made. */
  readonly requestedAs?: string;
}

const EDITOR: Decision = { isPast: false };

/** `undefined` until the first decision. While another run loads, the previous decision stays. */
export function usePastRun(
  invocation: InvocationId | undefined,
  dag: string,
): Decision | undefined {
  const backend = useBackend();
  const [decision, setDecision] = useState<Decision>();
  const [query] = useSearchParams();
  const [wantsChanges, wantsCode] = [query.has('changes'), query.has('draft')];
  if (invocation === undefined && decision !== EDITOR) setDecision(EDITOR);
  const decide = useEffectEvent((next: Decision) => setDecision({ ...next, requestedAs: dag }));
  useEffect(() => {
    if (invocation === undefined) return undefined;
    let isCurrent = true;
    void loadPastRun(backend, invocation).then((response) => {
      if (!isCurrent) return;
      const next = response.ok
        ? { run: response.value, isPast: differsFromEditor(backend, response.value, wantsCode) }
        : EDITOR;
      if (response.ok && !next.isPast) catchUpWith(backend, response.value);
      decide(next);
    });
    return () => {
      isCurrent = false;
    };
  }, [backend, invocation, wantsChanges, wantsCode]);
  return decision;
}
