/** A run stays on the canvas until the next edit. Then the example is back. */
import type { InvocationStatus } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { runStoreOf } from '../../base/backend/run-store.ts';
import type { Command } from '../../base/document/command.ts';
import { documentStore, hasUnsavedChanges } from '../../base/document/document-store.ts';
import type { UndoHistory } from '../../base/document/undo-history.ts';
import { onExampleChange } from '../../author/example/examples.ts';

/** These leave what runs as it is. */
const LOOKS: ReadonlySet<Command['type']> = new Set([
  'move-nodes',
  'set-note',
  'set-intent',
  'rename-node',
]);

/** Whether one gesture was done, undone or typed on. Opening and publishing replace the whole history. */
function isEdit(now: UndoHistory, before: UndoHistory): boolean {
  if (now === before || now.base !== before.base) return false;
  const gesture = now.done < before.done ? before.gestures[now.done] : now.gestures[now.done - 1];
  const commands = gesture?.commands ?? [];
  const isRename = commands.some(({ type }) => type === 'rename-node');
  return !isRename && commands.some(({ type }) => !LOOKS.has(type));
}

/** Returns the run that an edit has taken away, which may be retried with the draft. */
export function useRunUntilEdit(): InvocationStatus | undefined {
  const backend = useBackend();
  const [left, setLeft] = useState<InvocationStatus>();
  useEffect(() => {
    const runs = runStoreOf(backend);
    let isPaused = false;
    function leave() {
      const { invocation, outcome } = runs.state.getState();
      if (invocation === undefined) return;
      isPaused = true;
      setLeft(outcome);
      runs.setFollow(false);
      changeQuery({ run: undefined });
    }
    const stops = [
      onExampleChange(leave),
      documentStore.subscribe(({ history, isSaving }, before) => {
        if (!isSaving && isEdit(history, before.history)) leave();
      }),
      // A caller's run shows again once there is no draft that it would hide.
      backend.live.subscribe(({ newestOf }, before) => {
        const open = documentStore.getState();
        const isNew = newestOf.get(open.name) !== before.newestOf.get(open.name);
        if (!isPaused || !isNew || hasUnsavedChanges(open)) return;
        isPaused = false;
        runs.setFollow(true);
      }),
    ];
    return () => stops.forEach((stop) => stop());
  }, [backend]);
  return left;
}
