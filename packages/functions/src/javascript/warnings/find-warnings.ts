/**
 * Finds what a function uses and Stormglass lacks, without running it
 * (docs/guides/other-platforms.md#warnings). The function is saved all the same, since the place may never
 * be reached.
 */
import type { FunctionWarning } from '@stormglass/core';
import type { Analysis } from '../source/analyze-source.ts';
import { ModuleExports } from '../source/module-exports.ts';
import { placeOf } from '../source/parse-module.ts';
import { LISTENING, platformGlobalsIn } from '../source/platform-globals.ts';
import { isRelative } from '../source/source-files.ts';
import type { SourceModule } from '../source/source-module.ts';
import type { MissingMember } from './member-checks.ts';
import { missingGlobals } from './missing-globals.ts';
import { missingMembers } from './missing-members.ts';
import { type KnownModules, missingModules } from './missing-modules.ts';
import { missingVariables } from './missing-variables.ts';

const WARNINGS_MAX = 20;
const DETAIL_LENGTH_MAX = 500;

export const UNCHECKED: readonly FunctionWarning[] = [
  { detail: 'The source is too large to be checked for unsupported APIs.' },
];

interface Build extends KnownModules {
  readonly isBuilt: boolean;
}

const runsPackage = ({ program }: SourceModule): boolean =>
  program.body.some(
    (statement) =>
      statement.type === 'ImportDeclaration' &&
      statement.specifiers.length === 0 &&
      !isRelative(String(statement.source.value)),
  );

function findMissing(
  { definition, entry, module, files }: Analysis<unknown>,
  build: Build,
): readonly MissingMember[] {
  const modules = [module, ...files.parsed()] as const;
  const exports = new ModuleExports(files);
  const variables = Object.keys(definition.env ?? {});
  const isListening = entry.adapter?.variant === 'listener';
  const isScript = module.program.sourceType === 'script';
  const provided = [
    'Buffer process require module exports'.split(' '),
    isScript || build.isBuilt ? ['global'] : [],
    modules.flatMap(platformGlobalsIn),
    isListening ? LISTENING : [],
    entry.adapter?.hasGlobalVariables === true ? variables : [],
  ].flat();
  const isServiceWorker = entry.adapter?.hasGlobalVariables === true;
  const missing = [
    ...missingGlobals({
      modules,
      exports,
      provided,
      isServiceWorker,
      mayHaveOthers: modules.some(runsPackage),
    }),
    ...modules.flatMap((imported) => missingModules(imported, exports, build)),
    ...missingMembers({ entry, modules, exports, variables }),
    ...missingVariables(modules, exports, variables),
  ];
  return missing.toSorted(
    (a, b) => modules.indexOf(a.module) - modules.indexOf(b.module) || a.node.start - b.node.start,
  );
}

/** In the order of the text, and each sentence once. */
export function findWarnings(
  analysis: Analysis<unknown>,
  build: Build,
): readonly FunctionWarning[] {
  try {
    const byDetail = Map.groupBy(findMissing(analysis, build), ({ detail }) => detail);
    return [...byDetail.values()]
      .flatMap((same) => same.slice(0, 1))
      .slice(0, WARNINGS_MAX)
      .map(({ detail, node, module: { file } }) => ({
        detail: detail.slice(0, DETAIL_LENGTH_MAX),
        ...(file !== undefined && { file }),
        ...placeOf(node),
      }));
  } catch (error) {
    // The analysis of scopes needs more stack than the parser, and must not refuse a source that runs.
    if (!(error instanceof RangeError)) throw error;
    return UNCHECKED;
  }
}
