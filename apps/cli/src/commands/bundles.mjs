// `stormglass export` and `stormglass import`.
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { failureOf, refused, wrongUsage } from '../base/command-failure.mjs';
import { BUNDLE_FORMAT } from '../folder/folder-layout.mjs';
import { FolderReader } from '../folder/folder-reader.mjs';
import { remark } from '../base/output.mjs';
import { planFolder } from '../folder/plan-folder.mjs';
import { downloadBlobs, uploadBlobs } from './blobs.mjs';
import { counted, sendBundle } from './send-bundle.mjs';
import { lossInBundle, unsavedAmong } from './unsaved-files.mjs';
import {
  decodeText,
  isObject,
  parseJsonObject,
  placeOfField,
  STANDARD_INPUT,
  wrongFieldOf,
} from '../base/user-text.mjs';
import { blobsLackingIn, filesChangedBy, holds, writeFolder } from '../folder/write-folder.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {import('../folder/plan-folder.mjs').Bundle} Bundle
 */

const CHOICES = ['keep', 'replace', 'copy'];
/** The server's limits for one import. */
const IMPORT_MAX = { bytes: 16 * 1024 * 1024, keys: 50_000 };

/**
 * Indented for diffs, but with each key on one line, since values can be large.
 *
 * @param {Bundle} bundle
 */
function textOfBundle({ data, ...definitions }) {
  const text = JSON.stringify(definitions, undefined, 2);
  if (data === undefined) return `${text}\n`;
  const lines = data.map((entry) => `\n    ${JSON.stringify(entry)}`);
  return `${text.slice(0, -'\n}'.length)},\n  "data": [${lines.join(',')}\n  ]\n}\n`;
}

/**
 * A write that fails leaves an earlier export as it was.
 *
 * @param {string} path
 * @param {string} text
 */
function replaceFile(path, text) {
  const unfinished = `${path}.${process.pid}.tmp`;
  mkdirSync(dirname(path), { recursive: true });
  try {
    writeFileSync(unfinished, text, { flag: 'wx' });
    renameSync(unfinished, path);
  } finally {
    rmSync(unfinished, { force: true });
  }
}

/**
 * The blobs that a bundle's functions name. Those of `shop.json` lie in the folder `shop.blobs`.
 *
 * @param {string} bundlePath
 * @param {unknown} functions as the bundle has them, which nobody may have checked yet
 */
function blobsBeside(bundlePath, functions) {
  const folder = `${bundlePath.replace(/\.json$/iu, '')}.blobs`;
  const all = [functions]
    .flat()
    .flatMap((one) => (isObject(one) && isObject(one['blobs']) ? Object.values(one['blobs']) : []));
  const blobs = all.filter(isObject).flatMap(({ sha256, bytes }) => {
    if (typeof sha256 !== 'string' || !/^[\da-f]{64}$/u.test(sha256) || typeof bytes !== 'number')
      return [];
    const path = join(folder, sha256);
    return { sha256, bytes, path, file: path };
  });
  return { folder, blobs: [...new Map(blobs.map((blob) => [blob.sha256, blob])).values()] };
}

/** @param {string} finding */
const wouldLose = (finding) =>
  refused({
    type: 'not-exportable',
    detail: `${finding} Nothing was written. Export to another path, or overwrite with --force.`,
  });

