// Finds the code and the definitions of a folder that a deploy does not send, and says why.
import { posix } from 'node:path';
import { isPythonTest, LISTS, SETTINGS_FILE } from './folder-layout.mjs';

/** @typedef {import('./folder-reader.mjs').FolderReader} FolderReader */

const TEST = /\.(?:test|spec)\.\w+$|(?:^|\/)(?:tests?|specs?)\//u;
const SCRIPT = /\.[cm]?[jt]s$/iu;
const OTHER_CODE = /\.(?:[jt]sx|vue|svelte|coffee|wasm|py|rb|go|rs|java|kt|cs|php|sh)$/iu;
const DEFINITION = /\.(?:json[c5]?|ya?ml|toml)$/iu;
const MISNAMED_SETTINGS = /^\.?stormglass(?:\.config|rc)?\.(?:json[c5]?|ya?ml|toml|[cm]?[jt]s)$/iu;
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
  if (/\.[jt]sx$/iu.test(path)) return 'JSX is not compiled';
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
  return LISTS.find((list) => list === name || isSlipFor(list));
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
  if (list !== 'functions') return list !== 'lib' && list !== 'indexes';
  if (inner.length === 0) return !/^_.*\.py$/u.test(name);
  if (entries.has(name)) return false;
  return (
    !SCRIPT.test(file) || reader.kindOf(file) !== 'file' || EXPORTS_FUNCTION.test(reader.text(file))
  );
}

/**
 * Those of the server's names that a file would define if it were not passed over.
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
      return [
        { file, reason: reader.kindOf(file) === 'none' ? 'it is a link to nothing' : reason },
      ];
    });
  const ofIndexes = reader
    .list('indexes')
    .filter((file) => DEFINITION.test(file) && !used.has(file))
    .map((file) => ({
      file,
      reason: 'an index is a file indexes/NAME.json with "prefix" and "fields"',
    }));
  return [...atTop, ...below, ...ofIndexes];
}
