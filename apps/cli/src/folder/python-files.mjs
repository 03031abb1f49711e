// Finds the files and the packages that a Python function is sent with (docs/reference/python.md#files).
import { posix } from 'node:path';
import { CommandFailure, unreadable } from '../base/command-failure.mjs';
import { isPythonTest, isScript, LISTS, normalName, REQUIREMENTS_FILE } from './folder-layout.mjs';
import { gitIgnoresDataOf } from './git-ignores.mjs';
import { matcherOf } from './path-patterns.mjs';
import { nearestRequirements, remarksOnHiddenProject, Requirements } from './requirements.mjs';

/**
 * @typedef {import('./folder-reader.mjs').FolderReader} FolderReader
 * @typedef {import('./folder-reader.mjs').Blob} Blob
 * @typedef {object} PythonSettings those of stormglass.json
 * @property {Record<string, unknown>} packages they win over the folder's
 * @property {readonly string[]} include
 * @property {readonly string[]} exclude
 * @typedef {{ path: string, why: string }} Reason why a file, or all data below a folder, is not sent
 */

/** The server's limits: on a function's texts together, on a blob, and on the number of blobs. */
const TEXTS_LENGTH_MAX = 512 * 1024;
const BLOB_BYTES_MAX = 2 ** 30;
const BLOBS_MAX = 10_000;
/** Data that no code names stays text only up to this sum, since a bundle has the texts of all functions. */
const UNNAMED_LENGTH_MAX = 64 * 1024;

/** The server refuses such a path. */
const UNFIT_PATH = /[\\\p{Cc}]|.{500}/u;
const ADVICE = 'Name it in "include" of stormglass.json if the function needs it';

/** The order in which files get room among the texts. Nothing says that the function needs the others. */
const RANKS = { imported: 0, module: 1, named: 2, included: 3, other: 4 };

const IMPORT =
  /(?:^|[;:])[ \t]*(?:from[ \t]+\.?(\w+)[\w.]*[ \t]+import\b|import[ \t]+([\w., \t]+))/gmu;
