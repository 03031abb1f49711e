/**
 * Where roles tell what they do. Never throws, never waits.
 */
import type { EmittedEvent } from '@stormglass/contract';

export interface EventSink {
  /**
   * `at` in microseconds since the cluster started; now when it is left out. Callers guarantee that
   * an event is emitted after the events that caused it.
   */
  readonly emit: (event: EmittedEvent, at?: number) => void;
  /**
   * False when nobody can see an event of this kind, for ever or for now; lets roles skip building
   * it.
   */
  readonly isListening: (kind: EmittedEvent['kind']) => boolean;
  /** Events must not have a `preview` of stored values. */
  readonly omitsPreviews?: boolean | undefined;
}
