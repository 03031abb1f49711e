// Finds the code and the definitions of a folder that a deploy does not send, and says why.
import { posix } from 'node:path';
import { isIndexFile, isPythonTest, LISTS, SETTINGS_FILE } from './folder-layout.mjs';

/** @typedef {import('./folder-reader.mjs').FolderReader} FolderReader */

const TEST = /\.(?:test|spec)\.\w+$|(?:^|\/)(?:tests?|specs?)\//u;
const SCRIPT = /\.[cm]?[jt]s$/iu;
const OTHER_CODE = /\.(?:[jt]sx|vue|svelte|coffee|wasm|py|rb|go|rs|java|kt|cs|php|sh)$/iu;
const DEFINITION = /\.(?:json[c5]?|ya?ml|toml)$/iu;
const MISNAMED_SETTINGS = /^\.?stormglass(?:\.config|rc)?\.(?:json[c5]?|ya?ml|toml|[cm]?[jt]s)$/iu;
/** The files in which other platforms have a function's variables. A template of one has no values. */
const VARIABLES = /^\.(?:env|dev\.vars)(?:\.(?!example$|sample$|template$|dist$)[\w.-]+)?$/u;
const EXPORTS_FUNCTION =
  /\bexport\s+default\b|\bmodule\.exports\b|\bexports?\b.*\b(?:handler|main)\b/u;

/**
 * Why a file that nothing uses matters; `undefined` for a test, a note or data.
 *
 * @param {string} path
 */
function reasonOf(path) {
  const [list = ''] = path.split('/');
  const isCode = SCRIPT.test(path) || OTHER_CODE.test(path);
  if (isPythonTest(path) || path.endsWith('/__init__.py')) return undefined;
  if (TEST.test(path) || !(isCode || DEFINITION.test(path))) return undefined;
  if (list === 'dags' || list === 'triggers')
    return `a ${list === 'dags' ? 'DAG' : 'trigger'} is a file ${list}/NAME.json`;
  if (!isCode) return undefined;
  if (/\.[jt]sx$/iu.test(path))
    return `no function imports it, and a file with JSX is a function only as a "main" of ${SETTINGS_FILE}`;
  if (path.endsWith('.py'))
    return list === 'lib'
      ? 'no Python function uses it'
      : 'no function imports it, and a function is functions/NAME.py or functions/NAME/main.py';
  if (!SCRIPT.test(path)) return 'only JavaScript, TypeScript and Python run';
  return list === 'lib'
    ? 'no function imports it'
    : `no function imports it, and a function is functions/NAME.ts, functions/NAME/index.ts or a "main" of ${SETTINGS_FILE}`;
}

/**
 * The list that a name at the top of the folder was probably meant to be, as `Trigger` or `tiggers`.
 *
 * @param {FolderReader} reader
 * @param {string} file
 */
function listMeantBy(reader, file) {
  const name = file.toLowerCase().replace(/s?$/u, 's');
  /** @param {string} list */
  const isSlipFor = (list) => {
    const odd = (name + list).split('').filter((one) => !name.includes(one) || !list.includes(one));
    const isNear =
      name[0] === list[0] && Math.abs(name.length - list.length) <= 1 && odd.length <= 1;
    return isNear && reader.kindOf(file) === 'folder' && reader.kindOf(list) === 'none';
  };
  // A site or a search engine may have a folder of such a name too.
  const hasIndexes =
    /^(?:ind|idx)[a-z]{0,5}$/u.test(file.toLowerCase()) &&
    file !== 'indexes' &&
    reader
      .filesBelow(file)
      .some((path) => reader.kindOf(path) === 'file' && isIndexFile(reader, path));
  return hasIndexes ? 'indexes' : LISTS.find((list) => list === name || isSlipFor(list));
}

/**
 * Whether a file that was passed over may be a definition, and not just code that nothing imports.
 *
 * @param {FolderReader} reader
 * @param {string} file
 * @param {ReadonlyMap<string, string>} entries the deployed functions
 */
