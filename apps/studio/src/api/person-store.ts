/** The sign-in state of this browser. Any request that is refused as unauthorized signs it out. */
import type { PersonDetail } from '@stormglass/contract';
import { createStore } from 'zustand/vanilla';

interface PersonState {
  /** Also `signed-in` while the server is unreachable, so that local drafts can still be opened. */
  readonly status: 'unknown' | 'stranger' | 'admitted';
  readonly person?: PersonDetail;
}

export const personStore = createStore<PersonState>(() => ({ status: 'unknown' }));
