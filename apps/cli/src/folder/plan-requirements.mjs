// Where an export writes the packages of Python functions.
import { REQUIREMENTS_FILE } from './folder-layout.mjs';
import { USUAL_TARGET } from './markers.mjs';
import { nearestRequirements, Requirements } from './requirements.mjs';
import { allows } from './versions.mjs';

/**
 * @typedef {import('./plan-folder.mjs').BundledFunction} BundledFunction
 * @typedef {{ packages: [string, string][], hashes: [string, string[]][], isLocked: boolean }} OwnPackages
 */

/**
 * @param {BundledFunction} definition
 * @param {string} name of one of its packages
 */
function lineOf({ packages = {}, hashes = {} }, name) {
  const pin = `${name}==${packages[name]}`;
  return [pin, ...(hashes[pin] ?? [])].join(' \\\n    --hash=');
}

/**
 * A list of packages that the folder has stays, with its comments. A new requirements.txt has the versions
 * that all its functions share. The other versions and hashes are a function's own, for stormglass.json.
 *
 * @param {import('./folder-reader.mjs').FolderReader} reader
 * @param {readonly BundledFunction[]} functions
 * @param {ReadonlyMap<string, string>} entries
 * @returns {{ files: [string, string][], own: Map<string, OwnPackages> }}
 */
export function planRequirements(reader, functions, entries) {
  /** @param {BundledFunction} definition */
  const fileOf = ({ name }) => nearestRequirements(reader, entries.get(name) ?? '');
  const [first, ...others] = functions.filter((fn) => fileOf(fn) === undefined);
  const shared = new Map(
    Object.keys(first?.packages ?? {}).flatMap((name) => {
      const line = first === undefined ? '' : lineOf(first, name);
      return others.every((other) => lineOf(other, name) === line) ? [[name, line]] : [];
    }),
  );
  const own = functions.map((definition) => {
    const file = fileOf(definition);
    const written = new Requirements(reader, file, USUAL_TARGET);
    const known = new Map(written.hashes);
    const packages = Object.entries(definition.packages ?? {}).filter(([name, version]) => {
      if (file === undefined) return !shared.has(name);
      const range = written.rangeOf(name);
      return range === undefined || !allows(range, version);
    });
    const hashes = Object.entries(definition.hashes ?? {}).filter(([pin, all]) =>
      file === undefined
        ? !shared.has(pin.replace(/==.*/u, ''))
        : known.get(pin)?.join() !== all.join(),
    );
    // A hash counts only beside its exact version.
    const exact = Object.entries(definition.packages ?? {}).filter(([name, version]) =>
      hashes.some(([pin]) => pin === `${name}==${version}`),
    );
    /** @type {[string, OwnPackages]} */
    const entry = [
      definition.name,
      {
        packages: [...new Map([...packages, ...exact])],
        hashes,
        isLocked: written.isLocked && packages.length + exact.length === 0,
      },
    ];
    return entry;
  });
  const text = Array.from(shared.values(), (line) => `${line}\n`).join('');
  return { files: text === '' ? [] : [[REQUIREMENTS_FILE, text]], own: new Map(own) };
}
