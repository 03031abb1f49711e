/**
 * Receives the events of roles. Never throws and never blocks.
 */
import type { EmittedEvent, PlainHits } from '@stormglass/contract';
import type { Capsule, Key } from '@stormglass/core';

export interface EventSink {
  /**
   * Emits an event. `at` is in microseconds since the cluster started, and defaults to now. Callers guarantee
   * that an event is emitted after the events that caused it.
   */
  readonly emit: (event: EmittedEvent, at?: number) => void;
  /** Emits several `cache.read` events in one call. Absent if the sink would gain nothing from that. */
  readonly emitHits?: ((hits: PlainHits) => void) | undefined;
  /** False while an event of this kind would be dropped, so that roles can skip building it. */
  readonly isListening: (kind: EmittedEvent['kind']) => boolean;
  /** If true, events must not include a `preview` of stored values. */
  readonly omitsPreviews?: boolean | undefined;
  /** Receives the whole state that a traced merge replaces; events have only its preview. */
  readonly onReplaced?: ((key: Key, before: Capsule) => void) | undefined;
}
