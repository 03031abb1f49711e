/**
 * Turns source text into a function definition: erases types, checks the syntax, and reads the ports
 * from the signature. The source is never executed.
 */
import { FUNCTION_MEMORY_MB_DEFAULT, FUNCTION_TIMEOUT_MS_DEFAULT } from '@stormglass/contract';
import {
  fail,
  type FunctionDefinition,
  type FunctionEntry,
  NAME_PATTERN,
  type Result,
  succeed,
} from '@stormglass/core';
import { type EntryFinder, findEntry, type NamedEntry } from './find-entry.ts';
import type { FoundEntry } from './found-entry.ts';
import { namesOf } from './names.ts';
import { SourceFiles } from './source-files.ts';
import {
  parseSource,
  type SourceModule,
  type SourceText,
  type StripTypes,
} from './source-module.ts';

export interface FunctionSource
  extends SourceText, NamedEntry, Pick<FunctionDefinition, 'files' | 'env'> {
  readonly name: string;
  readonly timeoutMs?: number | undefined;
  readonly memoryMb?: number | undefined;
  readonly version: number;
  /** The search for warnings has taken too long, and is left out. */
  readonly isUnchecked?: boolean;
}

export interface Analysis<Imports> {
  /** Without `files`, `packages` and `artifact`. */
  readonly definition: FunctionDefinition;
  readonly entry: FoundEntry;
  readonly module: SourceModule;
  readonly files: SourceFiles;
  readonly imports: Imports;
}

/** `undefined` for the default export of an ES module. */
function entryOf(found: FoundEntry, { program }: SourceModule): FunctionEntry | undefined {
  const { exportName, takesCallback } = found;
  const isCommonJs = program.sourceType === 'script';
  if (!isCommonJs && exportName === 'default') return undefined;
  return {
    ...(isCommonJs && { isCommonJs }),
    ...(exportName !== undefined && { exportName }),
    ...(takesCallback && { takesCallback }),
  };
}

function javascriptOf(
  { isUnexported, exportName }: FoundEntry,
  { javascript, program }: SourceModule,
): string {
  if (!isUnexported) return javascript;
  const statement =
    program.sourceType === 'script'
      ? `module.exports = { ${exportName} }`
      : `export { ${exportName} }`;
  return `${javascript}\n;${statement};`;
}

/** Only such a function gets an empty `env`, since one that has none starts a little sooner. */
function namesProcess(
  { javascript, program }: SourceModule,
  files: FunctionSource['files'],
): boolean {
  if (Object.values(files ?? {}).some((text) => /\bprocess\b/u.test(text))) return true;
  if (!javascript.includes('process')) return false;
  return (
    /\b(?:globalThis|global|self)\??\.process\b/u.test(javascript) ||
    namesOf(program).undeclared.some(({ identifier }) => identifier.name === 'process')
  );
}

/**
 * Fails with `invalid-name`, `syntax-error` or `unsupported-signature`, with `line` and `column` where they
 * are known, and `file` if that is not in the source itself.
 *
 * @param checkImports runs before the signature is read, which a missing file would make look wrong
 */
export function analyzeSource<Imports>(
  input: FunctionSource,
  stripTypes: StripTypes,
  checkImports: (module: SourceModule, files: SourceFiles) => Result<Imports>,
  find: EntryFinder = findEntry,
): Result<Analysis<Imports>> {
  const { name, source, language = 'javascript', version } = input;
  const refuse = ({ failure: { file, ...rest } }: Result<unknown> & { ok: false }): Result<never> =>
    fail({ ...rest, ...(file !== undefined && { file }), function: name });
  if (!NAME_PATTERN.test(name)) {
    const detail =
      'A name must start with a letter or _ and have at most 64 letters, digits, _ and -; ' +
      `got ${JSON.stringify(name)}.`;
    return fail({ type: 'invalid-name', detail, function: name });
  }
  const parsed = parseSource(input, stripTypes);
  if (!parsed.ok) return refuse(parsed);
  const files = new SourceFiles(input.files, stripTypes, input.project);
  const checked = checkImports(parsed.value, files);
  if (!checked.ok) return refuse(checked);
  const found = find(parsed.value, files, input);
  if (!found.ok) return refuse(found);
  const { parameters, cloudPosition, isHandler, adapter, keepsPorts } = found.value;
  const ofPorts = keepsPorts === true ? ('ports' as const) : undefined;
  const runsAs = adapter?.form ?? (isHandler ? ('lambda' as const) : ofPorts);
  const entry = entryOf(found.value, parsed.value);
  const javascript = javascriptOf(found.value, parsed.value);
  const env = input.env ?? (namesProcess(parsed.value, input.files) ? {} : undefined);
  const definition = {
    name,
    version,
    language,
    source,
    javascript,
    parameters,
    ...(cloudPosition !== undefined && { cloudPosition }),
    ...(isHandler && { isHandler }),
    ...(input.export !== undefined && { export: input.export }),
    ...(input.form && { form: input.form }),
    ...(runsAs && { runsAs }),
    ...(entry && { entry }),
    ...(env && { env }),
    timeoutMs: input.timeoutMs ?? FUNCTION_TIMEOUT_MS_DEFAULT,
    memoryMb: input.memoryMb ?? FUNCTION_MEMORY_MB_DEFAULT,
  };
  return succeed({
    definition,
    entry: found.value,
    module: parsed.value,
    files,
    imports: checked.value,
  });
}
