/**
 * Recognises packages that need machine code, which no isolate can load.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

interface Manifest {
  readonly version?: string;
  readonly gypfile?: boolean;
  readonly browser?: unknown;
  readonly exports?: unknown;
  readonly optionalDependencies?: object;
  readonly peerDependencies?: object;
}

const PLATFORM_PACKAGE = /[-/](?:linux|darwin|win32)-(?:x64|arm64)/u;

export function manifestOf(folder: string): Manifest {
  const path = join(folder, 'package.json');
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
}

/** The folder of the package that a file belongs to. */
export const packageFolderOf = (path: string): string | undefined =>
  /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/u.exec(path)?.[0];

/** One that has a build for browsers does without. */
export function needsMachineCode(folder: string): boolean {
  const { gypfile, browser, exports, optionalDependencies = {} } = manifestOf(folder);
  if (browser !== undefined || JSON.stringify(exports ?? '').includes('"browser"')) return false;
  return (
    gypfile === true ||
    Object.keys(optionalDependencies).some((name) => PLATFORM_PACKAGE.test(name)) ||
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).some(
      (path) => /(?:\.node|(?:^|\/)binding\.gyp)$/u.test(path) && !path.includes('node_modules/'),
    )
  );
}
