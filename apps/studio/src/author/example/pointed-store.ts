/** The field that is pointed at, has the focus or is dragged. Its source and its other chips light up. */
import { createStore, useStore } from 'zustand';
import { type Chip, chipId } from '../../base/document/form-values.ts';

export const pointedStore = createStore<{ readonly chip: Chip | undefined }>(() => ({
  chip: undefined,
}));

export const pointAt = (chip: Chip | undefined): void => pointedStore.setState({ chip });

export const usePointedChip = (): Chip | undefined => useStore(pointedStore, ({ chip }) => chip);

export const useIsPointed = (own: Chip | undefined): boolean =>
  useStore(
    pointedStore,
    ({ chip }) => chip !== undefined && own !== undefined && chipId(chip) === chipId(own),
  );