export function mayDefine(reader, file, entries) {
  const [list, name = '', ...inner] = file.split('/');
  if (VARIABLES.test(file)) return false;
  if (list !== 'functions') return list !== 'lib' && list !== 'indexes';
  if (inner.length === 0) return !/^_.*\.py$/u.test(name);
  if (entries.has(name)) return false;
  return (
    !SCRIPT.test(file) || reader.kindOf(file) !== 'file' || EXPORTS_FUNCTION.test(reader.text(file))
  );
}

/**
 * Whether a file or folder that was passed over has settings, a DAG, a trigger or an index. Code may be a
 * helper.
 *
 * @param {FolderReader} reader
 * @param {string} file
 */
export function isDeclaration(reader, file) {
  const [top = '', ...below] = file.split('/');
  if (MISNAMED_SETTINGS.test(file)) return DEFINITION.test(file);
  if (top === 'indexes')
    return /\bprefix\b|\bfields?\b/iu.test(reader.bytes(file).toString('utf8', 0, 1_000));
  if (below.length > 0) return (top === 'dags' || top === 'triggers') && DEFINITION.test(file);
  const list = reader.kindOf(file) === 'folder' ? listMeantBy(reader, file) : undefined;
  const isOwn = list === 'functions' ? SCRIPT : DEFINITION;
  return list !== undefined && reader.filesBelow(file).some((path) => isOwn.test(path));
}

/**
 * The server's names that a file would define if it were not passed over.
 *
 * @param {FolderReader} reader
 * @param {string} file
 * @param {readonly string[]} names such as `functions/charge`
 */
export function namesMeantBy(reader, file, names) {
  const [top = '', ...below] = file.split('/');
  // Settings may give any function its "main", and a folder may have any name of its list.
  const list = below.length > 0 ? top : (listMeantBy(reader, top) ?? 'functions');
  const stems = below.map((part) => part.replace(/\..*/u, '').toLowerCase());
  return names.filter((path) => {
    const [own, name = ''] = path.split('/');
    return own === list && (below.length === 0 || stems.includes(name.toLowerCase()));
  });
}

/**
 * @param {FolderReader} reader
 * @param {ReadonlySet<string>} used the paths that the deploy sends
 * @returns {{ file: string, reason: string }[]}
 */
export function findPassedOver(reader, used) {
  const atTop = reader.list('.').flatMap((path) => {
    const file = posix.normalize(path);
    if (used.has(file) || file === SETTINGS_FILE || LISTS.includes(file)) return [];
    if (MISNAMED_SETTINGS.test(file))
      return [{ file, reason: `the settings are in ${SETTINGS_FILE}, which may have comments` }];
    const isUsed = [...used].some((one) => one.startsWith(`${file}/`));
    const list = isUsed ? undefined : listMeantBy(reader, file);
    return list === undefined ? [] : [{ file, reason: `the folder is called ${list}` }];
  });
  const below = [...LISTS, 'lib']
    .flatMap((folder) => reader.filesBelow(folder))
    .flatMap((file) => {
      const reason = used.has(file) ? undefined : reasonOf(file);
      if (reason === undefined) return [];
      return [{ file, reason: reader.kindOf(file) === 'none' ? 'it is a broken link' : reason }];
    });
  const ofIndexes = reader
    .list('indexes')
    .filter((file) => DEFINITION.test(file) && !used.has(file))
    .map((file) => ({
      file,
      reason: 'an index is a file indexes/NAME.json with "prefix" and "fields"',
    }));
  const ofVariables = reader
    .ignoredIn('.')
    .filter((file) => VARIABLES.test(file) && reader.kindOf(file) === 'file' && !used.has(file))
    .map((file) => ({
      file,
      reason: `a function's variables are "env" of ${SETTINGS_FILE}, and its secrets come from \`stormglass secret set\``,
    }));
  return [...atTop, ...below, ...ofIndexes, ...ofVariables];
}
