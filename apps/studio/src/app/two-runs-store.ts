/** The two runs that *Run two at once* has started last, so that the canvas can show either. */
import type { InvocationId } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';

export const twoRunsStore = createStore<readonly InvocationId[]>(() => []);
