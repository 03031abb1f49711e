// Reads the dependencies of a pyproject.toml as lines of a requirements.txt. Groups and extras are left out.
import { tableAt, tablesAt, textsAt } from '../base/toml.mjs';
import { normalName } from './folder-layout.mjs';

/** The fields with which uv and Poetry take a package from elsewhere than an index. */
const LOCATIONS = ['git', 'url', 'path', 'file', 'workspace'];
/** `init --python` writes this package into the folder, and the server provides it. */
export const OWN_KIT = 'stormglass';

/** @param {Record<string, unknown>} table */
const isLocated = (table) => LOCATIONS.some((field) => field in table);

/**
 * A range of Poetry as pip's clauses: `^1.2` is `>=1.2,<2`, and `~1.2` is `>=1.2,<1.3`.
 *
 * @param {string} range
 */
const clausesOf = (range) =>
  range.split(/\s*,\s*|(?<=[\d*])\s+(?=[<>!])/u).flatMap((written) => {
    const [, sign, version = ''] = /^([\^~])\s*(\d.*)$/u.exec(written) ?? [];
    if (sign === undefined) return written === '*' ? [] : written.replace(/^=?(?=\d)/u, '==');
    const numbers = version.split('.', 3).map((part) => Number.parseInt(part, 10));
    const first = sign === '^' ? numbers.findIndex((number) => number > 0) : 1;
    const at = first === -1 || first >= numbers.length ? numbers.length - 1 : first;
    return [`>=${version}`, `<${[...numbers.slice(0, at), (numbers[at] ?? 0) + 1].join('.')}`];
  });

const OR = /\s*\|\|?\s*/u;

/** @param {string} range of Python's versions, which may have alternatives */
const markerOfPythons = (range) =>
  range
    .split(OR)
    .map((alternative) =>
      clausesOf(alternative.replace(/^\d+\.\d+$/u, '$&.*'))
        .map((clause) => clause.replace(/^([<>=!~]+)\s*(.*)$/u, 'python_full_version $1 "$2"'))
        .join(' and '),
    )
    .join(' or ');

/**
 * The tables of one dependency of Poetry, which may be written as a range, a table or a list of tables.
 *
 * @param {unknown} written
 */
export const poetryEntriesOf = (written) =>
  typeof written === 'string' ? [{ version: written }] : tablesAt(written);

/** @param {Record<string, unknown>} dependencies */
const linesOfPoetry = (dependencies) =>
  Object.entries(dependencies).flatMap(([name, written]) =>
    poetryEntriesOf(name === 'python' ? [] : written).flatMap((entry) => {
      if (Reflect.get(entry, 'optional') === true) return [];
      const extras = textsAt(entry, 'extras').join(',');
      const markers = [
        ...textsAt(entry, 'markers'),
        ...textsAt(entry, 'python').map(markerOfPythons),
        ...textsAt(entry, 'platform').map((text) => `sys_platform == "${text}"`),
      ].flatMap((one) => (one === '' ? [] : `(${one})`));
      const ranges = textsAt(entry, 'version')
        .flatMap((text) => text.split(OR))
        .map((one) => clausesOf(one).join(','));
      // pip knows no alternatives, and Poetry's authors write the newest last.
      const range = isLocated(entry) ? ' @ .' : (ranges.at(-1) ?? '');
      const requirement = `${name}${extras && `[${extras}]`}${range}`;
      const line = markers.length === 0 ? requirement : `${requirement};${markers.join(' and ')}`;
      return { line, otherRanges: ranges.slice(0, -1) };
    }),
  );

/**
 * The name of a field whose range lacks its quotes. TOML reads `3.10` as the number 3.1.
 *
 * @param {Record<string, unknown>} project
 */
export const unquotedRangeOf = (project) =>
  Object.entries({
    'requires-python': tableAt(project, 'project')['requires-python'],
    ...tableAt(project, 'tool', 'poetry', 'dependencies'),
  }).find(([, written]) =>
    [written, ...tablesAt(written).flatMap(Object.values)].some((one) => typeof one === 'number'),
  )?.[0];

/** @param {string} line a requirement */
const nameIn = (line) => /^[\w.-]*/u.exec(line.trim())?.[0] ?? '';

/**
 * A package that does not come from an index is written with `@`.
 *
 * @param {Record<string, unknown>} project
 */
export function dependenciesOf(project) {
  const ofPoetry = tableAt(project, 'tool', 'poetry', 'dependencies');
  const sources = Object.entries({ ...ofPoetry, ...tableAt(project, 'tool', 'uv', 'sources') });
  const located = sources.flatMap(([name, source]) =>
    tablesAt(source).some(isLocated) ? normalName(name) : [],
  );
  const own = textsAt(project, 'project', 'dependencies');
  const lines =
    own.length > 0 ? own.map((line) => ({ line, otherRanges: [] })) : linesOfPoetry(ofPoetry);
  return lines.flatMap(({ line, otherRanges }) => {
    const name = nameIn(line);
    if (normalName(name) === OWN_KIT) return [];
    return {
      name,
      otherRanges,
      line: located.includes(normalName(name)) ? line.replace(/^[^;]*/u, `${name} @ .`) : line,
    };
  });
}

/**
 * Whether a build backend computes the dependencies. Poetry's are in its own table.
 *
 * @param {Record<string, unknown>} project
 */
export const hasDynamicDependencies = (project) =>
  textsAt(project, 'project', 'dynamic').includes('dependencies') &&
  Object.keys(tableAt(project, 'tool', 'poetry', 'dependencies')).length === 0;

/**
 * The packages whose ranges uv replaces, wherever they are asked for.
 *
 * @param {Record<string, unknown>} project
 */
export const overridesOf = (project) =>
  textsAt(project, 'tool', 'uv', 'override-dependencies').map((line) => ({
    name: normalName(nameIn(line)),
    line,
  }));

/**
 * The versions of Python that a project or its lock is for: each as it is written, and as a marker.
 *
 * @param {Record<string, unknown>} table a pyproject.toml, or a lock file
 * @returns {{ written: string, marker: string }[]}
 */
export function pythonsOf(table) {
  const ranges = [
    ...textsAt(table, 'project', 'requires-python'),
    ...textsAt(table, 'tool', 'poetry', 'dependencies', 'python'),
    ...textsAt(table, 'requires-python'),
    ...textsAt(table, 'metadata', 'python-versions'),
  ].map((range) => ({ written: `Python ${range}`, marker: markerOfPythons(range) }));
  const systems = [...textsAt(table, 'environments'), ...textsAt(table, 'supported-markers')];
  const marker = systems.map((system) => `(${system})`).join(' or ');
  return [...ranges, { written: marker, marker }].filter((one) => one.marker !== '');
}
