/**
 * The missing modules that a source imports only as it runs, and the missing members of the others.
 */
import { namesOf } from '../source/names.ts';
import { FILES, type NodeModule, nodeModuleOf } from '../calls/node-modules.ts';
import type { ModuleExports } from '../source/module-exports.ts';
import { isNamed, textOf } from '../source/parse-module.ts';
import type { SourceModule } from '../source/source-module.ts';
import { type Import, mayNeedBuild, usesOf } from '../source/uses-of.ts';
import { firstUnguarded } from './guards.ts';
import {
  type Check,
  hasNot,
  hasOnly,
  type MissingMember,
  missingAmong,
  words,
} from './member-checks.ts';
import { NO_BINDINGS } from './missing-bindings.ts';
import { NO_ORIGIN } from './missing-origin.ts';
import { Reads } from './reads.ts';

export interface KnownModules {
  readonly nodeExports: Readonly<Record<NodeModule, readonly string[]>>;
  /** Why an import cannot be planned, if it cannot. */
  readonly refusalOf: (specifier: string, from: SourceModule) => string | undefined;
}

const NO_BLOBS = "It needs Netlify's own store. Keep data with cloud.";

/** The names of a package that work only on its own platform. */
const OF_PACKAGES: ReadonlyMap<string, Readonly<Record<string, string>>> = new Map<
  string,
  Record<string, string>
>([
  ['next/server', { 'NextResponse.next': NO_ORIGIN, 'NextResponse.rewrite': NO_ORIGIN }],
  [
    '@vercel/functions',
    { geolocation: 'Requests have no geolocation data.', next: NO_ORIGIN, rewrite: NO_ORIGIN },
  ],
  [
    '@vercel/edge',
    { geolocation: 'Requests have no geolocation data.', next: NO_ORIGIN, rewrite: NO_ORIGIN },
  ],
  ['@netlify/blobs', { '*': NO_BLOBS }],
  [
    '@azure/functions',
    { input: NO_BINDINGS, output: NO_BINDINGS, trigger: NO_BINDINGS, 'app.hook': '' },
  ],
  ['express', { static: FILES }],
]);

/** Modules that are functions or emitters have these too. */
const OF_ANY_MODULE = words('default prototype call apply bind on once off removeListener');

function checkOf(specifier: string, { nodeExports }: KnownModules): Check | undefined {
  const node = nodeModuleOf(specifier);
  if (node !== undefined) return hasOnly(`node:${node}`, [...nodeExports[node], ...OF_ANY_MODULE]);
  const lacking = OF_PACKAGES.get(specifier);
  return lacking && hasNot(specifier, lacking);
}

function readsOf({ node }: Import, module: SourceModule, exports: ModuleExports): Reads {
  const reads = new Reads(exports);
  const names = namesOf(module.program);
  const statement = names.parentOf(node);
  const awaited = statement && names.parentOf(statement);
  if (statement?.type === 'CallExpression') reads.use({ node: statement, module, path: [] });
  if (awaited?.type === 'AwaitExpression') reads.use({ node: awaited, module, path: [] });
  for (const specifier of statement?.type === 'ImportDeclaration' ? statement.specifiers : []) {
    const { imported } = specifier.type === 'ImportSpecifier' ? specifier : {};
    const name = imported?.type === 'Identifier' ? imported.name : textOf(imported);
    reads.bind(specifier.local, module, name === undefined || name === 'default' ? [] : [name]);
  }
  return reads;
}

function computedRequireIn(module: SourceModule): readonly MissingMember[] {
  const names = namesOf(module.program);
  const free = names.undeclared.flatMap(({ identifier: node }) =>
    node.name === 'require' ? { node, module } : [],
  );
  const computed = free.filter(({ node }) => {
    const parent = names.parentOf(node);
    return parent?.type === 'CallExpression'
      ? isNamed(parent.callee, 'require') && textOf(parent.arguments[0]) === undefined
      : parent?.type === 'UnaryExpression';
  });
  const first = firstUnguarded(computed, () => false);
  return first
    ? [
        {
          ...first,
          detail:
            'Imports are bundled when the function is saved, so their names must be string ' +
            'literals.',
        },
      ]
    : [];
}

export function missingModules(
  module: SourceModule,
  exports: ModuleExports,
  known: KnownModules,
): readonly MissingMember[] {
  if (!mayNeedBuild(module.javascript)) return [];
  const missing = usesOf(module).imports.flatMap((imported) => {
    const [detail, check] = [
      known.refusalOf(imported.specifier, module),
      checkOf(imported.specifier, known),
    ];
    if (detail === undefined)
      return check ? missingAmong(readsOf(imported, module, exports).all, check) : [];
    const first = firstUnguarded([{ node: imported.node, module }], () => false);
    return first ? { ...first, detail } : [];
  });
  return [...missing, ...computedRequireIn(module)];
}