const QUOTED_FILE = /(["'])([\w./ -]+\.\w+)\1/gu;
/** As Python finds the name of another encoding than UTF-8. */
const OTHER_ENCODING = /^(?:.*\n)?[ \t]*#.*?coding[:=][ \t]*(?!utf-?8)[\w.-]/iu;
/** Nobody misses these, so they are left out without a word. */
const LITTER =
  /(?:^|\/)(?:__pycache__|\.DS_Store|\.\w+_cache|\.gitignore|\.gitkeep|\.?#.*|.*~|\..*\.sw\w)$/u;

/** @param {string} source */
const modulesImportedBy = (source) =>
  Array.from(source.matchAll(IMPORT)).flatMap(
    ([, from, list = '']) => from ?? list.split(',').flatMap((one) => /\w+/u.exec(one) ?? []),
  );

/**
 * The text that gives these very bytes again; `undefined` for other data.
 *
 * @param {Buffer} bytes
 */
function exactTextOf(bytes) {
  const text = bytes.toString();
  return !text.includes('\0') && Buffer.from(text).equals(bytes) ? text : undefined;
}

export class PythonFiles {
  #reader;
  #entry;
  #packages;
  #isExcluded;
  #isIgnoredByGit;
  /** @type {Map<string, number>} The rank of each file that is sent, by its path in the folder. */
  #ranks = new Map();
  /** @type {Map<string, string>} By path, why a file or a folder may not be sent. */
  #leftOut = new Map();
  /** @type {Map<string, Reason>} By path, the data that is not sent only because it lies in the folder. */
  #withheld = new Map();
  /** @type {Set<string>} */
  #walked = new Set();
  /** @type {Map<string, string>} The texts, by their path from the source. */
  files = new Map();
  /** @type {Map<string, Blob>} The other files, likewise. */
  blobs = new Map();

  /**
   * @param {FolderReader} reader
   * @param {string} entry
   * @param {PythonSettings} settings
   * @param {import('./markers.mjs').PythonTarget} target
   */
  constructor(reader, entry, { packages, include, exclude }, target) {
    this.#reader = reader;
    this.#entry = entry;
    this.#packages = packages;
    this.folder = posix.dirname(entry);
    // Sending all of functions/ would change each function with every other.
    this.hasOwnFolder = !['.', ...LISTS].includes(this.folder);
    this.#isExcluded = matcherOf(this.folder, exclude);
    this.#isIgnoredByGit = gitIgnoresDataOf(reader, entry);
    this.requirements = new Requirements(reader, nearestRequirements(reader, entry), target);
    this.#follow(entry);
    if (this.hasOwnFolder) this.#addFolder(this.folder);
    // As in Python, a package beside the source hides the shared one.
    const isHidden = reader.kindOf(posix.join(this.folder, 'lib')) === 'folder';
    const hasLib = !isHidden && reader.filesBelow('lib').some((path) => path.endsWith('.py'));
    if (hasLib) this.#addFolder('lib', isScript);
    for (const folder of include.length === 0 ? [] : [this.folder, ...(hasLib ? ['lib'] : [])])
      this.#addIncluded(folder, matcherOf(this.folder, include));
    if (this.#ranks.size > BLOBS_MAX) this.#withholdUnnamed();
    this.#divide();
  }

  /** @returns {Map<string, unknown>} by package */
  get ranges() {
    const own = new Set(Object.keys(this.#packages).map(normalName));
    return new Map([
      ...this.requirements.ranges.filter(([name]) => !own.has(normalName(name))),
      ...Object.entries(this.#packages),
    ]);
  }

  /** Whether the packages are all and only those of a lock file. */
  get isLocked() {
    return this.requirements.isLocked && Object.keys(this.#packages).length === 0;
  }

  get hashes() {
    return this.requirements.hashes;
  }

  /** The data that is sent only because it lies in the folder, by its path from the source. */
  get unnamed() {
    return [...this.#ranks].flatMap(([path, rank]) =>
      rank === RANKS.other ? posix.relative(this.folder, path) : [],
    );
  }

  /** @param {string} file one of `files` or `blobs`, or empty for the source */
  pathOf(file) {
    return file === '' ? this.#entry : posix.join(this.folder, file);
  }

  /**
   * Whether the file is sent, or left out on purpose.
   *
   * @param {string} path
   */
  accountsFor(path) {
    return path === this.#entry || this.#ranks.has(path) || this.#isExcluded(path);
  }

  /**
   * Whether {@link remarks} says why the file is not sent.
   *
   * @param {string} path
   */
  tellsOf(path) {
    return this.#leftOut.has(path);
  }

  /** Sentences about the files that are not sent, and about the parts of the requirements without effect. */
  get remarks() {
    const sent = [...this.#ranks.keys()];
    /** @param {string} folder */
    const hasSent = (folder) => sent.some((one) => one.startsWith(`${folder}/`));
    const leftOut = [...this.#leftOut].filter(
      ([path]) => !this.accountsFor(path) && !hasSent(path) && !this.#withheld.has(path),
    );
    const withheld = [...this.#withheld].flatMap(([file, reason]) =>
      this.accountsFor(file) ? [] : reason,
    );
    return [
      ...this.requirements.remarks,
      ...remarksOnHiddenProject(this.#reader, this.#entry),
      ...leftOut.map(([path, why]) => `${path} is not deployed: ${why}.`),
      ...Array.from(new Set(withheld), ({ path, why }) =>
        hasSent(path)
          ? `Some data in ${path} is not deployed: ${why}.`
          : `${path} is not deployed: ${why}.`,
      ),
    ];
  }

  /**
   * @param {string} folder
   * @param {(path: string) => boolean} [isForOthers]
   * @param {Reason} [above] why the data of a folder above it is not sent
   */
  #addFolder(folder, isForOthers = () => false, above) {
    const reader = this.#reader;
    if (this.#walked.has(folder) || this.#isExcluded(folder)) return;
    this.#walked.add(folder);
    if (reader.kindOf(`${folder}/pyvenv.cfg`) === 'file') {
      this.#leftOut.set(folder, 'it is a virtual environment');
      return;
    }
    for (const path of reader.ignoredIn(folder))
      if (!LITTER.test(path) && !isForOthers(path))
        this.#leftOut.set(path, `it is hidden, or has the name of a tool's file. ${ADVICE}`);
    for (const path of reader.list(folder).map((one) => posix.normalize(one))) {
      const kind = reader.kindOf(path);
      if (kind === 'none') this.#leftOut.set(path, 'it is a broken link, or not a file');
      else if (reader.leadsBack(path)) this.#leftOut.set(path, 'it is a link to a folder above it');
      else if (kind === 'folder') this.#addFolder(path, isForOthers, above ?? this.#whyNot(path));
      else if (isPythonTest(path)) this.#leftOut.set(path, `it is a test. ${ADVICE}`);
      else if (!isForOthers(path) && !this.requirements.files.has(path))
        this.#addFound(path, above);
    }
  }

  /**
   * @param {string} path
   * @param {Reason | undefined} above
   */
  #addFound(path, above) {
    const isModule = path.endsWith('.py');
    const reason = isModule ? undefined : (above ?? this.#whyNot(path));
    if (reason === undefined) this.#add(path, isModule ? RANKS.module : RANKS.other);
    else this.#withheld.set(path, reason);
  }

  /**
   * Data that only happens to lie in the folder must not leave against its owner's will, or stop a deploy.
   *
   * @param {string} path
   * @returns {Reason | undefined}
   */
  #whyNot(path) {
    const reader = this.#reader;
    const isFolder = reader.kindOf(path) === 'folder';
    if (this.#isIgnoredByGit(path, isFolder)) return { path, why: `git ignores it. ${ADVICE}` };
    if (reader.leadsOut(path)) return { path, why: `it is a link out of the project. ${ADVICE}` };
    if (UNFIT_PATH.test(path))
      return { path, why: 'its path is too long, or has a backslash or a control character' };
    if (!reader.isReadable(path)) return { path, why: 'it cannot be read' };
    return reader.sizeOf(path) > BLOB_BYTES_MAX
      ? { path, why: 'a file may have at most 1 GB' }
      : undefined;
  }

  /** All of it, since a function would take a part for the whole. */
  #withholdUnnamed() {
    const advice = 'Name those that it does not need in "exclude" of stormglass.json';
    const reason = {
      path: this.folder,
      why: `a function may have at most ${BLOBS_MAX} files. ${advice}`,
    };
    for (const path of this.unnamed.map((file) => this.pathOf(file))) {
      this.#ranks.delete(path);
      this.#withheld.set(path, reason);
    }
  }

  /**
   * @param {string} folder
   * @param {ReturnType<typeof matcherOf>} isIncluded
   */
  #addIncluded(folder, isIncluded) {
    const reader = this.#reader;
    for (const written of [...reader.list(folder), ...reader.ignoredIn(folder)]) {
      const path = posix.normalize(written);
      if (/(?:^|\/)(?:\.git|__pycache__)$/u.test(path) || reader.leadsBack(path)) continue;
      if (reader.kindOf(path) === 'folder') this.#addIncluded(path, isIncluded);
      else if (isIncluded(path))
        this.#add(path, path.endsWith('.py') ? RANKS.module : RANKS.included);
    }
  }

  /**
   * @param {string} path
   * @param {number} rank
   */
  #add(path, rank) {
    if (path === this.#entry || this.#isExcluded(path) || this.#reader.kindOf(path) !== 'file')
      return;
    const before = this.#ranks.get(path);
    this.#ranks.set(path, Math.min(rank, before ?? rank));
    if (before === undefined && path.endsWith('.py')) this.#follow(path);
  }

  /**
   * A module's text; `undefined` if it names another encoding than UTF-8, and must stay as it is.
   *
   * @param {string} path
   */
  #codeOf(path) {
    const bytes = this.#reader.bytes(path);
    const isOther =
      OTHER_ENCODING.test(bytes.toString('latin1', 0, 1_000)) && exactTextOf(bytes) === undefined;
    return isOther ? undefined : this.#reader.text(path);
  }

  /**
   * Whether the file is text that has room among the texts. Such a file is sent if a source names it.
   * For all other data, a name in a source only leads to a remark.
   *
   * @param {string} path
   */
  #isSmallText(path) {
    const reader = this.#reader;
    if (!reader.isReadable(path) || reader.sizeOf(path) > 3 * TEXTS_LENGTH_MAX) return false;
    try {
      const text = reader.text(path);
      return text.length <= TEXTS_LENGTH_MAX && !text.includes('\0');
    } catch (error) {
      if (error instanceof CommandFailure) return false;
      throw error;
    }
  }

  /**
   * Adds the modules beside the source that a file imports, and the small texts beside itself that it names.
   *
   * @param {string} path
   */
  #follow(path) {
    const source = this.#codeOf(path) ?? this.#reader.bytes(path).toString('latin1');
    for (const name of modulesImportedBy(source)) {
      this.#add(posix.join(this.folder, `${name}.py`), RANKS.imported);
      const folder = posix.join(this.folder, name);
      if (this.#walked.has(folder)) continue;
      // The folder of a function may be named like the package that it is about.
      const isPackage = this.#reader.filesBelow(folder).some((one) => one.endsWith('.py'));
      if (isPackage && this.#reader.kindOf(`${folder}/main.py`) === 'none')
        this.#addFolder(folder, folder === 'lib' ? isScript : undefined);
    }
    for (const [, , name = ''] of source.matchAll(QUOTED_FILE)) {
      if (name.endsWith('.py') || name === REQUIREMENTS_FILE) continue;
      const named = posix.join(path, '..', name);
      const isBeside = !name.split('/').some((part) => /^\.[^/]/u.test(part));
      if (isBeside && this.#reader.kindOf(named) === 'file') {
        if (this.#isSmallText(named)) this.#add(named, RANKS.named);
        else
          this.#leftOut.set(named, `${path} names it, but it is not a small text file. ${ADVICE}`);
      }
      // At home, the code may run in the top folder.
      const other = [named, posix.normalize(name)].find(
        (one) => this.#reader.kindOf(one) === 'file',
      );
      if (other !== undefined && !this.#leftOut.has(other))
        this.#leftOut.set(
          other,
          `${path} names it, but it is hidden or outside the function's folder`,
        );
    }
  }

  /** Makes each file text, if it is one and has room, and otherwise a blob. */
  #divide() {
    const reader = this.#reader;
    const room = {
      all: TEXTS_LENGTH_MAX - reader.text(this.#entry).length,
      unnamed: UNNAMED_LENGTH_MAX,
    };
    /** @type {Map<string, string | undefined>} */
    const texts = new Map();
    const inOrder = [...this.#ranks].toSorted(
      ([a, x], [b, y]) => x - y || reader.sizeOf(a) - reader.sizeOf(b),
    );
    for (const [path, rank] of inOrder) {
      const most = rank > RANKS.named ? Math.min(room.all, room.unnamed) : room.all;
      // A character has at most three bytes.
      if (reader.sizeOf(path) > 3 * most) continue;
      const text = path.endsWith('.py') ? this.#codeOf(path) : exactTextOf(reader.bytes(path));
      if (text === undefined || text.length > most) continue;
      texts.set(path, text);
      room.all -= text.length;
      if (rank > RANKS.named) room.unnamed -= text.length;
    }
    this.#checkBlobs([...this.#ranks.keys()].filter((path) => !texts.has(path)));
    for (const path of this.#ranks.keys()) {
      const [file, text] = [posix.relative(this.folder, path), texts.get(path)];
      if (text === undefined) this.blobs.set(file, reader.blob(path));
      else this.files.set(file, text);
    }
  }

  /** @param {readonly string[]} paths */
  #checkBlobs(paths) {
    const advice =
      'Move away what the function does not need, or name it in "exclude" of stormglass.json.';
    const large = paths.find((path) => this.#reader.sizeOf(path) > BLOB_BYTES_MAX);
    if (large !== undefined) {
      const megabytes = Math.ceil(this.#reader.sizeOf(large) / 2 ** 20);
      throw unreadable(
        `A file may have at most 1 GB, and this file has ${megabytes} MB. ${advice}`,
        {
          file: large,
        },
      );
    }
    if (paths.length > BLOBS_MAX)
      throw unreadable(`A function may have at most ${BLOBS_MAX} files. ${advice}`, {
        file: this.folder,
      });
  }
}
