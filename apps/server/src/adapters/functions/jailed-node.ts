/**
 * Runs programs of the server that handle users' code, jailed like a worker.
 */
import type { JailedRun, NodeInJail } from '@stormglass/functions/builder';
import { type Jail, openJail, type ProgramEnd, runProgram, SILENT_LOG } from '@stormglass/node';
import { CODE_PATHS } from '../cluster/code-paths.ts';

export class JailedNode implements NodeInJail {
  readonly codePaths = CODE_PATHS;
  #jail: Promise<Jail | undefined> | undefined;
  readonly #isJailRequired: boolean;

  constructor(isJailRequired = false) {
    this.#isJailRequired = isJailRequired;
  }

  async run(args: readonly string[], { readPaths, ...options }: JailedRun): Promise<ProgramEnd> {
    const node = [process.execPath, '--disable-warning=ExperimentalWarning', ...args];
    // The workers' supervisor has said already if there is no jail.
    const jailOptions = {
      codePaths: CODE_PATHS,
      isRequired: this.#isJailRequired,
      log: SILENT_LOG,
    };
    let jail: Jail | undefined;
    try {
      jail = await (this.#jail ??= openJail(jailOptions));
    } catch (error) {
      // The server's own probe passed at its start, so the next one may well succeed.
      this.#jail = undefined;
      const cause = error instanceof Error ? error.message : String(error);
      return { status: 'not-started', reason: `its jail did not start: ${cause}` };
    }
    const command = jail?.wrap(node, { environment: options.environment, readPaths }) ?? node;
    return runProgram(command, { ...options, folder: '/' });
  }
}
