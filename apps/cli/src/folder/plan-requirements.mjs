// Where an export writes the packages of Python functions.
import { REQUIREMENTS_FILE } from './folder-layout.mjs';
import { allows, USUAL_TARGET } from './markers.mjs';
import { nearestRequirements, Requirements } from './requirements.mjs';

/**
 * A requirements.txt that the folder has stays, with its comments. A new one has the versions that all its
 * functions share. The other versions are a function's own, for stormglass.json.
 *
 * @param {import('./folder-reader.mjs').FolderReader} reader
 * @param {readonly import('./plan-folder.mjs').BundledFunction[]} functions
 * @param {ReadonlyMap<string, string>} entries
 * @returns {{ files: [string, string][], own: Map<string, [string, string][]> }}
 */
export function planRequirements(reader, functions, entries) {
  const all = functions.map(({ name, packages = {} }) => {
    const file = nearestRequirements(reader, entries.get(name) ?? '');
    return { name, packages, file, written: new Requirements(reader, file, USUAL_TARGET) };
  });
  const without = all.filter(({ file }) => file === undefined);
  const shared = Object.entries(without[0]?.packages ?? {}).filter(([name, version]) =>
    without.every(({ packages }) => packages[name] === version),
  );
  const own = all.map(({ name, packages, file, written }) => {
    const lacking = Object.entries(packages).filter(([one, version]) => {
      if (file === undefined) return shared.every(([other]) => other !== one);
      const range = written.rangeOf(one);
      return range === undefined || !allows(range, version);
    });
    return /** @type {const} */ ([name, lacking]);
  });
  const text = shared.map(([name, version]) => `${name}==${version}\n`).join('');
  return { files: text === '' ? [] : [[REQUIREMENTS_FILE, text]], own: new Map(own) };
}
