/**
 * Shows the run of the address in the editor, unless it ran another graph or other code. That is decided on
 * arrival only, so that editing and saving under a run never takes it away.
 */
import { useEffect, useEffectEvent, useState } from 'react';
import type { ListedRun } from '../base/address/addresses.ts';
import { useAddressQuery } from '../base/address/use-address-query.ts';
import { runStoreOf } from '../base/backend/run-store.ts';
import { type Backend, useBackend } from '../base/backend/backend.ts';
import { placeNodes } from '../author/canvas/layout/tidy.ts';
import { documentStore, useOpenDocument } from '../base/document/document-store.ts';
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

function differsFromEditor(backend: Backend, run: PastRun): boolean {
  const { record, program } = run;
  if (record.dag === undefined || record.deleted === true || versionsBehind(run) > 0) return true;
  if (record.invocation === ownRun()) return false;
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

/** Returns the run of the address if the canvas cannot show it. */
export function useRunFromAddress(dag: string): ListedRun | undefined {
  const backend = useBackend();
  const { run } = useAddressQuery();
  const [judged, setJudged] = useState<{ run: string; other: ListedRun | undefined }>();
  const otherOf = useEffectEvent((past: PastRun) => {
    const { record } = past;
    // The server does not hear of the rename of a DAG that is not published.
    const isOfAnother = record.dag !== dag && record.dagVersion !== 0;
    if (isOfAnother || differsFromEditor(backend, past)) return record;
    catchUpWith(backend, past);
    return undefined;
  });
  useEffect(() => {
    if (run === undefined) return undefined;
    let isCurrent = true;
    void loadPastRun(backend, run).then((response) => {
      if (isCurrent) setJudged({ run, other: response.ok ? otherOf(response.value) : undefined });
    });
    return () => {
      isCurrent = false;
    };
  }, [backend, run]);
  const isJudged = judged !== undefined && judged.run === run;
  const other = isJudged ? judged.other : undefined;
  // The runs under the name of a DAG that was never published are those of an earlier one.
  const isFollowing = useOpenDocument((open) => open.saved !== undefined);
  const isShown = isJudged
    ? other === undefined
    : run === undefined
      ? isFollowing
      : run === ownRun();
  useEffect(() => {
    runStoreOf(backend).show(isShown ? dag : undefined, isShown ? run : undefined, ownRun());
  }, [backend, dag, run, isShown]);
  // Closing the headline stops the following only until the editor is left.
  useEffect(() => () => runStoreOf(backend).setFollow(true), [backend]);
  return other;
}
