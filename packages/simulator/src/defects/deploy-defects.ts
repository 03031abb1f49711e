/**
 * Defects of moves, holds and failure triggers.
 */
import { RECORDS, termStore } from '@stormglass/control';
import type { Store } from '@stormglass/runtime';
import type { Planted } from '../cluster/planted.ts';
import type { Defect } from './defect.ts';

const withSave = (saveTo: (store: Store) => Store['save']): Planted => ({
  controllerStore: (store) => ({ ...termStore(() => store), save: saveTo(store) }),
});

const skipsMoves: Planted = {
  services: ({ moves }) => {
    const move = moves.move.bind(moves);
    moves.move = (ids, options) => move(ids, { ...options, isDryRun: true });
  },
};

const ofSweep = { level: 'lww', hasServices: true } as const;

export const deployDefects: readonly Defect[] = [
  {
    ...ofSweep,
    name: 'idle-move',
    source: 'MOVE1',
    what: 'a move is answered, and the run keeps its versions',
    plant: () => skipsMoves,
  },
  {
    ...ofSweep,
    name: 'unsaved-hold',
    source: 'HOLD1',
    what: "a hold is only in the controller's memory",
    plant: () =>
      withSave(
        (store) => (entries, removed) =>
          store.save(
            entries.filter(({ key }) => !key.startsWith('table/holds/')),
            removed,
          ),
      ),
  },
  {
    ...ofSweep,
    name: 'doubled-notice',
    source: 'ALERT1',
    what: 'a failure notice stays when it has been counted',
    plant: () =>
      withSave(
        (store) => (entries, removed) =>
          store.save(
            entries,
            removed?.filter((key) => !key.startsWith(RECORDS.failureNotices.prefix)),
          ),
      ),
  },
];
