/**
 * The globals that a source uses without a guard, and that its function does not have.
 */
import { globalNames } from '../calls/known-names.ts';
import { insteadOf } from '../calls/missing-names.ts';
import type { ModuleExports, Value } from '../source/module-exports.ts';
import { namesOf } from '../source/names.ts';
import { keyOf, nodesOf, textOf } from '../source/parse-module.ts';
import type { SourceModule } from '../source/source-module.ts';
import { firstUnguarded, guardOf, isAssigned, isTypeOf } from './guards.ts';
import { type Check, hasNot, hasOnly, type MissingMember, missingAmong } from './member-checks.ts';
import { Reads } from './reads.ts';

interface Use extends Value {
  readonly name: string;
}

const GLOBAL_OBJECT = /^(?:globalThis|self|global)$/u;
const AS_BINDING =
  'If it is a variable, set it in "env". Bindings do not exist: keep data with cloud.';

const OF_GLOBALS: ReadonlyMap<string, Check> = new Map([
  [
    'process',
    hasOnly(
      'The global process',
      ['env', 'versions', 'nextTick'],
      'The module node:process has more.',
    ),
  ],
  ['navigator', hasOnly('navigator', ['userAgent'])],
  ['performance', hasOnly('performance', ['now', 'timeOrigin', 'toJSON'])],
  [
    'crypto',
    hasOnly(
      'The global crypto',
      ['subtle', 'getRandomValues', 'randomUUID'],
      "For Node's, import node:crypto.",
    ),
  ],
  ['require', hasNot('require', { resolve: '', cache: '' })],
]);

/** The undeclared names, and the members of the global object. */
function usesIn(module: SourceModule): readonly Use[] {
  const names = namesOf(module.program);
  return names.undeclared.flatMap(({ identifier }) => {
    const own = { name: identifier.name, node: identifier, module };
    const parent = names.parentOf(identifier);
    if (parent === undefined || !GLOBAL_OBJECT.test(own.name)) return own;
    const isAsked = parent.type === 'BinaryExpression' && parent.operator === 'in';
    const name = isAsked
      ? textOf(parent.left)
      : parent.type === 'MemberExpression' && keyOf(parent);
    return name ? [own, { name, node: parent, module }] : own;
  });
}

const isBare = ({ node }: Use): boolean => node.type === 'Identifier';

const metaIn = (module: SourceModule): readonly Value[] =>
  module.javascript.includes('import.meta')
    ? [...nodesOf(module.program)].flatMap((node) =>
        node.type === 'MetaProperty' && node.meta.name === 'import' ? { node, module } : [],
      )
    : [];

export interface GlobalsContext {
  readonly modules: readonly SourceModule[];
  readonly exports: ModuleExports;
  /** The globals that this function has beside the usual ones. One such as `Deno.env` is only that member. */
  readonly provided: readonly string[];
  /** It listens for events, and so may take any name for a binding. */
  readonly isServiceWorker: boolean;
  /** It imports a package only to run it, which may define any name. */
  readonly mayHaveOthers: boolean;
}

function detailOf({ name, node, module }: Use, { isServiceWorker }: GlobalsContext): string {
  const member = keyOf(namesOf(module.program).parentOf(node) ?? node);
  if (/^(?:Deno|Bun|Netlify)$/u.test(name) && member !== undefined)
    return `${name}.${member} does not exist here. ${insteadOf.get(name) ?? ''}`.trim();
  const advice = insteadOf.get(name) ?? (isServiceWorker ? AS_BINDING : '');
  return `${name} does not exist here. ${advice}`.trim();
}

export function missingGlobals(context: GlobalsContext): readonly MissingMember[] {
  const { modules, exports, provided, mayHaveOthers } = context;
  const all = modules.flatMap(usesIn);
  const known = new Set([...globalNames, ...provided]);
  for (const use of all)
    if (isAssigned(use) && (!isBare(use) || use.module.program.sourceType === 'script'))
      known.add(use.name);
  const isMissing = ({ name, node, module }: Use): boolean =>
    !known.has(name) &&
    !(name in Object.prototype) &&
    !known.has(`${name}.${keyOf(namesOf(module.program).parentOf(node) ?? node)}`);
  const missing = all.filter(isMissing);
  const metas = modules.flatMap(metaIn);
  // Code that has found one platform then uses its other names.
  const isForOthers = guardOf([
    ...missing.filter((use) => !isBare(use) || isTypeOf(use)),
    ...all.filter(({ name }) => name === 'navigator'),
    ...metas,
  ]);
  const isForOtherGlobals = guardOf(missing.filter(isTypeOf));
  const names = [...Map.groupBy(missing, ({ name }) => name)].flatMap(([name, uses]) => {
    const isOfPlatforms = insteadOf.has(name);
    if (!isOfPlatforms && (mayHaveOthers || !uses.some(isBare))) return [];
    const own = uses.filter((use) => !isBare(use) || isTypeOf(use) || !isForOthers(use));
    const first = firstUnguarded(own, (use) => !isBare(use));
    return first ? { ...first, detail: detailOf(first, context) } : [];
  });
  const membersOf = (uses: readonly Value[], check: Check): readonly MissingMember[] => {
    const reads = new Reads(exports);
    for (const use of uses) reads.use({ ...use, path: [] });
    return missingAmong(reads.all, check);
  };
  const members = [...OF_GLOBALS].flatMap(([name, check]) =>
    membersOf(
      all.filter((use) => use.name === name),
      check,
    ),
  );
  return [
    ...names,
    ...members.filter((member) => !isForOtherGlobals(member)),
    ...membersOf(
      metas,
      hasOnly(
        'import.meta',
        ['main'],
        'A function has no files. Its variables are in process.env.',
      ),
    ),
  ];
}
