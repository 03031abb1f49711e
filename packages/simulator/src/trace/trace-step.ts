/**
 * The steps of a run's trace.
 */
import type { RuntimeEvent } from '@stormglass/contract';
import type { HistoryEntry } from '../history/history.ts';
import type { MessageStep } from '../world/sim-network.ts';

export type TraceStep =
  | MessageStep
  | { readonly kind: 'event'; readonly atUs: number; readonly event: RuntimeEvent }
  /** A history entry, such as an answer or a crash. */
  | { readonly kind: 'entry'; readonly atUs: number; readonly entry: HistoryEntry }
  /** A planned fault begins, or ends. */
  | { readonly kind: 'fault'; readonly atUs: number; readonly text: string };

export type Tracer = (step: TraceStep) => void;
