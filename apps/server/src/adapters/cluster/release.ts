/**
 * The version of this installation.
 */
import { readFileSync } from 'node:fs';
import * as z from 'zod';

const PACKAGE_FILE = new URL('../../../../../package.json', import.meta.url);

let release: string | undefined;

export const releaseOf = (): string =>
  (release ??= z
    .object({ version: z.string() })
    .parse(JSON.parse(readFileSync(PACKAGE_FILE, 'utf8'))).version);
