// The options of `stormglass` and `npm start`. Each stands for an environment variable, whose value the
// server checks.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { COMMAND_LIST } from '../../../apps/cli/src/commands/command-call.mjs';

/** @param {string} dataDir the default */
export const optionLines = (dataDir, workers = '2') => `\
  --port NUMBER      default 4600; 0 takes any free port                PORT
  --host ADDRESS     default 127.0.0.1; others need STORMGLASS_TOKEN    HOST
  --data-dir FOLDER  on a local disk; default ${dataDir.padEnd(25)} DATA_DIR
  --workers NUMBER   worker processes; default ${workers.padEnd(24)} WORKERS
  -v, --version
  -h, --help

An option overrides the environment variable beside it; docs/reference/settings.md lists more.`;

export const USAGE = `Usage: stormglass [class] [options]
       stormglass new|init|deploy|invoke|resume|logs|get|put|query|export|import …
       stormglass index|secret|host|api-key|move|hold|unhold|holds …
       stormglass races [NAME [JSON] | FILE.json…]
       stormglass backup|restore FILE [--data-dir FOLDER] [--no-hold]
       stormglass cluster local|import|export …
       stormglass lesson check|grade|pack …

Runs Stormglass and serves its studio until Ctrl-C.
With \`class\` it listens to the network, and prints a link that makes you the owner.
\`backup\` saves all data in FILE, even while a server runs; \`restore\` brings it back.
Restored data runs and sends nothing until \`stormglass unhold --all\`, unless you give \`--no-hold\`.

${optionLines('./stormglass-data')}
The first start installs into ~/.cache/stormglass, or below XDG_CACHE_HOME.

Each of these has a --help. Most work with a running server, and only \`new\`, \`init\` and \`races\` install anything:

${COMMAND_LIST}`;

/**
 * @param {string} command
 * @param {string} dataDir the default
 */
export const clusterUsage = (command, dataDir) => `\
Usage: ${command} local [--machines NUMBER | --min NUMBER --max NUMBER] [options]
       ${command} import FOLDER
       ${command} export FOLDER

\`local\` runs several machines as processes behind one port, until Ctrl-C.
\`import\` copies the data folder of a stopped server into an empty database.
\`export\` copies a stopped cluster into a new data folder.
ENGINE names the database. Without it, each starts a PostgreSQL of its own in --data-dir.

  --machines NUMBER  default ${MACHINES.usual}
  --min NUMBER       with either, as many machines run as the load needs: by default
  --max NUMBER       from 1 to ${MACHINES.usualMax}
${optionLines(dataDir, '2 each; 1 with --max')}`;

const MACHINES = { usual: 3, usualMax: 4, max: 32 };

const variables = { port: 'PORT', host: 'HOST', 'data-dir': 'DATA_DIR', workers: 'WORKERS' };

/** @type {import('node:util').ParseArgsOptionsConfig} */
const options = {
  ...Object.fromEntries(Object.keys(variables).map((name) => [name, { type: 'string' }])),
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'v' },
};

/** @param {string} path */
const withHome = (path) => path.replace(/^~(?=\/|$)/u, () => homedir());

/**
 * The full path of a folder as people write it. The server's setting-texts.ts reads a path in the same way.
 *
 * @param {string | undefined} text
 * @param {string} fallback for an empty text
 */
