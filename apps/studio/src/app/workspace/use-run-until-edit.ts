/**
 * A run stays on the canvas only while that shows the drawing and the code that ran. Then the example is
 * back.
 */
import { getProgram } from '@stormglass/client';
import type { InvocationProgram, InvocationStatus } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { runStoreOf } from '../../base/backend/run-store.ts';
import { changesWhatRuns } from '../../base/document/changes-what-runs.ts';
import {
  documentStore,
  getDocument,
  hasUnsavedChanges,
} from '../../base/document/document-store.ts';
import {
  type FunctionState,
  functionStoreOf,
  sameCode,
} from '../../base/document/function-store.ts';
import type { UndoHistory } from '../../base/document/undo-history.ts';
import { whileBusy } from '../../base/ui/busy.ts';
import { onExampleChange } from '../../author/example/examples.ts';

/** Whether one gesture was done, undone or typed on. Opening and publishing replace the whole history. */
function isEdit(now: UndoHistory, before: UndoHistory): boolean {
  if (now === before || now.base !== before.base) return false;
  const gesture = now.done < before.done ? before.gestures[now.done] : now.gestures[now.done - 1];
  return gesture !== undefined && changesWhatRuns(gesture);
}

/** Whether a function of the drawing has other code. Loading the list or a source again changes none. */
const changesShownCode = (now: FunctionState, before: FunctionState): boolean =>
  before.functions !== undefined &&
  getDocument().nodes.some(
    ({ function: name = '' }) =>
      !sameCode(now.drafts.get(name), before.drafts.get(name)) ||
      now.functions?.get(name)?.version !== before.functions?.get(name)?.version,
  );

/** Whether a new run of a caller would have what the editor shows. */
function showsPublished(backend: Backend): boolean {
  const [open, { drafts }] = [documentStore.getState(), functionStoreOf(backend).getState()];
  const hasCode = getDocument().nodes.some((node) => drafts.has(node.function ?? ''));
  return !hasUnsavedChanges(open) && !hasCode && open.newer === undefined;
}

async function loadProgram(
  backend: Backend,
  invocation: string,
): Promise<InvocationProgram | undefined> {
  const [program, { catchUpWithRun }] = await Promise.all([
    getProgram(backend, invocation),
    import('./ran-shown-code.ts'),
  ]);
  if (program.ok) await catchUpWithRun(backend, program.value);
  return program.ok ? program.value : undefined;
}

/** Returns the run that an edit has taken away, which may be retried with the draft. */
export function useRunUntilEdit(): InvocationStatus | undefined {
  const backend = useBackend();
  const [left, setLeft] = useState<InvocationStatus>();
  useEffect(() => {
    const runs = runStoreOf(backend);
    let [isPaused, round] = [false, 0];
    let loaded: { invocation: string; program: ReturnType<typeof loadProgram> } | undefined;
    let editedBeside: string | undefined;
    function leave() {
      const { invocation, outcome } = runs.state.getState();
      if (invocation === undefined) return;
      isPaused = true;
      setLeft(outcome);
      runs.setFollow(false);
      changeQuery({ run: undefined });
    }
    async function compare() {
      const [mine, { invocation }] = [(round += 1), runs.state.getState()];
      if (invocation === undefined) return;
      if (loaded?.invocation !== invocation)
        loaded = { invocation, program: whileBusy(loadProgram(backend, invocation)) };
      const program = await loaded.program;
      const { phase, isSaving } = documentStore.getState();
      if (program === undefined && mine === round) loaded = undefined;
      if (phase.status !== 'open' || isSaving) return;
      // A run whose program cannot be loaded is trusted only until the code changes.
      const isShown =
        program === undefined
          ? editedBeside !== invocation
          : await (await import('./ran-shown-code.ts')).ranShownCode(backend, program);
      if (!isShown && mine === round) leave();
    }
    const stops = [
      onExampleChange(leave),
      documentStore.subscribe(({ history, isSaving, phase }, before) => {
        if (!isSaving && isEdit(history, before.history)) leave();
        else if (
          history.base !== before.history.base ||
          isSaving !== before.isSaving ||
          phase !== before.phase
        )
          void compare();
      }),
      functionStoreOf(backend).subscribe((now, before) => {
        if (now.drafts === before.drafts && now.functions === before.functions) return;
        if (changesShownCode(now, before)) editedBeside = runs.state.getState().invocation;
        void compare();
      }),
      runs.state.subscribe(({ invocation }, before) => {
        if (invocation !== before.invocation) void compare();
      }),
      // A caller's run shows again once there is no draft that it would hide.
      backend.live.subscribe(({ newestOf }, before) => {
        const { name } = documentStore.getState();
        if (
          !isPaused ||
          newestOf.get(name) === before.newestOf.get(name) ||
          !showsPublished(backend)
        )
          return;
        isPaused = false;
        runs.setFollow(true);
      }),
    ];
    void compare();
    return () => {
      round += 1;
      for (const stop of stops) stop();
    };
  }, [backend]);
  return left;
}
