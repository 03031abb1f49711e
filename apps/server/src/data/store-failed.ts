/**
 * A store failed in a way after which nobody knows what the disk has: the server must not go on.
 */
export class StoreFailed extends Error {
  override readonly name = 'StoreFailed';

  constructor(storage: string, cause: unknown) {
    const why = cause instanceof Error ? cause.message : String(cause);
    super(
      `The store of ${storage} failed (${why}), so the server ends. Check the disk of DATA_DIR.`,
      { cause },
    );
  }
}
