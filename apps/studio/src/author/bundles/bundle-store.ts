/** The bundle that was dropped, pasted or chosen, until its dialog closes. */
import { createStore } from 'zustand/vanilla';

interface BundleState {
  /** Files, or a pasted text. */
  readonly offered?: readonly (File | string)[] | undefined;
  /** Counts the imports of this page, so that lists can load again. */
  readonly imports: number;
}

export const bundleStore = createStore<BundleState>(() => ({ imports: 0 }));

export const offerBundle = (offered: BundleState['offered']): void =>
  bundleStore.setState({ offered });
