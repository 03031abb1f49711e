/**
 * Finds what the bundled code of packages needs and an isolate lacks. A package may need it for only some of
 * its features, so that is a warning.
 */
import type { FunctionWarning } from '@stormglass/core';
import type { OutputChunk } from 'rolldown';
import { type BuildTask, importsOfPackage } from './build-task.ts';
import type { ModuleGraph } from './module-graph.ts';

const OF_MODULES: readonly (readonly [RegExp, string])[] = [
  [/^(?:net|tls|dgram|http2)$/u, 'sockets'],
  [/^fs\b/u, 'files'],
  [/^(?:child_process|worker_threads|cluster)$/u, 'processes or threads'],
  [/^(?:vm|v8|dns)\b/u, 'Node modules'],
  [/^cloudflare:/u, "Cloudflare's runtime"],
];
/** The stand-in for `net` has its functions for addresses. */
const OPENS_SOCKET = /\b(?:connect|createConnection|createServer|Socket)\b/u;

/** Each global, and the use that needs it. */
const OF_GLOBALS = Object.entries({
  WebAssembly: /\bWebAssembly\.\w+\(/u,
  XMLHttpRequest: /\bnew XMLHttpRequest\b/u,
  WebSocketPair: /\bnew WebSocketPair\b/u,
  HTMLRewriter: /\bnew HTMLRewriter\b/u,
  caches: /(?<![.\w])caches\.(?:default|open)\b/u,
  Deno: /(?<![.\w])Deno\.(?!env\b|serve\b)\w+\(/u,
  Bun: /(?<![.\w])Bun\.(?!env\b|serve\b)\w+\(/u,
});

/** These import Node's modules for features beside the usual ones, which are tested or do without. */
const RUN_WITHOUT =
  /^(?:express|axios|node-fetch|serverless-http|openai|stripe|dotenv|@aws-(?:sdk|lambda-powertools)\/.*)$/u;

const asksFor = (code: string, name: string): boolean =>
  new RegExp(`(?:typeof |globalThis\\.|self\\.)${name}\\b|${name}["'\`] in `, 'u').test(code);

function needsOf(code: string, missing: readonly string[]): readonly string[] {
  const ofModules = missing
    .filter((name) => name !== 'net' || OPENS_SOCKET.test(code))
    .flatMap((name) => OF_MODULES.find(([pattern]) => pattern.test(name))?.[1] ?? []);
  const ofGlobals = OF_GLOBALS.filter(([name, use]) => use.test(code) && !asksFor(code, name));
  return [...ofModules, ...ofGlobals.map(([name]) => name)];
}

export function packageWarnings(
  { plan }: BuildTask,
  graph: ModuleGraph,
  { modules }: OutputChunk,
): readonly FunctionWarning[] {
  const byPackage = Map.groupBy(Object.keys(modules), (id) => graph.packageOf(id)?.name);
  const ofStubs = [...graph.stubs].flatMap((name) => {
    const imported = importsOfPackage(plan, name).find(({ reached }) => reached !== 'tried');
    const detail = `${name} works only on Node. A function gets its browser build, which is a stub.`;
    return imported === undefined ? [] : { detail, package: name, ...imported.place };
  });
  const ofNeeds = [...byPackage].flatMap(([name, ids]) => {
    const imported = importsOfPackage(plan, name).find(({ reached }) => reached !== 'tried');
    if (name === undefined || imported === undefined) return [];
    const needs = ids.flatMap((id) => {
      const code = modules[id]?.code ?? '';
      return code === ''
        ? []
        : needsOf(code, RUN_WITHOUT.test(name) ? [] : graph.missingModulesOf(id));
    });
    if (needs.length === 0) return [];
    const detail = `${name} has code for ${[...new Set(needs)].toSorted().join(', ')}, which a function does not have. Those of its features fail.`;
    return { detail, package: name, ...imported.place };
  });
  return [...ofStubs, ...ofNeeds];
}
