/**
 * Receives the events of roles. Never throws and never blocks.
 */
import type { EmittedEvent } from '@stormglass/contract';

export interface EventSink {
  /**
   * `at` in microseconds since the cluster started; now when it is left out. Callers guarantee that
   * an event is emitted after the events that caused it.
   */
  readonly emit: (event: EmittedEvent, at?: number) => void;
  /** False while an event of this kind would be dropped, so that roles can skip building it. */
  readonly isListening: (kind: EmittedEvent['kind']) => boolean;
  /** Events must not have a `preview` of stored values. */
  readonly omitsPreviews?: boolean | undefined;
}
