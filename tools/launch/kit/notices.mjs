// The licence notices of the libraries in a bundle, as comments.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const PACKAGE_FOLDER = /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/u;
const NOTICE_FILE = /^(?:licen[cs]e|copying|notice)(?:$|[.-])/iu;
const LICENCE_SECTION = /^#*\s*licen[cs]e\b[^]*/imu;

/** @param {string} folder */
function noticeOf(folder) {
  /** @param {string} file */
  const read = (file) => readFileSync(join(folder, file), 'utf8');
  /** @type {{ name: string, version: string }} */
  const { name, version } = JSON.parse(read('package.json'));
  const files = readdirSync(folder).toSorted();
  let texts = files.filter((file) => NOTICE_FILE.test(file)).map(read);
  if (texts.length === 0) {
    const readmes = files.filter((file) => /^readme/iu.test(file));
    texts = readmes.flatMap((file) => LICENCE_SECTION.exec(read(file))?.[0] ?? []);
  }
  if (texts.length === 0) throw new Error(`${name} has no licence text, so it cannot be bundled.`);
  return [`===== ${name} ${version} =====`, ...texts.map((text) => text.trim())].join('\n\n');
}

/** @param {readonly string[]} moduleIds the paths of the bundle's modules */
export function noticesOf(moduleIds) {
  const folders = new Set(
    moduleIds.flatMap((id) => PACKAGE_FOLDER.exec(id.replace(/^\0/u, ''))?.[0] ?? []),
  );
  const lines = Array.from(folders, noticeOf)
    .toSorted()
    .join('\n\n')
    .split(/\r\n?|[\n\u2028\u2029]/u);
  return lines.map((line) => `${`// ${line}`.trimEnd()}\n`).join('');
}
