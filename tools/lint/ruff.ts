/** Lints and formats Python with Ruff's WebAssembly build, which needs no interpreter. */
import { type Diagnostic, PositionEncoding, Workspace } from '@astral-sh/ruff-wasm-nodejs';

const ruff = new Workspace(
  {
    'target-version': 'py39',
    'line-length': 110,
    lint: {
      select: ['E', 'W', 'F', 'I', 'B', 'UP', 'C4', 'SIM', 'RUF'],
      isort: { 'known-first-party': ['stormglass'] },
    },
  },
  PositionEncoding.Utf16,
);

export const formatPython = (source: string): string => ruff.format(source);

/** One line for each finding, and one if the source is not formatted. */
export function ruffProblems(path: string, source: string): string[] {
  const found: readonly Diagnostic[] = ruff.check(source);
  const problems = found.map(
    ({ code, message, start_location: { row } }) => `${path}:${row}: ${code} ${message}`,
  );
  if (problems.length > 0 || formatPython(source) === source) return problems;
  return [`${path}: not formatted. 'pnpm python:lint --write' formats it.`];
}
