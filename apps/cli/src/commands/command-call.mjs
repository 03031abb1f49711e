// The commands that work with a folder or a running server: their arguments, their help, and reading a
// command line. The launcher imports this file before the libraries are installed.
import { parseArgs } from 'node:util';
import { wrongUsage } from '../base/command-failure.mjs';
import { Server, URL_DEFAULT } from '../base/server.mjs';

const OPTIONS = /** @type {const} */ ({
  url: { type: 'string' },
  env: { type: 'string' },
  space: { type: 'string' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
  'dry-run': { type: 'boolean' },
  own: { type: 'boolean' },
  python: { type: 'boolean' },
  prune: { type: 'boolean' },
  'take-over': { type: 'boolean' },
  role: { type: 'string' },
  key: { type: 'string', multiple: true },
  run: { type: 'string', multiple: true },
  'expires-at': { type: 'string' },
  watch: { type: 'boolean', short: 'w' },
  consistency: { type: 'string' },
  async: { type: 'boolean' },
  status: { type: 'string', multiple: true },
  name: { type: 'string' },
  limit: { type: 'string' },
  all: { type: 'boolean' },
  follow: { type: 'boolean', short: 'f' },
  'ttl-ms': { type: 'string' },
  prefix: { type: 'string', multiple: true },
  desc: { type: 'boolean' },
  count: { type: 'boolean' },
  data: { type: 'boolean' },
  'on-conflict': { type: 'string' },
  'enable-triggers': { type: 'boolean' },
  'run-key-triggers': { type: 'boolean' },
  force: { type: 'boolean' },
  host: { type: 'string', multiple: true },
  'no-hosts': { type: 'boolean' },
  readable: { type: 'boolean' },
  'no-readable': { type: 'boolean' },
  trigger: { type: 'string', multiple: true },
  functions: { type: 'boolean' },
  renamed: { type: 'string', multiple: true },
  rename: { type: 'string', multiple: true },
  move: { type: 'boolean' },
  send: { type: 'boolean' },
  harmless: { type: 'boolean' },
  function: { type: 'string', multiple: true },
  with: { type: 'string', multiple: true },
  level: { type: 'string' },
  rule: { type: 'string' },
  responses: { type: 'string' },
  allow: { type: 'string', multiple: true },
  save: { type: 'string' },
  strict: { type: 'boolean' },
  'no-strict': { type: 'boolean' },
  budget: { type: 'string' },
  last: { type: 'string' },
  published: { type: 'boolean' },
  back: { type: 'boolean' },
  skip: { type: 'string', multiple: true },
});

/**
 * @typedef {object} CommandCall
 * @property {Server} server
 * @property {readonly string[]} operands
 * @property {ReturnType<typeof parseArgs<{ options: typeof OPTIONS }>>['values']} options
 */

/**
 * @typedef {object} Command
 * @property {string} operands optional ones in brackets; the last may end with … and repeat
 * @property {string} summary
 * @property {string} details
 * @property {Record<string, string>} [options] the help of each, by its usage
 * @property {string} [ownExitCodes] for a command that asks a server, and has other exit codes than the usual
 * @property {string} [exitCodes] only for a command that asks no server, and so takes no options for one
 */

const COMMON_OPTIONS = {
  '--url URL': `the server; default STORMGLASS_URL, or ${URL_DEFAULT}`,
  '--env NAME': 'the server of this environment in stormglass.json',
  '--space NAME': 'default STORMGLASS_SPACE, or your own',
  '--json': 'print each answer or problem as one line of JSON',
  '-h, --help': '',
};

/** @satisfies {Record<string, Command>} */
const COMMANDS = {
  new: {
    operands: 'FOLDER',
    summary: 'start a project',
    details: `Writes a function, a test for \`node --test\`, types, settings, and notes for coding
assistants. It needs no server.`,
    options: { '--python': 'a Python function, with a test for `python3 -m unittest` or pytest' },
  },
  init: {
    operands: '[FOLDER]',
    summary: 'give a folder of functions its types and its test kit',
    details: `Adds the missing files that \`new\` would write, except the notes. It overwrites
only stormglass.d.ts and .stormglass/, so run it again after an upgrade. It needs no server.`,
    options: { '--python': 'a Python function, with a test for `python3 -m unittest` or pytest' },
  },
  replay: {
    operands: '[NAME|ID…]',
    summary: 'find the past runs that would end differently with the current folder',
    details: `Each run gets its values, responses, times and UUIDs again. Nothing is written or sent.
NAME is a function or a DAG, and ID a run. Without either, it takes the runs that called a changed
definition, or any definition if none has changed.

  stormglass replay applyDiscount --last 200`,
    options: {
      '--last N': 'how many of the newest runs; by default 50, at most 500',
      '--published': 'replay the published code instead of the folder',
      '--allow cannot': 'exit with 0 although some runs cannot be replayed',
    },
    ownExitCodes:
      '0 all are the same, 1 a run differs, 2 wrong usage or refused, 3 no server answers,\n4 a run cannot be replayed, or there are none',
  },
  reach: {
    operands: 'KEY[@ETAG]',
    summary: 'list the runs, keys and requests that a version of a key may have influenced',
    details: `Without ETAG it follows the current version. --json prints one row per line.

  stormglass reach price:tax@7tk0i93afi --skip keys/seat:`,
    options: {
      '--back': 'ask where the version came from',
      '--skip NAME': 'such as keys/seat: or functions/hold; may be repeated',
    },
    ownExitCodes:
      '0 done, 1 unknown version or refused, 2 wrong usage, 3 no server answers,\n4 the history has gaps',
  },
  races: {
    operands: '[NAME] [JSON]',
    summary: 'search every order of two runs for a race, without a server',
    details: `Plays a function or DAG of the current folder beside a second run of itself. NAME and JSON are
as for \`invoke\`. With FILE.json… in their place, it searches saved tests with the current code.
Without arguments it searches the whole folder, and names what it could not try.

  stormglass races buy '{"item": "tea"}' --key 'stock:tea=1' --save test/buy.race.json
  stormglass races`,
    options: {
      '--key KEY=JSON': 'a value in the store at the start; may be repeated',
      '--with NAME=JSON': 'a rival in place of the second run; may be repeated',
      '--level LEVEL': 'such as lww; by default the level at which a server would run each',
      '--rule FILE': 'a rule of the Lab, in place of the search for anomalies',
      '--responses FILE': 'the responses to fetch, as a JSON list',
      '--allow NAMES': 'blind spots to accept, such as fetch,start',
      '--strict, --no-strict':
        'whether a search without writes, or with a random branch unsearched, has no verdict; strict by default',
      '--budget FACTOR': 'try this many times as many orders before giving up',
      '--save FILE': 'save the race as a test, which the Lab opens',
      '--env NAME': 'take the variables of this environment in stormglass.json',
      '--json': 'print the verdict or problem as one line of JSON',
    },
    exitCodes: '0 every order holds, 1 a race, 2 wrong usage or cannot be played, 4 no verdict',
  },
  deploy: {
    operands: '[FOLDER]',
    summary: 'save the functions, DAGs and triggers of a folder, all or none',
    details: `Loads each changed function once, and replaces what differs. Only --prune deletes.
FOLDER is the current one by default:

  functions/NAME.ts   a function: .js, .mjs, .cjs or .ts; or NAME/index.js
  functions/NAME.py   a Python function; or NAME/main.py, with all its files
  lib/                shared code, which functions import by its path
  dags/NAME.json      a DAG
  triggers/NAME.json  an HTTP endpoint, a schedule or a key trigger
  indexes/NAME.json   an index, {"prefix", "fields"}; the deploy waits until it is built
  package.json        npm packages; their versions come from the lock file
  requirements.txt    Python packages; or pyproject.toml
  stormglass.json     {"project", "env": {…}, "environments": {NAME: {"url", "env"}},
                       "functions": {NAME: {"timeoutMs", "memoryMb", "objective", "onFailure",
                        "limits", "env", "needs", "export", "form"}}}

The project is "project" of stormglass.json, else "name" of package.json. With "exclusive": true
there, it replaces nothing of another project, and no other replaces anything of it.`,
    options: {
      '--dry-run': 'check and report, but change nothing',
      '--prune': 'delete what this project has deployed, and the folder now lacks',
      '--move': 'also move compatible waiting runs to the new code',
      '--rename OLD=NEW': 'with --move: a node was renamed; OLD= says that it was removed',
      '--take-over': "replace another project's definitions, or another environment's variables",
      '-w, --watch': 'deploy again at each save, until Ctrl-C',
    },
  },
  rollback: {
    operands: '[FOLDER]',
    summary: 'roll back the last deploy, all or nothing',
    details: `Functions, DAGs and triggers return to their state before that deploy, and get their
indexes back. Keys stay. The server remembers 20 deploys of a project, and each rollback goes one
further back. FOLDER names the project. Outside a folder of functions, the last deploy of any
project is rolled back.`,
    options: {
      '--dry-run': 'check and report, but change nothing',
      '--take-over': 'undo the last deploy even if another folder has made it',
    },
  },
  invoke: {
    operands: 'NAME [JSON]',
    summary: 'run a function or a DAG, and print its result',
    details: `NAME is a function, else a DAG; dags/NAME chooses the DAG. JSON has the arguments, and
- reads them from standard input. For a run that is suspended, it prints the id.

  stormglass invoke hello '{"name": "Ada"}'
  stormglass invoke dags/welcome '{"greet": {"name": "Ada"}}'    (by node)`,
    options: {
      '--consistency LEVEL': 'such as lww or causal',
      '--async': "print the run's id, and do not wait for its end",
    },
  },
  resume: {
    operands: 'ID NODE [JSON]',
    summary: 'end a wait of a run, with JSON as its result',
    details: `NODE is the path of the wait. JSON is null by default, and - reads it from standard input:

  stormglass resume ID approve '{"ok": true}'
  stormglass resume orders paid --name 1042`,
    options: { '--name VALUE': 'treat ID as a DAG, and resume its run with this name' },
  },
  runs: {
    operands: '[NAME]',
    summary: 'list runs, newest first, or show one with its waits and its family',
    details: `NAME is a function or a DAG, even a deleted one; dags/NAME and functions/NAME choose. It may
also be the id of a run. A terminal gets the newest 50, and a pipe or a file all.

  stormglass runs order --status suspended`,
    options: {
      '--status STATUS': 'running, suspended, succeeded, failed or cancelled; several with commas',
      '--name VALUE': 'only the runs that "runName" has given this name',
      '--limit NUMBER': 'list at most this many',
      '--all': 'list all, even on a terminal',
    },
  },
  retry: {
    operands: '[ID…]',
    summary: 'retry runs that have failed or were cancelled',
    details: `A retry uses the current code, and begins at the run's last checkpoint. Nothing starts if an
earlier retry continues or has succeeded. The command waits until each retry has ended or is suspended.

  stormglass retry --all order --dry-run`,
    options: {
      '--all [NAME]': 'all failed runs without a retry, or those of this DAG',
      '--status STATUS': 'with --all: failed, cancelled, or both with a comma',
      '--functions': 'with --all: also the accepted runs of single functions',
      '--renamed OLD=NEW': 'a node was renamed; OLD= says that it was removed',
      '--async': 'do not wait for the retries',
      '--send': "send requests even if they differ from the failed run's",
      '--dry-run': 'count the runs, but change nothing',
    },
  },
  cancel: {
    operands: '[ID…]',
    summary: 'cancel runs that are running or suspended',
    details: `A run keeps what its checkpoints have committed, and its onFailure starts.

  stormglass cancel --all order --status suspended`,
    options: {
      '--all [NAME]': 'all such runs, or those of this function or DAG',
      '--status STATUS': 'with --all: only the running ones, or the suspended ones',
      '--dry-run': 'count the runs, but change nothing',
    },
  },
  move: {
    operands: '[ID…]',
    summary: 'move waiting runs to the newest code',
    details: `A moved run keeps its id, its links, its deadlines and its keys. An incompatible run stays
as it is, and the command says why.

  stormglass move --all order --dry-run`,
    options: {
      '--all NAME': 'all runs of this DAG that have not ended',
      '--rename OLD=NEW': 'a node was renamed; OLD= says that it was removed',
      '--dry-run': 'show which runs are compatible, but change nothing',
    },
  },
  hold: {
    operands: '[NAME]',
    summary: 'stop runs of a function or DAG from starting, until unhold',
    details: `Accepted runs and resumes are kept, no wait times out, and a synchronous call is refused.
NAME means the function and the DAG of that name; functions/NAME and dags/NAME choose one.`,
    options: { '--all': 'the whole space' },
  },
  unhold: {
    operands: '[NAME]',
    summary: 'end a hold, so that the work that is due continues',
    details: 'Other holds stay.',
    options: { '--all': 'the hold on the whole space' },
  },
  holds: {
    operands: '',
    summary: 'list the holds, with the work that is due',
    details: 'A wait is due if it was resumed, or if its time has come.',
  },
  logs: {
    operands: '[NAME]',
    summary: 'print the log lines and failures of the last 20 runs',
    details: `NAME is a function, even when a DAG runs it, or else a DAG; dags/NAME chooses the DAG.
It may also be the id of a run. A failed run is a line of level error, with its stack.`,
    options: { '-f, --follow': 'continue with new lines, until Ctrl-C' },
  },
  get: {
    operands: 'KEY',
    summary: 'print the value of a key as JSON',
    details: 'With --json the answer also has its version and its siblings.',
  },
  put: {
    operands: 'KEY JSON',
    summary: 'write a key',
    details: `- for JSON reads standard input. A string needs JSON's quotes inside the shell's:

  stormglass put greeting '"Hello"'`,
    options: { '--ttl-ms NUMBER': 'delete the value after this many milliseconds' },
  },
  query: {
    operands: '[INDEX] [WHERE]',
    summary: 'print keys and their values in the order of an index',
    details: `WHERE is JSON: values for the leading fields, and perhaps a range for the next. - reads it
from standard input. A terminal gets the first 50 rows, and a pipe or a file all.

  stormglass query orders '{"customer": "ann", "at": {"gte": 100}}' --desc
  stormglass query --prefix order: --count`,
    options: {
      '--prefix PREFIX': 'without INDEX: the keys with this prefix, by name; WHERE may have "$key"',
      '--desc': 'last first',
      '--count': 'print only the number of rows',
      '--limit NUMBER': 'at most this many',
      '--all': 'print all, even on a terminal',
    },
  },
  'index list': {
    operands: '',
    summary: 'list the indexes',
    details: 'Each is building or ready. `stormglass deploy` makes them.',
  },
  'index delete': {
    operands: 'NAME',
    summary: 'delete an index',
    details: 'Its keys stay. Queries of it fail from now on.',
  },
  forget: {
    operands: '[KEY…]',
    summary: 'delete keys with their history, and the ended runs that touched them',
    details: `Only the owner can do this, and it cannot be undone. A run is deleted with its retries, its
handler and the runs that it started. A failed run in To do that did not touch the keys is kept.
The files are purged when the server next stops.

  stormglass forget user:ann --prefix cart:ann: --dry-run`,
    options: {
      '--key KEY': 'the same as KEY; may be repeated',
      '--prefix PREFIX': 'all keys that begin with it; may be repeated',
      '--run ID': 'a run; may be repeated',
      '--own': 'keep the runs that were only started by the same run',
      '--all': 'forget those runs too; if there are any, one of the two is needed',
      '--dry-run': 'count them, but change nothing',
    },
  },
  'secret set': {
    operands: 'NAME',
    summary: 'store or replace a secret, with the value from standard input',
    details: `Spaces and newlines around one line are dropped. From a value of several lines, only
the final newline is dropped. A replaced secret keeps the settings that no option changes.

  stormglass secret set PAY --host api.pay.example < pay.key`,
    options: {
      '--host HOST': 'a host that may get the value; may be repeated',
      '--readable': 'give functions the value, for JWTs and AWS signatures',
      '--no-hosts': 'do not send it to any host',
      '--no-readable': 'give functions a placeholder again',
    },
  },
  'secret list': { operands: '', summary: 'list the secrets', details: 'No value is shown.' },
  'secret delete': {
    operands: 'NAME',
    summary: 'delete a secret',
    details: 'Its value cannot be restored.',
  },
  'host add': {
    operands: 'HOST…',
    summary: 'let functions call a host',
    details:
      "Such as api.pay.example, '*.chat.example' or 127.0.0.1:8080. Without a port: 80 and 443.",
    options: {
      '--harmless': 'its requests change nothing that matters, so they never put a run in To do',
    },
  },
  'host list': {
    operands: '',
    summary: 'list the hosts that functions may call',
    details: 'A space other than main may also call those of the space class.',
  },
  'host remove': {
    operands: 'HOST…',
    summary: 'take a host off that list',
    details: 'Requests to it fail from now on.',
  },
  'api-key create': {
    operands: '[NAME]',
    summary: 'make an API key, and print its secret',
    details: 'The secret is never shown again. NAME is a label for people.',
    options: {
      '--trigger NAME': 'an HTTP endpoint that it opens; may be repeated',
      '--function NAME': 'a function that it may call through Lambda Invoke; may be repeated',
    },
  },
  'api-key list': { operands: '', summary: 'list the API keys', details: 'No secret is shown.' },
  'api-key delete': {
    operands: 'ID',
    summary: 'revoke an API key',
    details: 'ID may also be its name, if no other API key has that name.',
  },
  'token create': {
    operands: 'NAME',
    summary: 'make a named token with a role, and print its secret',
    details: `Only the owner can do this. The secret is never shown again.

  stormglass token create support --role read`,
    options: {
      '--role ROLE': 'read; operate, which also runs, resumes and cancels; or deploy',
      '--expires-at TIME': 'such as 2030-01-31; by default never',
    },
  },
  'token list': {
    operands: '',
    summary: 'list the named tokens, with their last use',
    details: 'No secret is shown.',
  },
  'token delete': {
    operands: 'NAME',
    summary: 'revoke a named token',
    details: 'Its cookies and its open connections end with it.',
  },
  export: {
    operands: 'PATH',
    summary: 'save the space as a folder, or as a bundle if PATH ends in .json',
    details: `Writes the files of what the space has, and leaves others alone. It stops before it replaces
anything that the server has never had. No value of a secret is exported.`,
    options: { '--data': 'add the keys to a bundle', '--force': 'replace such files too' },
  },
  import: {
    operands: 'FILE',
    summary: 'import a bundle, all or nothing',
    details: `- for FILE reads standard input. Without --on-conflict, the bundle is refused if a name has different content on the server. Only replace overwrites keys.`,
    options: {
      '--on-conflict CHOICE': "keep the server's, replace it, or copy yours as NAME-2",
      '--enable-triggers': 'new triggers start enabled',
      '--run-key-triggers': "let the bundle's keys start the server's key triggers",
      '--dry-run': 'check and report, but change nothing',
    },
  },
};

/** @typedef {keyof typeof COMMANDS} CommandName */

/**
 * @param {string} name
 * @returns {name is CommandName}
 */
export const isCommand = (name) => Object.hasOwn(COMMANDS, name);

/** @param {readonly (readonly string[])[]} rows */
const table = (rows) =>
  rows.map(([left = '', right]) => `  ${left.padEnd(21)} ${right}`.trimEnd()).join('\n');

/** @param {(name: string) => boolean} isListed */
const listOfCommands = (isListed) =>
  table(
    Object.entries(COMMANDS).flatMap(([name, command]) =>
      isListed(name) ? [[`${name} ${command.operands}`, command.summary]] : [],
    ),
  );

export const COMMAND_LIST = listOfCommands(() => true);

/** @param {CommandName} name */
function optionsOf(name) {
  const { options, exitCodes } = /** @type {Command} */ (COMMANDS[name]);
  return { ...options, ...(exitCodes === undefined ? COMMON_OPTIONS : { '-h, --help': '' }) };
}

/** @param {CommandName} name */
function endOfHelp(name) {
  const {
    exitCodes,
    ownExitCodes = '0 done, 1 refused or failed, 2 wrong usage or unreadable input, 3 no server answers',
  } = /** @type {Command} */ (COMMANDS[name]);
  return exitCodes === undefined
    ? `The variable STORMGLASS_TOKEN has the server's token, if it needs one.
Exit codes: ${ownExitCodes}.`
    : `Exit codes: ${exitCodes}.`;
}

/** @param {CommandName} name */
export const usageOf = (name) =>
  `Usage: stormglass ${`${name} ${COMMANDS[name].operands}`.trim()} [options]`;

/**
 * The commands that begin with a word such as `secret`, as a table; empty for any other word.
 *
 * @param {string} group
 */
export const listOfGroup = (group) => listOfCommands((name) => name.startsWith(`${group} `));

/**
 * The values of an option that may be repeated, or have commas.
 *
 * @param {readonly string[] | undefined} values
 */
export const listOf = (values) => values?.flatMap((value) => value.split(/\s*,\s*/u));

/** @param {CommandName} name */
export const helpOf = (name) => `${usageOf(name)}

${COMMANDS[name].summary.replace(/^./u, (first) => first.toUpperCase())}.
${COMMANDS[name].details}

${table(Object.entries(optionsOf(name)))}

${endOfHelp(name)}`;

/**
 * The command that a command line names, and its other arguments. Common options may stand before it.
 * The name is only a group's, such as `secret`, if no action of that follows.
 *
 * @param {readonly string[]} args
 */
export function findCommand(args) {
  const [word, rest] = takeWord(args);
  if (isCommand(word)) return { name: word, args: rest };
  if (listOfGroup(word) === '') return undefined;
  const [action, others] = takeWord(rest);
  const name = `${word} ${action}`;
  return isCommand(name) ? { name, args: others } : { name: word, args: rest };
}

/**
 * @param {readonly string[]} args
 * @returns {[string, string[]]} the first argument after the common options, and all others
 */
function takeWord(args) {
  let at = 0;
  while (/^--(?:url|env|space|json)(?:=|$)/u.test(args[at] ?? ''))
    at += /^--(?:url|env|space)$/u.test(args[at] ?? '') ? 2 : 1;
  return [args[at] ?? '', args.toSpliced(at, 1)];
}

/** No argument has this character. It keeps a negative number from being read as an option. */
const SHIELD = '\0';
/** @param {string} text */
const unshielded = (text) => text.replace(SHIELD, '');

/**
 * @param {CommandName} name
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 * @param {(name: string, folder: string) => { url: string }} findEnvironment for `--env`
 * @returns {CommandCall | 'help'}
 */
export function readCall(name, args, env, findEnvironment) {
  const shielded = args.map((arg) => (/^-\d/u.test(arg) ? SHIELD + arg : arg));
  const config = /** @type {const} */ ({
    args: shielded,
    options: OPTIONS,
    allowPositionals: true,
  });
  const { tokens } = parseArgs({ ...config, strict: false, tokens: true });
  const given = tokens.flatMap((token) => (token.kind === 'option' ? [token] : []));
  if (given.some((option) => option.name === 'help')) return 'help';
  const allowed = Object.keys(optionsOf(name)).flatMap((usage) => usage.split(/,? /u));
  for (const { name: option, rawName, value } of given) {
    if (!allowed.includes(`--${option}`)) throw wrongUsage(`${name} has no option '${rawName}'.`);
    // An empty value is usually an unset shell variable. The default could be the wrong server or space.
    if (value === '') throw wrongUsage(`The option '${rawName}' is empty.`);
    if (value?.startsWith(SHIELD)) throw wrongUsage(`'${rawName}' takes no negative number.`);
  }
  let parsed;
  try {
    parsed = parseArgs(config);
  } catch (error) {
    throw wrongUsage(error instanceof Error ? error.message : String(error));
  }
  const operands = parsed.positionals.map(unshielded);
  const expected = COMMANDS[name].operands.split(' ').filter(Boolean);
  const takesMore = expected.at(-1)?.includes('…') === true || name === 'races';
  const [extra] = takesMore ? [] : operands.slice(expected.length);
  if (extra !== undefined && name === 'secret set')
    throw wrongUsage('The value comes from standard input, and is not an argument.');
  if (extra !== undefined) throw wrongUsage(`'${extra}' is one argument too many.`);
  for (const [at, operand] of expected.entries()) {
    if (operands[at] === '')
      throw wrongUsage(`${operand.replaceAll(/(?<=.)\[.*|[^\w|]/gu, '')} is empty.`);
    if (operands[at] === undefined && !operand.startsWith('['))
      throw wrongUsage(`${operand.replace('…', '')} is missing.`);
  }
  const options = parsed.values;
  // Whatever the variables say of a server must not stop a command that asks none.
  if ('exitCodes' in COMMANDS[name]) return { server: new Server({}, {}), operands, options };
  const folder = (expected[0] === '[FOLDER]' && operands[0]) || '.';
  const environment = options.env === undefined ? undefined : findEnvironment(options.env, folder);
  const server = new Server({ ...options, url: options.url ?? environment?.url }, env);
  return { server, operands, options };
}
