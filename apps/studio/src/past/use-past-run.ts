/**
 * Whether the run in the address can be shown in the editor, or needs its own graph and code. Decided on
 * arrival only, so that editing and saving under a run never takes the editor away.
 */
import type { InvocationId } from '@stormglass/core';
import { useEffect, useEffectEvent, useState } from 'react';
import { useSearchParams } from 'wouter';
import { placeNodes } from '../canvas/tidy.ts';
import { documentStore } from '../document/document-store.ts';
import { hasDraft, openDocument } from '../document/open-document.ts';
import { functionStore, loadFunctions } from '../library/function-store.ts';
import { isOwnRun } from '../run/own-run.ts';
import { loadPastRun, versionsBehind, type PastRun } from './past-run.ts';

function differsFromEditor(run: PastRun): boolean {
  const { record, program } = run;
  if (record.dag === undefined || record.deleted === true || versionsBehind(run) > 0) return true;
  if (isOwnRun(record.invocation)) return false;
  const { drafts } = functionStore.getState();
  return hasDraft(record.dag) || program.functions.some(({ name }) => drafts.has(name));
}

/** Reloads the DAG or functions if the run used versions that the editor has not loaded yet. */
function catchUpWith({ record, program }: PastRun): void {
  const { name, saved } = documentStore.getState();
  const { functions } = functionStore.getState();
  if (name === record.dag && saved !== undefined && saved.version < (record.dagVersion ?? 0)) {
    void openDocument(name, placeNodes);
  }
  if (program.functions.some((ran) => ran.version !== functions?.get(ran.name)?.version))
    void loadFunctions();
}

interface Decision {
  /** Absent where the address has no run, or the server does not know it. */
  readonly run?: PastRun;
  readonly isPast: boolean;
  /** The DAG's name in the address when the decision was made. */
  readonly askedAs?: string;
}

const EDITOR: Decision = { isPast: false };

/** `undefined` until the first decision. While another run loads, the previous decision stays. */
export function usePastRun(
  invocation: InvocationId | undefined,
  dag: string,
): Decision | undefined {
  const [decision, setDecision] = useState<Decision>();
  const wantsChanges = useSearchParams()[0].has('changes');
  if (invocation === undefined && decision !== EDITOR) setDecision(EDITOR);
  const decide = useEffectEvent((next: Decision) => setDecision({ ...next, askedAs: dag }));
  useEffect(() => {
    if (invocation === undefined) return undefined;
    let isCurrent = true;
    void loadPastRun(invocation).then((answer) => {
      if (!isCurrent) return;
      const next = answer.ok
        ? { run: answer.value, isPast: differsFromEditor(answer.value) }
        : EDITOR;
      if (answer.ok && !next.isPast) catchUpWith(answer.value);
      decide(next);
    });
    return () => {
      isCurrent = false;
    };
  }, [invocation, wantsChanges]);
  return decision;
}
