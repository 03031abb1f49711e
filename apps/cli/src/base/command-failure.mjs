// The ways in which a command ends without success, each with its exit code (docs/reference/cli.md).

/**
 * A problem document of the server, or one of the command's own, which has no `status`.
 *
 * @typedef {object} Problem
 * @property {string} type
 * @property {string} detail
 * @property {number} [status]
 * @property {string} [file] the path of the mistake, from the deployed folder
 * @property {number | undefined} [line]
 * @property {number | undefined} [column]
 * @property {string} [function]
 * @property {string} [dag]
 * @property {string} [trigger]
 * @property {string} [field] the path of the wrong field in that trigger
 * @property {string} [node]
 * @property {number} [edge]
 * @property {string} [package]
 * @property {string} [invocation]
 * @property {{ field: string, message: string }[] | undefined} [errors]
 * @property {{ name?: string, stack?: string }} [error]
 * @property {boolean | undefined} [hasCommitted]
 * @property {boolean | undefined} [cancellationPending]
 */

/** @typedef {Pick<Problem, 'file' | 'line' | 'column'>} Place */

export const EXIT_CODES = { refused: 1, wrongInput: 2, unreachable: 3 };

export class CommandFailure extends Error {
  /**
   * @param {number} exitCode
   * @param {Problem} problem
   */
  constructor(exitCode, problem) {
    const { file, line, column, detail } = problem;
    const place = [file, line, line && column].filter((part) => part !== undefined).join(':');
    super(file === undefined ? detail : `${place}: ${detail}`);
    this.exitCode = exitCode;
    this.problem = problem;
  }
}

/** @param {Problem} problem */
export const refused = (problem) => new CommandFailure(EXIT_CODES.refused, problem);

/** @param {string} detail */
export const wrongUsage = (detail) =>
  new CommandFailure(EXIT_CODES.wrongInput, { type: 'wrong-usage', detail });

/**
 * @param {string} detail
 * @param {Place} [place]
 */
export const unreadable = (detail, place) =>
  new CommandFailure(EXIT_CODES.wrongInput, { type: 'unreadable-input', detail, ...place });

/** @param {string} detail */
export const unreachable = (detail) =>
  new CommandFailure(EXIT_CODES.unreachable, { type: 'unreachable', detail });

/**
 * For `catch`: returns a command's failure, also for a file that the system refused, and rethrows a bug.
 *
 * @param {unknown} error
 */
export function failureOf(error) {
  if (error instanceof CommandFailure) return error;
  if (error instanceof Error && 'syscall' in error) return unreadable(error.message);
  throw error;
}

/**
 * Whether the same request may succeed later without any change.
 *
 * @param {CommandFailure} failure
 */
export const isPassing = ({ exitCode, problem }) =>
  exitCode === EXIT_CODES.unreachable || problem.status === 503;
