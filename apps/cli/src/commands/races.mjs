// `stormglass races`: reads the folder and the options, has the Lab search, and prints its verdict.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, posix } from 'node:path';
import { CommandFailure, EXIT_CODES, unreadable, wrongUsage } from '../base/command-failure.mjs';
import { print } from '../base/output.mjs';
import {
  decodeText,
  isObject,
  parseJsonObject,
  parseJsonValue,
  readJsonArgument,
} from '../base/user-text.mjs';
import { FolderReader } from '../folder/folder-reader.mjs';
import { FolderBundle } from '../folder/read-folder.mjs';
import { listOf } from './command-call.mjs';
import { splitTarget } from './target.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {import('../base/command-failure.mjs').Problem} Problem
 * @typedef {(request: string) => Promise<{ code: number, output: string }>} SearchRaces
 *   the request and the output are JSON (packages/lab/src/commands/races/race-request.ts)
 * @typedef {{ verdict: 'holds' | 'race' | 'no-verdict', lines: string[], test: object, subject?: string }} Verdict
 */

/** The exit code of each verdict. Of several files, the first of these that any has decides. */
const VERDICTS = /** @type {const} */ ([
  ['race', 1],
  ['refused', EXIT_CODES.wrongInput],
  ['no-verdict', 4],
  ['holds', 0],
]);
/** How a shell reports the end by SIGHUP, SIGINT or SIGTERM. */
const INTERRUPTED = new Set([129, 130, 143]);

/** @param {string} operand */
const isFile = (operand) => /\.json$/iu.test(operand);

/** @param {string} file */
function readText(file) {
  try {
    return decodeText(readFileSync(file), file);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    const reason = error.code === 'ENOENT' ? 'There is no such file.' : error.message;
    throw unreadable(reason, { file });
  }
}

/** @param {string} file */
function questionOfFile(file) {
  if (!isFile(file)) throw wrongUsage(`'${file}' is not a .json file, but the first argument is.`);
  const experiment = parseJsonObject(readText(file), file);
  if (!('stormglass' in experiment && 'dag' in experiment)) {
    const hint =
      'nodes' in experiment ? ` For this DAG, write dags/${basename(file, '.json')}.` : '';
    throw unreadable(`This is not a test that --save or the Lab has written.${hint}`, { file });
  }
  return { kind: 'file', file, experiment };
}

/** @param {string} option the value of `--with` */
function rivalOf(option) {
  const [, name = '', json = '{}'] = /^([^=]*)(?:=(.*))?$/su.exec(option) ?? [];
  if (name === '') throw wrongUsage(`--with takes NAME=JSON, not '${option}'.`);
  return { ...splitTarget(name), arguments: parseJsonObject(json, `--with ${name}`) };
}

/** The files `*.race.json` in the folder itself, and at any depth in its tests. */
function savedTests() {
  const reader = new FolderReader('.');
  return [...reader.list('.'), ...reader.filesBelow('test'), ...reader.filesBelow('tests')]
    .filter((path) => path.endsWith('.race.json'))
    .map((path) => posix.normalize(path));
}

/** @param {CommandCall} call */
async function questionsOf({ operands, options }) {
  const [name = '', json = '{}', extra] = operands;
  if (name === '' && (options.with ?? options.save) !== undefined)
    throw wrongUsage("'--with' and '--save' need the NAME of a function or a DAG.");
  if (name === '' || isFile(name)) {
    if (options.with) throw wrongUsage("A saved test has its own rivals, and takes no '--with'.");
    if (options.save && operands.length > 1) throw wrongUsage("'--save' takes one test.");
    const questions = (name === '' ? savedTests() : operands).map(questionOfFile);
    // Other variables may choose another branch, in which the test passes with the race still there.
    for (const { file, experiment } of questions)
      if (options.env === undefined && 'environment' in experiment)
        throw wrongUsage(
          `${file} was saved with --env ${String(experiment['environment'])}. Name that environment, or another.`,
        );
    return questions;
  }
  if (extra !== undefined) throw wrongUsage(`'${extra}' is one argument too many.`);
  const values = JSON.parse(await readJsonArgument(json, parseJsonObject));
  const main = { ...splitTarget(name), arguments: values };
  return [{ kind: 'call', main, rivals: (options.with ?? []).map(rivalOf) }];
}