/** @param {CommandCall} call */
export async function exportSpace({ server, operands: [path = ''], options }) {
  const isBundle = /\.json$/iu.test(path);
  if (options.data && !isBundle)
    throw wrongUsage('A folder holds no keys. For --data, give a PATH that ends in .json.');
  if (path === '-') throw wrongUsage('PATH is a folder, or a file that ends in .json.');
  /** @type {Bundle} */
  const bundle = await server.get(options.data ? '/bundle?data=true' : '/bundle');
  // Such a bundle may lack functions, and would deploy with other settings than the server has.
  if (bundle.stormglass !== BUNDLE_FORMAT)
    throw refused({
      type: 'unavailable',
      detail:
        'The server has another release than this command. Export with the command of its release.',
    });
  if (isBundle) {
    const loss =
      !options.force &&
      (await lossInBundle(server, new FolderReader(dirname(path)), basename(path), bundle));
    if (loss) throw wouldLose(`${path} ${loss}.`);
    const { folder, blobs } = blobsBeside(path, bundle.functions);
    const reader = new FolderReader(folder);
    await downloadBlobs(
      server,
      blobs.filter((blob) => !holds(reader, blob.sha256, blob)),
    );
    if (blobs.length > 0)
      await remark(`The functions' blobs are in ${folder}. Keep it beside ${path}.`);
    const text = textOfBundle(bundle);
    replaceFile(path, text);
    if (Buffer.byteLength(text) > IMPORT_MAX.bytes || (bundle.data?.length ?? 0) > IMPORT_MAX.keys)
      await remark(
        'An import is limited to 16 MB and 50,000 keys, and this bundle is larger. ' +
          '`stormglass backup` has no limit.',
      );
  } else {
    const reader = new FolderReader(path);
    const plan = planFolder(reader, bundle, options.env);
    const changed = options.force ? [] : filesChangedBy(path, plan);
    const unsaved = await unsavedAmong({ server, reader, bundle }, plan.files, changed);
    if (unsaved.length > 0)
      throw wouldLose(
        `The server has never had the content of ${unsaved.join(', ')}, or keeps no such version.`,
      );
    const blobs = blobsLackingIn(path, plan);
    await downloadBlobs(server, blobs);
    const written = [...blobs.map(({ file }) => file), ...writeFolder(path, plan)];
    for (const file of plan.replaced) await remark(`removed  ${file}`);
    for (const file of written) await remark(`wrote    ${file}`);
  }
  const counts = [
    counted(bundle.functions.length, 'function'),
    counted(bundle.dags.length, 'DAG'),
    counted(bundle.triggers.length, 'trigger'),
    ...(bundle.indexes === undefined ? [] : [counted(bundle.indexes.length, 'index', 'indexes')]),
    ...(bundle.data === undefined ? [] : [counted(bundle.data.length, 'key')]),
  ];
  await remark(`Exported ${new Intl.ListFormat('en-GB').format(counts)} to ${path}.`);
}

const ONLY_BUNDLES =
  ' `import` takes only a bundle, not CSV or JSON lines. Keys go into its field "data".';

const BACKUP_BEGINNING = 'Stormglass backup ';

/** @param {CommandCall} call */
export async function importBundle(call) {
  const [path = ''] = call.operands;
  const { 'on-conflict': onConflict, 'enable-triggers': enableTriggers } = call.options;
  if (onConflict !== undefined && !CHOICES.includes(onConflict))
    throw wrongUsage(`--on-conflict takes keep, replace or copy, not '${onConflict}'.`);
  if (new FolderReader(path).kindOf('.') === 'folder')
    throw wrongUsage(`${path} is a folder. \`stormglass deploy\` accepts folders.`);
  const file = path === '-' ? STANDARD_INPUT : path;
  const bytes = path === '-' ? await buffer(process.stdin) : readFileSync(path);
  if (bytes.toString('latin1', 0, BACKUP_BEGINNING.length) === BACKUP_BEGINNING)
    throw wrongUsage(`${file} is a backup, not a bundle. \`stormglass restore\` accepts backups.`);
  const text = decodeText(bytes, file);
  const { blobs } = blobsBeside(
    path,
    parseJsonObject(text, file, { advice: ONLY_BUNDLES })['functions'],
  );
  // The server may have the others, and otherwise names them.
  const present = blobs.filter((blob) => existsSync(blob.path));
  if (!call.options['dry-run']) await uploadBlobs(call.server, present);
  try {
    await sendBundle(call, text, {
      onConflict,
      enableTriggers,
      runKeyTriggers: call.options['run-key-triggers'],
    });
  } catch (error) {
    const { problem } = failureOf(error);
    if (problem.errors !== undefined)
      throw refused({ ...problem, file, ...placeOfField(text, wrongFieldOf(problem)) });
    const kind = /** @type {const} */ (['trigger', 'dag', 'function']).find((one) => problem[one]);
    if (kind === undefined) throw error;
    const place = [`${kind}s/${problem[kind]}`, problem.file].filter(Boolean).join(', ');
    throw refused({ ...problem, file: place });
  }
}
