/**
 * A command cannot do its work. The message names the cause and the remedy, for a person.
 */
export class CommandFailed extends Error {
  override readonly name = 'CommandFailed';
}
