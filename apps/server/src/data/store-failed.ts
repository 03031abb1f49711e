/**
 * A store failed and left the disk in an unknown state, so the server must stop.
 */
export class StoreFailed extends Error {
  override readonly name = 'StoreFailed';

  constructor(storage: string, cause: unknown) {
    const why = cause instanceof Error ? cause.message : String(cause);
    super(
      `The store of ${storage} failed (${why}), so the server is stopping. Check the disk of ` +
        'DATA_DIR.',
      { cause },
    );
  }
}
