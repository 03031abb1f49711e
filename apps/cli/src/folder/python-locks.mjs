// Reads uv.lock, poetry.lock and pylock.toml, and finds the packages that a project needs on the server.
import { posix } from 'node:path';
import { unreadable } from '../base/command-failure.mjs';
import { tableAt, tablesAt, textsAt } from '../base/toml.mjs';
import { normalName } from './folder-layout.mjs';
import { allows, isMarkerTrue } from './markers.mjs';
import { poetryEntriesOf } from './python-project.mjs';

/**
 * @typedef {Record<string, unknown>} Table
 * @typedef {object} Dependency
 * @property {string} name
 * @property {readonly string[]} extras
 * @property {string} [range] of the project's own dependencies, which the lock must still meet
 * @property {string | undefined} [marker]
 * @property {string | undefined} [ofExtra] the extra of its package that needs it
 * @typedef {object} LockedPackage
 * @property {string} name
 * @property {string} version
 * @property {string[]} markers of several versions, that one counts of which a marker holds
 * @property {boolean} isLocated it does not come from an index
 * @property {string[]} hashes those of its wheels
 * @property {Dependency[]} dependencies
 */

export const STANDARD_LOCK = 'pylock.toml';
export const PYTHON_LOCKS = ['uv.lock', 'poetry.lock', STANDARD_LOCK];

const PLAIN = /^(?:[<>=!~]*\d+(?:\.\d+)*(?:\.\*)?,?)+$/u;

/** @param {Table} table */
const pinOf = (table) => ({
  name: normalName(textsAt(table, 'name').join('')),
  version: textsAt(table, 'version').join(''),
});

/** @type {(table: Table) => LockedPackage} */
const ofUv = (table) => ({
  ...pinOf(table),
  markers: textsAt(table, 'resolution-markers'),
  isLocated: !('registry' in tableAt(table, 'source')),
  hashes: tablesAt(table, 'wheels').flatMap((one) => textsAt(one, 'hash')),
  dependencies: Object.entries({
    '': table['dependencies'],
    ...tableAt(table, 'optional-dependencies'),
  }).flatMap(([extra, list]) =>
    tablesAt(list).map((one) => ({
      name: pinOf(one).name,
      extras: textsAt(one, 'extra'),
      marker: textsAt(one, 'marker')[0],
      ofExtra: extra || undefined,
    })),
  ),
});

/** @type {(table: Table) => LockedPackage} */
function ofPoetry(table) {
  /** @param {string} name */
  const extrasWith = (name) =>
    Object.entries(tableAt(table, 'extras')).flatMap(([extra, lines]) =>
      textsAt(lines).some((line) => normalName(line.replace(/[^\w.-].*/u, '')) === name)
        ? extra
        : [],
    );
  return {
    ...pinOf(table),
    markers: [...textsAt(table, 'markers'), ...textsAt(table, 'markers', 'main')],
    isLocated: textsAt(table, 'source', 'type').some((type) => type !== 'legacy'),
    hashes: tablesAt(table, 'files').flatMap((one) =>
      textsAt(one, 'file').join('').endsWith('.whl') ? textsAt(one, 'hash') : [],
    ),
    dependencies: Object.entries(tableAt(table, 'dependencies')).flatMap(([written, entries]) =>
      poetryEntriesOf(entries).flatMap((one) => {
        const name = normalName(written);
        const dependency = {
          name,
          extras: textsAt(one, 'extras'),
          marker: textsAt(one, 'markers')[0],
        };
        if (Reflect.get(one, 'optional') !== true) return dependency;
        return extrasWith(name).map((ofExtra) => ({ ...dependency, ofExtra }));
      }),
    ),
  };
}

/** @type {(table: Table) => LockedPackage} */
const ofStandard = (table) => ({
  ...pinOf(table),
  markers: textsAt(table, 'marker'),
  isLocated: ['vcs', 'directory', 'archive'].some((field) => field in table),
  hashes: tablesAt(table, 'wheels').flatMap((one) =>
    textsAt(one, 'hashes', 'sha256').map((hex) => `sha256:${hex}`),
  ),
  dependencies: [],
});

