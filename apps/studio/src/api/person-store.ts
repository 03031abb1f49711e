/** Who the server takes this browser for. Any refused request can change it. */
import type { PersonDetail } from '@stormglass/contract';
import { createStore } from 'zustand/vanilla';

interface PersonState {
  /** `admitted` also while the server does not answer: what this browser kept can still be opened. */
  readonly status: 'unknown' | 'stranger' | 'admitted';
  readonly person?: PersonDetail;
}

export const personStore = createStore<PersonState>(() => ({ status: 'unknown' }));
