/** The node whose waits the dialog shows. */
import type { NodeId } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';

export const resumeStore = createStore<{ readonly node: NodeId | undefined }>(() => ({
  node: undefined,
}));

export const showWaits = (node: NodeId | undefined): void => resumeStore.setState({ node });
