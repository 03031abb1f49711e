/**
 * Lets CPython read a function's code in a jail, without running it.
 */
import type { Failure, FunctionWarning } from '@stormglass/core';
import type { Environment, PythonSetup } from '../processes/python-setup.ts';
import { runScript } from './scripts.ts';

/** Texts by their paths, the source under the empty one. */
type Texts = ReadonlyMap<string, string>;

export interface CodeToCheck {
  readonly texts: Texts;
  /** The paths of all the function's files. */
  readonly paths: readonly string[];
  /** The name of the function to call, if its parameters are ports. */
  readonly withPorts: string | undefined;
}

interface Checked {
  readonly mistake?: {
    readonly file: string;
    readonly message: string;
    readonly line?: number | null;
    readonly column?: number | null;
  };
}

const inJail =
  ({ jail, readPaths }: PythonSetup, environment: Environment, flags: readonly string[] = []) =>
  (args: readonly string[]): readonly string[] => {
    const python = [environment.executable, ...flags, ...args];
    const inside = { environment: {}, readPaths: [...readPaths, ...environment.readPaths] };
    return jail?.wrap(python, inside) ?? python;
  };

/** Resolves to the first `syntax-error`. */
export async function checkSyntax(setup: PythonSetup, texts: Texts): Promise<Failure | undefined> {
  const commandOf = inJail(setup, { executable: setup.executable, readPaths: [] }, ['-S']);
  const checked = await runScript<Checked>('check_syntax', commandOf, [...texts]);
  if (!checked.ok)
    return {
      ...checked.failure,
      detail: `Python did not check the source: ${checked.failure.detail}.`,
    };
  if (checked.value.mistake === undefined) return undefined;
  const { file, message, line, column } = checked.value.mistake;
  return {
    type: 'syntax-error',
    detail: message.replace(/^./u, (first) => first.toUpperCase()).replace(/[^.?]$/u, '$&.'),
    file: file || undefined,
    line: line || undefined,
    column: line ? Math.max(1, column ?? 1) : undefined,
  };
}

/** A warning refuses nothing, so neither does a check that fails. */
export async function checkImports(
  setup: PythonSetup,
  environment: Environment,
  code: CodeToCheck,
): Promise<readonly FunctionWarning[]> {
  const checked = await runScript<{ readonly warnings: readonly FunctionWarning[] }>(
    'check_imports',
    inJail(setup, environment),
    { ...code, texts: [...code.texts], withPorts: code.withPorts ?? '' },
  );
  if (!checked.ok) return [{ detail: `The imports were not checked: ${checked.failure.detail}.` }];
  return checked.value.warnings.map((warning) => ({ ...warning, file: warning.file || undefined }));
}
