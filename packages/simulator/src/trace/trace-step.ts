/**
 * What a trace of a run is made of.
 */
import type { RuntimeEvent } from '@stormglass/contract';
import type { HistoryEntry } from '../history/history.ts';
import type { MessageStep } from '../world/sim-network.ts';

export type TraceStep =
  | MessageStep
  | { readonly kind: 'event'; readonly atUs: number; readonly event: RuntimeEvent }
  /** What clients were told, and crashes. */
  | { readonly kind: 'entry'; readonly atUs: number; readonly entry: HistoryEntry }
  /** A planned fault begins, or ends. */
  | { readonly kind: 'fault'; readonly atUs: number; readonly text: string };

export type Tracer = (step: TraceStep) => void;
