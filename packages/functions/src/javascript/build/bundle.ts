/**
 * Makes the artifact of a build task with rolldown.
 */
import { resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import {
  ADAPTER_REVISION,
  assert,
  fail,
  type Failure,
  type Result,
  succeed,
} from '@stormglass/core';
import { decode } from '@jridgewell/sourcemap-codec';
import { type OutputChunk, rolldown, type RolldownError } from 'rolldown';
import { ownLineAt } from '../calls/author-places.ts';
import { type CallSite, callSitesOf, mayHaveCallSites } from '../source/call-sites.ts';
import { type AuthorPlace, mapToImports, reduceMap } from './author-map.ts';
import { type BuildTask, type Bundled, importsOfPackage, unsupported } from './build-task.ts';
import { InstalledFiles } from './installed-files.ts';
import { INJECTED, KEPT_STRICT, ModuleGraph, NAME_TAKEN, OWN_PROCESS } from './module-graph.ts';
import { packageWarnings } from './package-needs.ts';
import { ASYNC_HOOKS, platformGlobalsOf } from './stand-ins.ts';

const ARTIFACT_MB_MAX = 4;

async function generate(
  { plan }: BuildTask,
  graph: ModuleGraph,
  hasAsyncContext: boolean,
): Promise<OutputChunk> {
  const build = await rolldown({
    input: graph.entry,
    cwd: '/',
    platform: 'browser',
    tsconfig: false,
    logLevel: 'silent',
    // A function has no page, and packages have a build for workers where that matters.
    resolve: { conditionNames: ['worker', 'browser', 'module', 'default'] },
    transform: {
      // That language has no `await`, which would lose the stores of `AsyncLocalStorage`.
      ...(hasAsyncContext && { target: 'es2016' }),
      define: {
        ...(plan.adapter?.variant === 'listener' && { 'import.meta.main': 'true' }),
        ...(plan.awaits === true && { 'import.meta': '{}' }),
        'process.env.NODE_ENV': '"production"',
        [`${OWN_PROCESS}.env.NODE_ENV`]: '(globalThis.process?.env.NODE_ENV ?? "production")',
      },
      inject: {
        Buffer: [INJECTED.buffer, 'Buffer'],
        'globalThis.Buffer': [INJECTED.buffer, 'Buffer'],
        'global.Buffer': [INJECTED.buffer, 'Buffer'],
        process: INJECTED.process,
        WebSocket: INJECTED.webSocket,
        ...platformGlobalsOf(plan),
      },
    },
    plugins: [graph.plugin()],
  });
  const { output } = await build.generate({
    dir: '/',
    // Only an ES module may await at its top level.
    format: plan.awaits === true ? 'esm' : 'cjs',
    exports: 'default',
    strict: false,
    codeSplitting: false,
    dynamicImportInCjs: false,
    keepNames: true,
    comments: false,
    sourcemap: 'hidden',
    sourcemapExcludeSources: true,
    // Compressing would fold the author's functions and variables into each other, and blur the errors.
    minify: {
      compress: false,
      mangle: { keepNames: true, reserved: [...plan.names] },
      codegen: true,
    },
  });
  return output[0];
}

/** Without colours, the excerpt and the server's paths. */
const sentenceOf = ({ message }: RolldownError, { plan }: BuildTask): string =>
  (stripVTControlCharacters(message).trim().split('\n')[0] ?? '')
    .replace(/^\[\w+\] (?:Error: )?/u, '')
    .replaceAll(/[^\s"'`]*node_modules\/|\.script\.cjs/gu, '')
    .replaceAll(
      /\/?function\/(\d+)\.\w+/gu,
      (_, index) => plan.modules[Number(index)]?.file ?? 'the source',
    )
    .replace(/\.?$/u, '.');

function failureOf(thrown: unknown, task: BuildTask, graph: ModuleGraph): Failure {
  if (graph.failure !== undefined) return graph.failure;
  const errors: unknown = thrown instanceof Error && 'errors' in thrown ? thrown.errors : undefined;
  if (!Array.isArray(errors)) throw thrown;
  const error: RolldownError = errors[0];
  const id = resolve('/', error.id ?? error.loc?.file ?? '');
  const sentence = sentenceOf(error, task);
  const author = graph.authorModuleOf(id);
  if (author !== undefined) {
    const place = error.loc && { line: error.loc.line, column: error.loc.column + 1 };
    return { type: 'syntax-error', detail: sentence, file: author.file, ...place };
  }
  const name = graph.packageOf(id)?.name;
  const [planned] = importsOfPackage(task.plan, name);
  return unsupported(`${name ?? 'An import'} cannot be bundled: ${sentence}`, planned);
}

function tooLarge(
  { plan }: BuildTask,
  bytes: number,
  packageBytes: ReadonlyMap<string, number>,
): Failure {
  const [[name] = []] = [...packageBytes].toSorted((a, b) => b[1] - a[1]);
  const detail =
    `With its imports the function has ${(bytes / 2 ** 20).toFixed(1)} MB, and the limit is ` +
    `${ARTIFACT_MB_MAX}. The largest package is ${name}: import less of it, or put data into ` +
    'keys.';
  return unsupported(detail, importsOfPackage(plan, name)[0]);
}

/** A script that exports the loader of an ES module. The bridge's `entryOf` knows this form. */
function asLoader(body: string): string {
  const returning = body.replace(/export ?\{ ?([\w$]+) as default ?\};?\s*$/u, 'return $1');
  assert(returning !== body, 'a bundle ends with its only export');
  return `module.exports={stormglassLoad:async()=>{\n${returning}}}`;
}

function placeOfImport({ plan }: BuildTask, name: string | undefined): AuthorPlace | undefined {
  const { file, line, column = 1 } = importsOfPackage(plan, name)[0]?.place ?? {};
  const index = plan.modules.findIndex((module) => module.file === file);
  return line === undefined ? undefined : [index, line - 1, column - 1];
}

/** Found here, since a worker has no time to parse a whole bundle. */
function ownCallSites(
  { plan }: BuildTask,
  code: string,
  mappings: string,
): readonly CallSite[] | undefined {
  if (!mayHaveCallSites(plan.modules[0]?.code ?? '')) return undefined;
  const lines = decode(mappings);
  return callSitesOf(code, ({ line, column }) => ownLineAt(lines, line, column));
}

function artifactOf(task: BuildTask, graph: ModuleGraph, chunk: OutputChunk): Result<Bundled> {
  assert(!graph.namesProcess || chunk.code.includes(NAME_TAKEN), 'the entry keeps its declaration');
  const body = chunk.code
    .replace(NAME_TAKEN, ';'.padEnd(NAME_TAKEN.length))
    .replaceAll(OWN_PROCESS, 'process')
    .replaceAll(KEPT_STRICT, '"use strict"');
  const ids = (chunk.map?.sources ?? []).map((source) => resolve('/', source));
  const authorIndexes = ids.map((id) => graph.authorIds.indexOf(id));
  const decoded = decode(chunk.map?.mappings ?? '');
  const { mappings, bytes } = reduceMap(body, decoded, authorIndexes);
  const packageBytes = new Map(task.packages.map(({ name }) => [name, 0]));
  for (const [index, id] of ids.entries()) {
    const name = graph.packageOf(id)?.name;
    if (name !== undefined)
      packageBytes.set(name, (packageBytes.get(name) ?? 0) + (bytes[index] ?? 0));
  }
  const isSloppy = chunk.moduleIds.some((id) => graph.sloppyIds.has(id));
  const code = `${isSloppy ? '' : '"use strict";'}${task.plan.awaits === true ? asLoader(body) : `\n${body}`}`;
  const size = Buffer.byteLength(code);
  if (size > ARTIFACT_MB_MAX * 2 ** 20) return fail(tooLarge(task, size, packageBytes));
  const sources = task.plan.modules.map(({ file = '' }) => file);
  const names = task.packages.map(({ name }) => name);
  const importPlaces = ids.map((id) => {
    const name = graph.packageOf(id)?.name ?? '';
    const place = placeOfImport(task, name);
    return place && ([...place, names.indexOf(name)] as const);
  });
  const toImports = mapToImports(decoded, importPlaces);
  const map = JSON.stringify({
    version: 3,
    sources,
    names: [],
    mappings: `;${mappings}`,
    x_stormglass_adapter: task.plan.adapter && ADAPTER_REVISION,
    x_stormglass_calls: ownCallSites(task, code, `;${mappings}`),
    x_stormglass_packages: toImports === '' ? undefined : names,
    x_stormglass_imports: toImports === '' ? undefined : `;${toImports}`,
  });
  const warnings = packageWarnings(task, graph, chunk);
  return succeed({
    code,
    map,
    packageBytes: Object.fromEntries(packageBytes),
    ...(warnings.length > 0 && { warnings }),
  });
}

const importsAsyncHooks = ({ plan }: BuildTask): boolean =>
  plan.modules.some(({ imports }) =>
    imports.some(({ target }) => target.kind === 'node' && target.name === 'async_hooks'),
  );

/** Fails with `syntax-error` or `unsupported-module`. */
export async function bundle(
  task: BuildTask,
  files = new InstalledFiles(),
  hasAsyncContext = importsAsyncHooks(task),
): Promise<Result<Bundled>> {
  const graph = new ModuleGraph(task, files, hasAsyncContext);
  try {
    const chunk = await generate(task, graph, hasAsyncContext);
    // Only the build shows whether a package needs it.
    if (!hasAsyncContext && chunk.moduleIds.includes(ASYNC_HOOKS))
      return await bundle(task, files, true);
    return artifactOf(task, graph, chunk);
  } catch (thrown) {
    return fail(failureOf(thrown, task, graph));
  }
}
