// Reads the command line of an npm script in a checkout, with the parser of `stormglass`.
import { folderOf, optionsTakenByNpm } from './package/command-line.mjs';
import { projectRoot } from './toolchain.mjs';

/**
 * Ends the process after a usage error, or after printing the usage.
 *
 * @template {{ kind: string, env: NodeJS.ProcessEnv }} Command
 * @param {(args: string[], env: NodeJS.ProcessEnv, usualDataDir: string) => Command
 *   | { kind: 'help' | 'version' }
 *   | { kind: 'usage-error', message: string }} read
 * @param {NodeJS.ProcessEnv} inherited
 * @param {string} usage
 * @returns {Command}
 */
export function readInCheckout(read, inherited, usage) {
  const typedIn = process.env['INIT_CWD'] ?? process.cwd();
  process.chdir(projectRoot);
  const dataDir = folderOf(inherited['DATA_DIR'], '.data');
  const env = inherited['DATA_DIR']?.trim() ? { ...inherited, DATA_DIR: dataDir } : inherited;
  // npm runs a script in the checkout. Paths on the command line start where the user typed them.
  process.chdir(typedIn);
  const command = read(process.argv.slice(2), env, dataDir);
  process.chdir(projectRoot);
  const [taken] = optionsTakenByNpm(inherited);
  const ofNpm = taken && `npm treated '--${taken}' as its own option. Put -- before the options.`;
  const usageError = ofNpm ?? ('message' in command ? command.message : undefined);
  if (usageError !== undefined) {
    console.error(`${usageError}\n\n${usage}`);
    process.exit(2);
  }
  if ('env' in command) return command;
  console.log(command.kind === 'version' ? process.env['npm_package_version'] : usage);
  return process.exit(0);
}
