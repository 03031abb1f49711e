/**
 * Turns the body of a Python function into its definition. Nothing of the source runs.
 */
import { posix } from 'node:path';
import {
  FUNCTION_TIMEOUT_MS_DEFAULT,
  type FunctionBody,
  PYTHON_MEMORY_MB_DEFAULT,
} from '@stormglass/contract';
import {
  DEFAULT_SETTINGS,
  fail,
  type Failure,
  type FunctionDefinition,
  type FunctionForm,
  type FunctionWarning,
  type PythonPackages,
  type Result,
  succeed,
} from '@stormglass/core';
import { readPythonToSave } from './read-python.ts';

type Warnings = readonly FunctionWarning[] | undefined;

interface Interpreter {
  /** Takes texts by their paths, the source under the empty one. */
  readonly checkSyntax: (texts: ReadonlyMap<string, string>) => Promise<Failure | undefined>;
  /** Turns ranges into exact versions. */
  readonly lock: (
    sent: PythonPackages,
  ) => Promise<Result<PythonPackages & { warnings?: Warnings }>>;
  readonly checkImports: (
    code: { texts: ReadonlyMap<string, string>; paths: string[]; withPorts: string | undefined },
    pins: PythonPackages,
  ) => Promise<Warnings>;
}

const unlessEmpty = <Table extends object>(table: Table | undefined): Table | undefined =>
  Object.keys(table ?? {}).length > 0 ? table : undefined;

export async function draftPython(
  name: string,
  body: FunctionBody,
  interpreter: Interpreter,
  savedForm?: FunctionForm,
): Promise<Result<Omit<FunctionDefinition, 'version'>>> {
  const { source, files = {} } = body;
  const modules = Object.entries(files).filter(([path]) => path.endsWith('.py'));
  const texts = new Map([['', source], ...modules]);
  const syntaxError = await interpreter.checkSyntax(texts);
  if (syntaxError !== undefined) return fail(syntaxError);
  const entry = readPythonToSave(source, body, savedForm);
  if (!entry.ok) return entry;
  const locked = await interpreter.lock(body);
  if (!locked.ok) return locked;
  const { exportName, form, isHandler, parameters, cloudPosition } = entry.value;
  // A text replaces the blob of the same path, and the other blobs stay.
  const textPaths = new Set(Object.keys(files).map((path) => posix.normalize(path)));
  const blobs = Object.fromEntries(
    Object.entries(body.blobs ?? {}).filter(([path]) => !textPaths.has(posix.normalize(path))),
  );
  const code = {
    texts,
    paths: Object.keys({ ...files, ...blobs }),
    withPorts: form === 'ports' ? exportName : undefined,
  };
  const ofImports = (await interpreter.checkImports(code, locked.value)) ?? [];
  return succeed({
    name,
    language: 'python',
    source,
    javascript: '',
    parameters,
    cloudPosition,
    ...(isHandler && { isHandler }),
    export: body.export,
    form: body.form,
    ...(form !== 'ports' && { runsAs: form }),
    entry: { exportName },
    annotations: body.annotations ?? DEFAULT_SETTINGS.annotations,
    files: unlessEmpty(files),
    blobs: unlessEmpty(blobs),
    packages: unlessEmpty(locked.value.packages),
    hashes: unlessEmpty(locked.value.hashes),
    warnings: unlessEmpty([...(locked.value.warnings ?? []), ...ofImports]),
    env: unlessEmpty(body.env),
    timeoutMs: body.timeoutMs ?? FUNCTION_TIMEOUT_MS_DEFAULT,
    memoryMb: body.memoryMb ?? PYTHON_MEMORY_MB_DEFAULT,
  });
}
