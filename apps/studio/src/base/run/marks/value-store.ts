/** The value that is open in its dialog. */
import type { NodeId } from '@stormglass/core';
import { createStore } from 'zustand/vanilla';

export interface OpenValue {
  readonly title: string;
  /** JSON text, which the trace may have cut. */
  readonly json: string;
  /** The node whose result it is. */
  readonly node?: NodeId;
}

export const valueStore = createStore<{ readonly open?: OpenValue | undefined }>(() => ({}));

export const showValue = (title: string, json: string): void =>
  valueStore.setState({ open: { title, json } });

export const showResult = (node: NodeId, json: string): void =>
  valueStore.setState({ open: { title: `Result of ${node}`, json, node } });
