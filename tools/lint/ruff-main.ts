/** `pnpm python:lint [--write] [FILE…]`: Ruff on these files, or on all Python. `--write` formats first. */
import { readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { projectRoot } from '../launch/toolchain.mjs';
import { filesBelow } from '../launch/when-changed.mjs';
import { formatPython, ruffProblems } from './ruff.ts';

const { values, positionals } = parseArgs({
  options: { write: { type: 'boolean' } },
  allowPositionals: true,
});
const files =
  positionals.length > 0
    ? positionals
    : filesBelow(projectRoot, '.').filter((file) => file.endsWith('.py'));
const problems = files.flatMap((file) => {
  const path = resolve(projectRoot, file);
  if (values.write === true) writeFileSync(path, formatPython(readFileSync(path, 'utf8')));
  return ruffProblems(file, readFileSync(path, 'utf8'));
});
for (const problem of problems) console.log(problem);
process.exitCode = problems.length > 0 ? 1 : 0;