/** @param {string} text */
function isJson(text) {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/** @param {readonly string[]} options the values of `--key`. A key and its value may each have a `=` */
function dataOf(options) {
  /** @type {Map<string, unknown>} */
  const data = new Map();
  for (const option of options) {
    const signs = Array.from(option.matchAll(/=/gu), ({ index }) => index);
    const at = signs.find((position) => isJson(option.slice(position + 1))) ?? signs[0] ?? 0;
    if (at === 0) throw wrongUsage(`--key takes KEY=JSON, not '${option}'.`);
    const key = option.slice(0, at);
    if (data.has(key)) throw wrongUsage(`--key names ${key} twice.`);
    data.set(key, parseJsonValue(option.slice(at + 1), `--key ${key}`));
  }
  return Array.from(data, ([key, value]) => ({ key, value }));
}

/** @param {string} file a module, or a rule as a file of the Lab has it */
function ruleOf(file) {
  const text = readText(file);
  if (!isFile(file)) return { title: basename(file), source: text };
  const saved = parseJsonObject(text, file);
  const { title = basename(file), source } = isObject(saved['rule']) ? saved['rule'] : saved;
  if (typeof title === 'string' && typeof source === 'string') return { title, source };
  throw unreadable('A rule is a JavaScript module, or {"title", "source"}.', { file });
}

/** @param {string} file a list, or a file of the Lab that has one */
function responsesOf(file) {
  const saved = parseJsonValue(readText(file), file);
  return { file, list: isObject(saved) ? (saved['responses'] ?? saved) : saved };
}

/**
 * @param {CommandCall} call
 * @param {FolderBundle} bundle
 * @param {readonly object[]} questions
 */
function requestOf({ operands, options }, bundle, questions) {
  /** @type {{ functions: { name: string }[] }} */
  const sent = JSON.parse(bundle.text);
  return JSON.stringify({
    bundle: sent,
    entries: Object.fromEntries(sent.functions.map(({ name }) => [name, bundle.pathOf(name)])),
    questions,
    searchesFolder: operands.length === 0,
    data: dataOf(options.key ?? []),
    level: options.level,
    rule: options.rule && ruleOf(options.rule),
    responses: options.responses && responsesOf(options.responses),
    allow: listOf(options.allow) ?? [],
    isStrict: options['no-strict'] !== true,
    budget: options.budget,
  });
}

/**
 * A mistyped `--save` must not replace a function, a DAG or a setting.
 *
 * @param {string} file
 */
function checkSavePath(file) {
  if (!isFile(file)) throw wrongUsage(`--save takes a file that ends in .json, not '${file}'.`);
  if (!existsSync(file)) return;
  const text = readText(file);
  const present = isJson(text) ? JSON.parse(text) : undefined;
  if (text.trim() !== '' && !(isObject(present) && 'stormglass' in present && 'level' in present))
    throw unreadable('--save replaces only a saved test, and this file is not one.', { file });
}

/**
 * @param {string} file
 * @param {Verdict} verdict
 * @param {CommandCall['options']} options
 * @param {boolean} isNew the search was not that of a saved test
 */
function save(file, { test }, options, isNew) {
  const followsFolder = (isNew && options.level === undefined) || undefined;
  const saved = { ...test, environment: options.env, followsFolder };
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${JSON.stringify(saved, undefined, 2)}\n`);
}

/**
 * @param {CommandCall} call
 * @param {readonly (Verdict | CommandFailure)[]} answers
 * @param {readonly (string | undefined)[]} files for each answer, its saved test if it has one
 */
async function tell({ operands, options }, answers, files) {
  const searches = answers.map((answer, at) => {
    const file = files[at];
    if (answer instanceof CommandFailure)
      return {
        file,
        subject: undefined,
        verdict: 'refused',
        problem: answer.problem,
        lines: [answer.message],
      };
    return { file, ...answer, test: undefined };
  });
  const [verdict, exitCode] =
    VERDICTS.find(([name]) => searches.some((search) => search.verdict === name)) ?? VERDICTS[1];
  // A reader that has had enough must not turn a race into a success.
  process.exitCode = exitCode;
  const texts = searches.map(({ file, subject, lines }) =>
    (operands.length > 0 && searches.length === 1
      ? lines
      : [file ?? subject, ...lines.map((line) => line && `  ${line}`)]
    ).join('\n'),
  );
  const shown = searches.map(({ lines: _lines, ...search }) => search);
  await print(options.json ? JSON.stringify({ verdict, searches: shown }) : texts.join('\n'));
  return exitCode;
}

/**
 * @param {CommandCall} call
 * @param {SearchRaces} searchRaces
 */
export async function races(call, searchRaces) {
  const { options } = call;
  const questions = await questionsOf(call);
  if (options.save !== undefined) checkSavePath(options.save);
  const bundle = new FolderBundle(new FolderReader('.'), options.env);
  bundle.checkDeclarations({ withPackages: false });
  const { code, output } = await searchRaces(requestOf(call, bundle, questions));
  if (process.stderr.isTTY) process.stderr.write('\r\u001B[K');
  if (INTERRUPTED.has(code)) return code;
  /** @param {Problem} problem */
  const failureOf = (problem) => {
    const isOfFolder = (problem.function ?? problem.errors) !== undefined;
    return new CommandFailure(EXIT_CODES.wrongInput, isOfFolder ? bundle.locate(problem) : problem);
  };
  if (code !== 0 || !isJson(output))
    throw failureOf({ type: 'unplayable', detail: `The search crashed with code ${code}.` });
  /** @type {{ problem: Problem } | { answers: (Verdict | { problem: Problem })[] }} */
  const answered = JSON.parse(output);
  if ('problem' in answered) throw failureOf(answered.problem);
  const answers = answered.answers.map((answer) =>
    'problem' in answer ? failureOf(answer.problem) : answer,
  );
  if (answers.length === 0)
    throw wrongUsage('No function of this folder uses `cloud`, so there is nothing to search.');
  const [only] = answers.length === 1 ? answers : [];
  if (only instanceof CommandFailure) throw only;
  const files = questions.map((question) => ('file' in question ? question.file : undefined));
  if (only !== undefined && options.save !== undefined)
    save(options.save, only, options, files[0] === undefined);
  return tell(call, answers, files);
}
