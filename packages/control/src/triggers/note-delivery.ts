/**
 * Delivers the notes of all storage nodes to their spaces, and removes each note once it has been handled.
 * Runs only on the controller. It stores nothing, because a note stays in its storage node until it is
 * removed.
 */
import { type SpaceId, spaceOf, type StorageId } from '@stormglass/core';
import { type Note, type NoteCursor, StoreRefusal } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { repeat, type Scope, sleep } from '../service/repeat.ts';
import type { NoteRuns } from './note-runs.ts';

/** Runs `work` while the space's services are up. Resolves with false if there is no such space. */
export type InSpace = (space: SpaceId, work: (runs: NoteRuns) => Promise<void>) => Promise<boolean>;

const PAUSE_MS = 1_000;
const REMOVED_AT_ONCE_MAX = 500;

const spaceOfNote = (note: Note): SpaceId =>
  note.kind === 'change' ? spaceOf(note.key) : note.space;

/**
 * Returns a function that removes a note from the node. Notes added during a removal are batched into the
 * next.
 */
function removerOf({ client, ports }: ControlCluster, scope: Scope, node: StorageId) {
  const due: { readonly note: Note; readonly onRemoved?: (() => void) | undefined }[] = [];
  let isRemoving = false;
  const removeAll = async (): Promise<void> => {
    while (due.length > 0 && !scope.signal.aborted) {
      const taken = due.splice(0, REMOVED_AT_ONCE_MAX);
      const notes = taken.map(({ note }) => note);
      const remove = async () =>
        (await client.notes.remove(node, notes)) === undefined || undefined;
      if ((await repeat(scope, remove, PAUSE_MS)) === true)
        for (const { onRemoved } of taken) onRemoved?.();
    }
    isRemoving = false;
  };
  return (note: Note, onRemoved?: () => void): void => {
    due.push({ note, onRemoved });
    if (isRemoving) return;
    isRemoving = true;
    removeAll().catch(ports.onBug);
  };
}

async function follow(
  cluster: ControlCluster,
  inSpace: InSpace,
  scope: Scope,
  node: StorageId,
): Promise<void> {
  const remove = removerOf(cluster, scope, node);
  const deliver = async ([space, notes]: readonly [SpaceId, readonly Note[]]): Promise<void> => {
    if (!(await inSpace(space, (runs) => runs.take(notes, remove))))
      for (const note of notes) remove(note);
  };
  let cursor: NoteCursor | undefined;
  let hasMissed = false;
  for (;;) {
    const page = await cluster.client.notes.take(node, cursor);
    if (scope.signal.aborted) return;
    const outcomes = await Promise.allSettled(
      Array.from(Map.groupBy(page.notes, spaceOfNote), deliver),
    );
    const failed = outcomes.find((outcome) => outcome.status === 'rejected');
    if (failed !== undefined && !(failed.reason instanceof StoreRefusal))
      cluster.ports.onBug(failed.reason);
    hasMissed ||= failed !== undefined;
    ({ cursor } = page);
    if (!hasMissed || cursor.after !== undefined) continue;
    // The undelivered notes are still in the store, so read again from the beginning, without a cursor.
    await sleep(scope, PAUSE_MS);
    cursor = undefined;
    hasMissed = false;
  }
}

/** Works in the background until `signal` ends. Call when the controller's services of `main` have started. */
export function deliverNotes(cluster: ControlCluster, inSpace: InSpace, signal: AbortSignal): void {
  const { client, ports } = cluster;
  const scope = { timers: ports.timers, signal };
  for (const node of client.notes.nodes) follow(cluster, inSpace, scope, node).catch(ports.onBug);
}