export function folderOf(text = '', fallback) {
  // If a folder has exactly this name, it has the data.
  if (existsSync(text)) return resolve(text);
  const bare = text.trim().replace(/^(["'])([^"']*)\1$/u, '$2');
  return resolve(withHome(bare.trim()) || fallback);
}

/**
 * The options that stood before `--`. npm keeps those, and passes them on as variables of its own.
 *
 * @param {NodeJS.ProcessEnv} env
 */
export const optionsTakenByNpm = (env) =>
  [...Object.keys(variables), 'machines'].filter(
    (name) => env[`npm_config_${name.replace('-', '_')}`],
  );

/**
 * @param {string[]} args
 * @param {NodeJS.ProcessEnv} inherited
 * @param {string} [usualDataDir] the folder if the user names none
 * @returns {{ kind: 'help' | 'version' }
 *   | { kind: 'usage-error', message: string }
 *   | { kind: 'serve', env: NodeJS.ProcessEnv, namesDataDir: boolean }}
 */
export function readCommandLine(args, inherited, usualDataDir = 'stormglass-data') {
  const isClass = args[0] === 'class';
  let values;
  try {
    ({ values } = parseArgs({ args: args.slice(isClass ? 1 : 0), options }));
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    const isMistyped = !isClass && /^[a-z]+$/u.test(args[0] ?? '');
    return {
      kind: 'usage-error',
      message: isMistyped ? `There is no command '${args[0]}' here` : message,
    };
  }
  if (values['help'] === true) return { kind: 'help' };
  if (values['version'] === true) return { kind: 'version' };
  const env = { ...inherited };
  if (isClass) env['STORMGLASS_CLASS'] = 'yes';
  for (const [option, variable] of Object.entries(variables)) {
    const value = values[option];
    // An empty value is usually an unset shell variable. Using the default could open the wrong data.
    if (value === '') return { kind: 'usage-error', message: `Option '--${option}' is empty` };
    if (typeof value === 'string') env[variable] = value;
  }
  const namesDataDir = Boolean(env['DATA_DIR']?.trim());
  // The server runs in the cache folder, where no data may end up.
  env['DATA_DIR'] = folderOf(env['DATA_DIR'], usualDataDir);
  return { kind: 'serve', env, namesDataDir };
}

/** @param {string} message */
const usageError = (message) => /** @type {const} */ ({ kind: 'usage-error', message });

/**
 * Other commands in this shell go to `STORMGLASS_URL`, so its user would not expect local data to be meant.
 *
 * @param {string} command
 * @param {{ env: NodeJS.ProcessEnv, namesDataDir: boolean }} read
 */
const ignoredUrlError = (command, { env, namesDataDir }) =>
  namesDataDir || !env['STORMGLASS_URL']?.trim()
    ? undefined
    : usageError(
        `STORMGLASS_URL names a server, but '${command}' works on local data. ` +
          "Run it on that server's machine, and name the data folder with --data-dir",
      );

/**
 * Takes the options of the server, so that one line of them serves for all three.
 *
 * @param {string[]} args `backup` or `restore`, and what follows it
 * @param {NodeJS.ProcessEnv} inherited
 * @param {string} [usualDataDir]
 * @returns {{ kind: 'help' | 'version' }
 *   | { kind: 'usage-error', message: string }
 *   | { kind: 'backup' | 'restore', file: string, env: NodeJS.ProcessEnv }}
 */
export function readBackupCommandLine([verb, ...args], inherited, usualDataDir) {
  const kind = verb === 'restore' ? verb : 'backup';
  const { tokens } = parseArgs({ args, options, strict: false, tokens: true });
  const files = tokens.filter((token) => token.kind === 'positional');
  const others = args.filter((_, at) => !files.some(({ index }) => index === at));
  const holds = kind === 'restore' ? others.filter((arg) => /^--(?:no-)?hold$/u.test(arg)) : [];
  if (new Set(holds).size > 1) return usageError("Give either '--hold' or '--no-hold'");
  const hold = kind === 'restore' && { HOLD: holds.includes('--no-hold') ? 'no' : 'yes' };
  const rest = others.filter((arg) => !holds.includes(arg));
  const command = readCommandLine(rest, { ...inherited, ...hold }, usualDataDir);
  if (command.kind !== 'serve') return command;
  const [file = '', ...more] = files.map(({ value }) => value);
  if (file === '' || file === '-')
    return { kind: 'usage-error', message: `The ${kind} needs the name of a file` };
  if (more.length > 0)
    return {
      kind: 'usage-error',
      message: `The ${kind} takes one file, so '${more[0]}' is one too many`,
    };
  return (
    ignoredUrlError(kind, command) ?? { kind, file: resolve(withHome(file)), env: command.env }
  );
}

/**
 * @typedef {object} ClusterCommand
 * @property {'cluster'} kind
 * @property {string} verb `local`, `import` or `export`
 * @property {string} argument the number of machines, or the full path of a folder
 * @property {NodeJS.ProcessEnv} env
 */

/**
 * @param {string[]} args what follows `cluster`
 * @param {NodeJS.ProcessEnv} inherited
 * @param {string} [usualDataDir]
 * @returns {{ kind: 'help' | 'version' } | { kind: 'usage-error', message: string } | ClusterCommand}
 */
export function readClusterCommandLine(args, inherited, usualDataDir) {
  let parsed;
  try {
    const number = /** @type {const} */ ({ type: 'string' });
    const all = { ...options, machines: number, min: number, max: number };
    parsed = parseArgs({ args, options: all, allowPositionals: true });
  } catch (error) {
    return usageError(error instanceof Error ? error.message : String(error));
  }
  const { machines, min, max, ...others } = parsed.values;
  const given = Object.entries({ machines, min, max }).filter(([, value]) => value !== undefined);
  const rest = Object.entries(others).map(([name, value]) =>
    typeof value === 'string' ? `--${name}=${value}` : `--${name}`,
  );
  const command = readCommandLine(rest, inherited, usualDataDir);
  if (command.kind !== 'serve') return command;
  const [verb = '', ...folders] = parsed.positionals;
  if (verb === 'local') {
    if (folders.length > 0)
      return usageError(`'cluster local' takes options only, not '${folders[0]}'`);
    const argument = readMachines(new Map(given));
    return typeof argument === 'string'
      ? { kind: 'cluster', verb, argument, env: command.env }
      : argument;
  }
  if (verb !== 'import' && verb !== 'export') return usageError('Choose local, import or export');
  const [folder = ''] = folders;
  if (folder === '' || folders.length > 1) return usageError(`The ${verb} needs one folder`);
  if (given.length > 0) return usageError(`Only 'cluster local' takes '--${given[0]?.[0]}'`);
  const error = command.env['ENGINE'] ? undefined : ignoredUrlError(`cluster ${verb}`, command);
  return error ?? { kind: 'cluster', verb, argument: resolve(withHome(folder)), env: command.env };
}

/**
 * The machines of `cluster local` as its program takes them: `3`, or `1-4` for a range.
 *
 * @param {ReadonlyMap<string, unknown>} given the options `machines`, `min` and `max`
 */
function readMachines(given) {
  for (const [name, value] of given) {
    if (!/^[1-9]\d*$/u.test(String(value)) || Number(value) > MACHINES.max)
      return usageError(`Option '--${name}' takes a number from 1 to ${MACHINES.max}`);
  }
  if (!given.has('min') && !given.has('max'))
    return `${Number(given.get('machines') ?? MACHINES.usual)}`;
  if (given.has('machines')) return usageError("Give either '--machines', or '--min' and '--max'");
  const min = Number(given.get('min') ?? 1);
  const max = Number(given.get('max') ?? Math.max(min, MACHINES.usualMax));
  return min > max ? usageError("Option '--min' is above '--max'") : `${min}-${max}`;
}
