/** Folders for tests, and the bundles that a deploy would send of them. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { FolderReader } from '../folder/folder-reader.mjs';
import { FolderBundle } from '../folder/read-folder.mjs';

export type Files = Readonly<Record<string, string | Buffer>>;

export const PY = 'def main():\n    return 1\n';

/** The folder is removed after the test. */
export function folderWith(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'stormglass-folder-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

export const bundleIn = (folder: string) => new FolderBundle(new FolderReader(folder));

/** The functions, by name. */
export const sentFrom = (folder: string) =>
  Object.fromEntries(
    JSON.parse(bundleIn(folder).text).functions.map((fn: { name: string }) => [fn.name, fn]),
  );
