/**
 * An error at a place in a source.
 */
export interface SourceError {
  readonly message: string;
  /** Counted from 1. */
  readonly line: number;
  readonly column: number;
  /** Characters; absent if only the start is known. */
  readonly length?: number | undefined;
  /** The name that was probably meant, to take the place of these characters. */
  readonly meant?: string | undefined;
}
