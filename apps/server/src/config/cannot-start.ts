/**
 * The environment prevents the server from starting. The message says what to do, in one line.
 */
export class CannotStart extends Error {
  override readonly name: string = 'CannotStart';
}
