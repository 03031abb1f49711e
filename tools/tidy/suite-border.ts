// The border between the suites, as far as imports show it: what a test may use decides its suite.
// `tools/test/guard-quick-tests.ts` catches what only a run shows.
import { posix } from 'node:path';
import { parseSync, Visitor } from 'oxc-parser';
import { isCode, isTest } from './repository.ts';

/** The text of each file, by its path from the root. */
type Texts = ReadonlyMap<string, string>;

/** Every export of a module: a namespace, a dynamic import, or an import for its effects. */
const ALL = '*';

interface Use {
  readonly specifier: string;
  readonly name: string;
}

interface ModuleUses {
  readonly imports: readonly Use[];
  /** By the name under which the module passes it on. */
  readonly reexports: ReadonlyMap<string, Use>;
}

const FOR_LONG_TESTS: readonly { module: RegExp; name?: RegExp; does: string }[] = [
  { module: /^(?:node:)?(?:child_process|cluster)$/u, does: 'starts processes' },
  { module: /^(?:node:)?worker_threads$/u, name: /^(?:Worker|\*)$/u, does: 'starts threads' },
  { module: /^(?:pg|postgres)$/u, does: 'needs PostgreSQL' },
  {
    module: /^packages\/simulator\/src\/(?:workload|testkit\/pool)\//u,
    name: /^draw(?:\w*Scenario|Storm|SteadyLoad)$/u,
    does: 'draws scenarios for a sweep',
  },
  { module: /^packages\/lab\/src\/search\/search-experiment\.ts$/u, does: 'searches' },
  { module: /^packages\/lessons\/src\/play\/search-program\.ts$/u, does: 'searches' },
];

/**
 * Modules that a quick test may load although they import one of the above, because they use it only for
 * some inputs or settings. The guard fails a quick test for which they do start something.
 */
export const STARTS_ON_DEMAND: readonly string[] = [
  'apps/server/src/class/access/wsl.ts',
  'apps/server/src/adapters/functions/function-analyzer.ts',
  'packages/history/src/service/history-thread.ts',
  'apps/server/src/http/body-codec.ts',
  'apps/server/src/class/lessons/lesson-checker.ts',
  'apps/server/src/adapters/functions/load-builder.ts',
  'apps/server/src/adapters/cluster/load-python.ts',
  // Its timers only repeat a save that has failed.
  'packages/runtime/src/testkit/describe-engine-contract.ts',
  // The runner's modules take only the project's root from it.
  'tools/launch/toolchain.mjs',
  'tools/launch/workspace.mjs',
];

/** Types are left out, because they run nothing. */
function usesOf(path: string, text: string): ModuleUses {
  const { module } = parseSync(path, text);
  const imports = module.staticImports.flatMap(({ moduleRequest: { value: specifier }, entries }) =>
    entries.length === 0
      ? [{ specifier, name: ALL }]
      : entries
          .filter(({ isType }) => !isType)
          .map(({ importName }) => ({ specifier, name: importName.name ?? ALL })),
  );
  for (const { moduleRequest } of module.dynamicImports) {
    imports.push({
      specifier: text.slice(moduleRequest.start + 1, moduleRequest.end - 1),
      name: ALL,
    });
  }
  const exported = module.staticExports
    .flatMap(({ entries }) => entries)
    .filter((one) => !one.isType);
  const reexports = new Map<string, Use>();
  for (const { moduleRequest, importName, exportName } of exported) {
    if (moduleRequest === null) continue;
    reexports.set(exportName.name ?? ALL, {
      specifier: moduleRequest.value,
      name: importName.name ?? ALL,
    });
  }
  return { imports, reexports };
}

/** The path of a module of this repository, or else the specifier itself. */
function resolve(importer: string, specifier: string, texts: Texts): string {
  if (specifier.startsWith('.')) return posix.join(posix.dirname(importer), specifier);
  const [scope, name, ...rest] = specifier.split('/');
  const manifest = texts.get(`packages/${name}/package.json`);
  if (scope !== '@stormglass' || manifest === undefined) return specifier;
  const { exports }: { exports: Record<string, string> } = JSON.parse(manifest);
  return posix.join(`packages/${name}`, exports[['.', ...rest].join('/')] ?? '');
}

/** Whether test code sets a timer with a delay, in a file that never turns to fake time. */
function setsRealTimer(path: string, text: string): boolean {
  if (!/setTimeout|setInterval/u.test(text) || text.includes('useFakeTimers')) return false;
  let isFound = false;
  new Visitor({
    CallExpression({ callee, arguments: [, delay] }) {
      const isTimer =
        callee.type === 'Identifier' && /^set(?:Timeout|Interval)$/u.test(callee.name);
      const isAtOnce = delay === undefined || (delay.type === 'Literal' && delay.value === 0);
      isFound ||= isTimer && !isAtOnce;
    },
    ImportDeclaration({ source, specifiers }) {
      isFound ||=
        source.value.endsWith('timers/promises') &&
        specifiers.some((one) => /^set(?:Timeout|Interval)/u.test(text.slice(one.start, one.end)));
    },
  }).visit(parseSync(path, text).program);
  return isFound;
}

/**
 * One message for each of the quick tests that reaches what only a long test may use. A package's entry
 * leads only to the modules whose names are imported from it.
 */
export function borderProblems(
  quickTests: readonly string[],
  texts: Texts,
  startsOnDemand = STARTS_ON_DEMAND,
): string[] {
  const parsed = new Map<string, ModuleUses & { readonly waits: boolean }>();
  const moduleAt = (path: string) => {
    const text = texts.get(path);
    if (text === undefined || !isCode(path) || startsOnDemand.includes(path)) return undefined;
    const module = parsed.get(path) ?? {
      ...usesOf(path, text),
      waits: isTest(path) && setsRealTimer(path, text),
    };
    parsed.set(path, module);
    return module;
  };

  /** The modules that earlier tests have reached without a find. */
  const harmless = new Set<string>();
  const find = (path: string, name: string, seen: Set<string>): string | undefined => {
    const rule = FOR_LONG_TESTS.find(
      (one) => one.module.test(path) && (one.name?.test(name) ?? true),
    );
    if (rule !== undefined) return `${rule.name ? `${name} of ` : ''}${path}, which ${rule.does}`;
    const module = moduleAt(path);
    if (module === undefined) return undefined;
    const passedOn = module.reexports.get(name);
    const id = passedOn !== undefined || name === ALL ? `${path} ${name}` : path;
    if (seen.has(id) || harmless.has(id)) return undefined;
    seen.add(id);
    const wholes = [...module.reexports].filter(([exported]) => name === ALL || exported === ALL);
    const uses = passedOn ? [passedOn] : [...module.imports, ...wholes.map(([, use]) => use)];
    for (const use of uses) {
      const found = find(resolve(path, use.specifier, texts), use.name, seen);
      if (found !== undefined) return `${path} → ${found}`;
    }
    return module.waits ? `${path}, which waits for a real timer` : undefined;
  };

  return quickTests.flatMap((path) => {
    const seen = new Set<string>();
    const found = find(path, ALL, seen);
    if (found === undefined) {
      for (const id of seen) harmless.add(id);
      return [];
    }
    const longName = posix.basename(path).replace(/\.(?=(?:test|spec)\.)/u, '.long.');
    return [`${found}. A quick test may not: move the tests that need this to ${longName}.`];
  });
}
