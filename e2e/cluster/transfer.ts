/**
 * Runs `stormglass cluster import` and `export`.
 */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';

const MAIN = join(import.meta.dirname, '../../apps/server/src/commands/cluster/cluster-main.ts');

/** Resolves with the output. Rejects with the command's message if it fails. */
export async function transfer(
  verb: 'import' | 'export',
  folder: string,
  settings: Readonly<Record<string, string>>,
): Promise<string> {
  const env = { NODE_COMPILE_CACHE: process.env['NODE_COMPILE_CACHE'], ...settings };
  return (await promisify(execFile)(process.execPath, [MAIN, verb, folder], { env })).stdout;
}
