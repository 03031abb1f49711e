/**
 * Runs programs of the server that handle users' code, jailed like a worker.
 */
import type { JailedRun, NodeInJail } from '@stormglass/functions/builder';
import { type Jail, openJail, type ProgramEnd, runProgram, SILENT_LOG } from '@stormglass/node';
import { CODE_PATHS } from '../cluster/code-paths.ts';

const JAIL_OPTIONS = { codePaths: CODE_PATHS, log: SILENT_LOG };

export class JailedNode implements NodeInJail {
  readonly codePaths = CODE_PATHS;
  /** The workers' supervisor has said already if there is no jail. */
  #jail: Promise<Jail | undefined> = openJail(JAIL_OPTIONS);
  readonly #isJailRequired: boolean;

  constructor(isJailRequired = false) {
    this.#isJailRequired = isJailRequired;
  }

  async run(args: readonly string[], { readPaths, ...options }: JailedRun): Promise<ProgramEnd> {
    const node = [process.execPath, '--disable-warning=ExperimentalWarning', ...args];
    const jail = await this.#jail;
    if (jail === undefined && this.#isJailRequired) {
      // The server had a jail at its start, so the next probe may well succeed.
      this.#jail = openJail(JAIL_OPTIONS);
      return { status: 'not-started', reason: 'its jail did not start, and JAIL=required' };
    }
    const command = jail?.wrap(node, { environment: options.environment, readPaths }) ?? node;
    return runProgram(command, { ...options, folder: '/' });
  }
}
