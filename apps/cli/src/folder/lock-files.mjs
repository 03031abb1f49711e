// What the lock files of pnpm, Yarn and Bun say about each package.
import { posix } from 'node:path';
import { FAILSAFE_SCHEMA, loadAll, YAMLException } from 'js-yaml';
import { unreadable } from '../base/command-failure.mjs';
import { tableAt, textsAt } from '../base/toml.mjs';
import { isObject } from '../base/user-text.mjs';

/**
 * @typedef {object} LockedVersion
 * @property {string} name
 * @property {string | undefined} version absent where the file has only an address
 * @property {string | undefined} [integrity] of the archive, as npm checks it
 * @property {boolean} [isPatched]
 * @property {boolean} [isFromElsewhere] from git, a URL or a file
 */

const INTEGRITY = /\bintegrity:? "?((?:sha\d+-[\w+/=]+ ?)*sha\d+-[\w+/=]+)/u;
const VERSION = /^\d+\.\d+\.\d[\w.+-]*$/u;

/**
 * The documents of a YAML file, in which every scalar is text.
 *
 * @param {string} text
 * @param {string} file for messages
 */
function parseYaml(text, file) {
  try {
    return loadAll(text, { schema: FAILSAFE_SCHEMA });
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    const place = error.mark && { line: error.mark.line + 1, column: error.mark.column + 1 };
    throw unreadable(`This is not YAML: ${error.reason}. Install again.`, { file, ...place });
  }
}

/**
 * A name, and what follows its `@`.
 *
 * @param {string} text
 * @returns {[name: string, rest: string]}
 */
export function splitAtVersion(text) {
  const at = text.indexOf('@', 1);
  return at === -1 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/**
 * A key is `/name/1.0.0_peers` in format 5, `/name@1.0.0(peers)` in 6, and has no slash before it in 9.
 *
 * @param {unknown} lock
 * @returns {LockedVersion[]}
 */
const ofPnpm = (lock) =>
  ['packages', 'snapshots']
    .flatMap((list) => Object.entries(tableAt(lock, list)))
    .map(([key, entry]) => {
      const [, name = '', version = ''] = /^\/?((?:@[^/]+\/)?[^@/]+)[@/]([^(_]*)/u.exec(key) ?? [];
      const [integrity] = textsAt(entry, 'resolution', 'integrity');
      return {
        name: textsAt(entry, 'name')[0] ?? name,
        version: VERSION.test(version) ? version : textsAt(entry, 'version')[0],
        integrity,
        isPatched: isPatchedByPnpm(key) || textsAt(entry, 'patched').includes('true'),
        isFromElsewhere: integrity === undefined && !VERSION.test(version),
      };
    });

/**
 * The patch of a peer is named in the key too, inside the peer's parentheses.
 *
 * @param {string} key
 */
const isPatchedByPnpm = (key) => /^[^(]*\(patch_hash=/u.test(key);

/**
 * Yarn 1 has a format of its own, which is not YAML.
 *
 * @param {string} block a line with the ranges of one package, and its indented fields
 * @returns {LockedVersion}
 */
function ofClassicYarn(block) {
  const [alias, range] = splitAtVersion(/^"?(.*?)"?(?:, |:\s*$)/mu.exec(block)?.[1] ?? '');
  const resolved = /^ {2}resolved "?([^"\s]+)/mu.exec(block)?.[1] ?? '';
  // Before Yarn 1.10 an archive's only hash was this one.
  const sha1 = /\.tgz#([\da-f]{40})$/u.exec(resolved)?.[1];
  const integrity =
    /^ {2}integrity .*/mu.exec(block)?.[0].match(INTEGRITY)?.[1] ??
    (sha1 && `sha1-${Buffer.from(sha1, 'hex').toString('base64')}`);
  const isAlias = /^npm:[^\d^~<>=*]/u.test(range);
  return {
    name: isAlias ? splitAtVersion(range.slice('npm:'.length))[0] : alias,
    version: /^ {2}version "?([^"\s]+)/mu.exec(block)?.[1],
    integrity,
    isFromElsewhere: integrity === undefined && !isAlias && /[:/]/u.test(range),
  };
}

/**
 * Its `checksum` is that of an archive which Yarn packs itself, and no registry has.
 *
 * @param {unknown} entry
 * @returns {LockedVersion}
 */
function ofModernYarn(entry) {
  const [name, source] = splitAtVersion(textsAt(entry, 'resolution')[0] ?? '');
  return {
    name,
    version: textsAt(entry, 'version')[0],
    // Yarn's own patches only teach a few packages its way of resolving.
    isPatched: source.startsWith('patch:') && !/#(?:~|optional!)?builtin<[^>]*>::/u.test(source),
    isFromElsewhere: !/^(?:npm|patch):/u.test(source),
  };
}

/**
 * @param {Record<string, unknown>} lock
 * @returns {LockedVersion[]}
 */
const ofBun = ({ packages }) =>
  Object.values(isObject(packages) ? packages : {}).map((entry) => {
    const [id, , , integrity] = Array.isArray(entry) ? entry : [];
    const [name, version] = splitAtVersion(String(id));
    if (!VERSION.test(version)) return { name, version: undefined, isFromElsewhere: true };
    return { name, version, integrity: /^sha\d+-/u.test(integrity) ? integrity : undefined };
  });

/**
 * Empty for Bun's binary format, which only Bun can read.
 *
 * @param {import('./folder-reader.mjs').FolderReader} reader
 * @param {string} file
 * @returns {LockedVersion[]}
 */
export function readLockFile(reader, file) {
  const name = posix.basename(file);
  if (name === 'bun.lockb') return [];
  if (name === 'bun.lock') return ofBun(reader.object(file));
  const text = reader.text(file);
  if (name === 'pnpm-lock.yaml') return parseYaml(text, file).flatMap(ofPnpm);
  if (!isOfModernYarn(text)) return text.split(/^(?=[^\s#])/mu).map(ofClassicYarn);
  return Object.values(tableAt(parseYaml(text, file)[0])).map(ofModernYarn);
}

/** @param {string} text of a yarn.lock */
const isOfModernYarn = (text) => /^__metadata:/mu.test(text);

/**
 * Why a package has no integrity, and what gives it one.
 *
 * @param {import('./folder-reader.mjs').FolderReader} reader
 * @param {string | undefined} file
 */
export function whyNoIntegrity(reader, file) {
  if (file === undefined)
    return 'The folder has no lock file. Create one with your package manager.';
  if (file.endsWith('bun.lockb'))
    return `Only Bun can read ${file}. Run \`bun install --save-text-lockfile\`.`;
  return file.endsWith('yarn.lock') && isOfModernYarn(reader.text(file))
    ? `The checksums of ${file} are Yarn's own, which the server cannot check. Give it the same registry as Yarn.`
    : `${file} has no integrity hash for that version. Install again, from a registry that ` +
        'provides hashes.';
}