export class PythonLock {
  #target;
  #packages;
  /** @type {LockedPackage[]} The standard lock lists what to install, and need not say what needs what. */
  #listed = [];

  /**
   * @param {string} file
   * @param {Table} lock
   * @param {import('./markers.mjs').PythonTarget} target
   */
  constructor(file, lock, target) {
    this.file = file;
    // A lock is for all systems, and asks for the release only of macOS.
    const groups = textsAt(lock, 'default-groups').join(' ');
    this.#target = {
      ...target,
      more: { platform_release: '', extras: '', dependency_groups: groups },
    };
    const kind = posix.basename(file);
    this.#packages =
      kind === STANDARD_LOCK
        ? tablesAt(lock, 'packages').map(ofStandard)
        : tablesAt(lock, 'package').map(kind === 'uv.lock' ? ofUv : ofPoetry);
    if (kind === STANDARD_LOCK)
      this.#listed = this.#packages.filter((one) => !one.isLocated && this.#counts(one));
  }

  /** @param {string} name */
  has(name) {
    return this.#packages.some((one) => one.name === normalName(name));
  }

  /**
   * All that these dependencies need, with the extras that are asked of each.
   *
   * @param {readonly Dependency[]} direct
   */
  packagesFor(direct) {
    /** @type {Map<LockedPackage, Set<string>>} The empty extra stands for the package itself. */
    const needed = new Map();
    const pending = [...direct, ...this.#listed.map(({ name }) => ({ name, extras: [] }))];
    for (const dependency of pending) {
      const locked = this.#versionOf(dependency);
      const extras = needed.get(locked) ?? new Set();
      needed.set(locked, extras);
      for (const extra of ['', ...dependency.extras.map(normalName)]) {
        if (extras.has(extra)) continue;
        extras.add(extra);
        const own = locked.dependencies.filter(({ ofExtra = '' }) => normalName(ofExtra) === extra);
        pending.push(...own.filter(({ marker, ofExtra }) => this.#holds(marker, ofExtra)));
      }
    }
    return Array.from(needed, ([locked, extras]) => ({
      ...locked,
      extras: [...extras].filter(Boolean),
    }));
  }

  /** @param {Dependency} dependency */
  #versionOf({ name, range = '*' }) {
    const all = this.#packages.filter((one) => one.name === name);
    const found = all.length === 1 ? all[0] : all.findLast((one) => this.#counts(one));
    const place = { file: this.file };
    if (found === undefined && all.length > 0)
      throw unreadable(
        `This has no version of ${name} for the server's Python ${this.#target.version}.`,
        place,
      );
    // Other versions are left to pip, which knows their order.
    const isComparable = PLAIN.test(range) && PLAIN.test(found?.version ?? '');
    if (found === undefined || (isComparable && !allows(range, found.version))) {
      const wanted = range === '*' ? name : name + range;
      throw unreadable(
        `This lacks ${wanted}, so it is out of date. Lock the packages again.`,
        place,
      );
    }
    if (!found.isLocated) return found;
    throw unreadable(
      `${name} comes from a URL or a path, and the server installs only from an index.`,
      place,
    );
  }

  /** @param {LockedPackage} locked */
  #counts({ markers }) {
    return markers.length === 0 || markers.some((marker) => this.#holds(marker));
  }

  /**
   * @param {string | undefined} marker
   * @param {string} [extra]
   */
  #holds(marker, extra = '') {
    try {
      const target = { ...this.#target, more: { ...this.#target.more, extra } };
      return marker === undefined || isMarkerTrue(marker, target);
    } catch (error) {
      throw error instanceof SyntaxError ? unreadable(error.message, { file: this.file }) : error;
    }
  }
}
