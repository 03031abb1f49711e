// Reads uv.lock, poetry.lock and pylock.toml, and finds the packages that a project needs on the server.
import { posix } from 'node:path';
import { unreadable } from '../base/command-failure.mjs';
import { tableAt, tablesAt, textsAt } from '../base/toml.mjs';
import { normalName } from './folder-layout.mjs';
import { isMarkerTrue } from './markers.mjs';
import { OWN_KIT, poetryEntriesOf, pythonsOf } from './python-project.mjs';
import { allows } from './versions.mjs';

/**
 * @typedef {Record<string, unknown>} Table
 * @typedef {object} Dependency
 * @property {string} name
 * @property {readonly string[]} extras
 * @property {readonly string[]} [ranges] of the project's own dependencies; the lock must still meet one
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

/** By file: the field that has the version of its format, and the major versions that are read. */
const FORMATS = new Map([
  ['uv.lock', { path: ['version'], known: /^1$/u }],
  ['poetry.lock', { path: ['metadata', 'lock-version'], known: /^[12]\./u }],
  [STANDARD_LOCK, { path: ['lock-version'], known: /^1\./u }],
]);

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
  hashes: tablesAt(table, 'wheels').flatMap((wheel) => textsAt(wheel, 'hash')),
  dependencies: Object.entries({
    '': table['dependencies'],
    ...tableAt(table, 'optional-dependencies'),
  }).flatMap(([extra, list]) =>
    tablesAt(list).map((dependency) => ({
      name: pinOf(dependency).name,
      extras: textsAt(dependency, 'extra'),
      marker: textsAt(dependency, 'marker')[0],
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
    hashes: tablesAt(table, 'files').flatMap((file) =>
      textsAt(file, 'file').join('').endsWith('.whl') ? textsAt(file, 'hash') : [],
    ),
    dependencies: Object.entries(tableAt(table, 'dependencies')).flatMap(([written, entries]) =>
      poetryEntriesOf(entries).flatMap((entry) => {
        const name = normalName(written);
        const dependency = {
          name,
          extras: textsAt(entry, 'extras'),
          marker: textsAt(entry, 'markers')[0],
        };
        if (Reflect.get(entry, 'optional') !== true) return dependency;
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
  hashes: tablesAt(table, 'wheels').flatMap((wheel) =>
    textsAt(wheel, 'hashes', 'sha256').map((hex) => `sha256:${hex}`),
  ),
  dependencies: [],
});

export class PythonLock {
  #target;
  #packages;
  /** The requirements that each package of a uv.lock had in its pyproject.toml when it was locked. */
  #asked;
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
    const { path = [], known = /^/u } = FORMATS.get(kind) ?? {};
    const format = tableAt(lock, ...path.slice(0, -1))[path.at(-1) ?? ''];
    /** The version of the lock's format, if that is not one of those that are read. */
    this.unknownFormat =
      (typeof format === 'string' || typeof format === 'number') && !known.test(String(format))
        ? String(format)
        : undefined;
    this.#asked = tablesAt(lock, 'package').map((table) => ({
      ...pinOf(table),
      requires: tablesAt(table, 'metadata', 'requires-dist'),
    }));
    this.#packages =
      kind === STANDARD_LOCK
        ? tablesAt(lock, 'packages').map(ofStandard)
        : tablesAt(lock, 'package').map(kind === 'uv.lock' ? ofUv : ofPoetry);
    /** @type {string[]} Sentences about the standard's steps that the server does not take. */
    this.unfollowed = [];
    if (kind !== STANDARD_LOCK) return;
    const counted = tablesAt(lock, 'packages').filter((table) => this.#counts(ofStandard(table)));
    this.#listed = this.#packages.filter((locked) => !locked.isLocated && this.#counts(locked));
    this.unfollowed = counted.flatMap((one) => this.#unfollowedOf(one, counted) ?? []);
  }

  /** @param {string} name */
  has(name) {
    return this.#packages.some((locked) => locked.name === normalName(name));
  }

  /**
   * An extra that the project asks for now, and did not when it was locked.
   *
   * @param {string} project its name
   * @param {readonly Dependency[]} direct
   */
  extraAddedTo(project, direct) {
    const { requires = [] } = this.#asked.find(({ name }) => name === normalName(project)) ?? {};
    return direct.flatMap(({ name, extras }) => {
      const then = requires.filter((requirement) => pinOf(requirement).name === name);
      const had = new Set(then.flatMap((one) => textsAt(one, 'extras')).map(normalName));
      return extras.flatMap((extra) =>
        then.length === 0 || had.has(normalName(extra)) ? [] : `${name}[${extra}]`,
      );
    })[0];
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
  #versionOf({ name, ranges = ['*'] }) {
    const all = this.#packages.filter((locked) => locked.name === name);
    const found = all.length === 1 ? all[0] : all.findLast((one) => this.#counts(one));
    const place = { file: this.file };
    if (found === undefined && all.length > 0)
      throw unreadable(
        `This has no version of ${name} for the server's Python ${this.#target.version}.`,
        place,
      );
    if (found === undefined || !ranges.some((range) => allows(range, found.version))) {
      const wanted = ranges.includes('*') ? name : name + ranges.join(' || ');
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

  /**
   * @param {Table} table a package of the standard lock
   * @param {readonly Table[]} counted all whose markers hold
   */
  #unfollowedOf(table, counted) {
    const { name, isLocated, hashes } = ofStandard(table);
    const isProject =
      posix.normalize(`${textsAt(table, 'directory', 'path')[0] ?? '..'}/`) === './';
    if (isProject || name === OWN_KIT) return undefined;
    if (isLocated)
      return `${name} is left out, since it comes from a URL or a path, and the server installs only from an index.`;
    if (counted.find((one) => pinOf(one).name === name) !== table)
      return `${name} is listed more than once for the server, and the last entry counts.`;
    const unfit = pythonsOf(table).find(({ marker }) => !this.#holds(marker));
    if (unfit !== undefined)
      return `${name} is for ${unfit.written}, and the server has Python ${this.#target.version}.`;
    return hashes.length > 0
      ? undefined
      : `${name} has no wheel with a sha256, so the server takes any wheel of that version from its index.`;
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
