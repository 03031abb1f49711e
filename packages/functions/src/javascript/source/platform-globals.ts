/**
 * A module's uses of the globals of other platforms that a build provides.
 */
import type { AnyNode, CallExpression } from 'acorn';
import { namesOf } from './names.ts';
import { isNamed, keyOf, textOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';

/** Only members are provided, so that `typeof Deno` still tells a package that this is not Deno. */
const ALWAYS = ['Deno.env', 'Bun.env', 'Netlify.env', 'awslambda'] as const;
/** These exist only for a source whose function they take. */
export const LISTENING = [
  'Deno.serve',
  'Bun.serve',
  'addEventListener',
  'self.addEventListener',
  'globalThis.addEventListener',
] as const;

export type PlatformGlobal = (typeof ALWAYS)[number] | (typeof LISTENING)[number];

/** The module whose `serve` came before `Deno.serve`. */
export const DENO_SERVER = /^https:\/\/deno\.land\/std(?:@[\d.]+)?\/http\/(?:server|mod)\.ts$/u;

export const DENO_SERVES: readonly string[] = ['serve', 'listenAndServe'];

export const mayUsePlatformGlobals = (javascript: string): boolean =>
  /\b(?:Deno|Bun|Netlify|awslambda|addEventListener)\b/u.test(javascript);

/** Leaves out a global that the module asks for with `typeof`, since it then does without. */
function usesAmong<Name extends string>(
  wanted: readonly Name[],
  { javascript, program }: SourceModule,
): readonly { readonly name: Name; readonly node: AnyNode }[] {
  if (!mayUsePlatformGlobals(javascript)) return [];
  const names = namesOf(program);
  const free = names.undeclared.map(({ identifier }) => identifier);
  const asked = new Set(
    free.flatMap((one) => (names.parentOf(one)?.type === 'UnaryExpression' ? one.name : [])),
  );
  return free.flatMap((identifier) => {
    const parent = names.parentOf(identifier) ?? identifier;
    const member = `${identifier.name}.${keyOf(parent)}`;
    const name = wanted.find((one) => one === identifier.name || one === member);
    if (name === undefined || asked.has(identifier.name)) return [];
    return { name, node: name === member ? parent : identifier };
  });
}

export const platformGlobalsIn = (module: SourceModule): readonly PlatformGlobal[] =>
  usesAmong(ALWAYS, module).map(({ name }) => name);

export interface Listening {
  readonly call: CallExpression;
  readonly module: SourceModule;
  /** The type of event; absent for a call of `serve`. */
  readonly event: string | undefined;
}

const usesOfOlderServe = ({ program }: SourceModule) =>
  program.body
    .flatMap((statement) =>
      statement.type === 'ImportDeclaration' && DENO_SERVER.test(String(statement.source.value))
        ? statement.specifiers
        : [],
    )
    .filter(
      (specifier) =>
        specifier.type === 'ImportSpecifier' &&
        DENO_SERVES.some((name) => isNamed(specifier.imported, name)),
    )
    .flatMap(({ local }) => namesOf(program).readsOf(local))
    .map((node) => ({ name: 'Deno.serve', node }));

/** The calls of `addEventListener`, `Deno.serve` and `Bun.serve`. */
export const listeningIn = (module: SourceModule): readonly Listening[] =>
  [...usesAmong(LISTENING, module), ...usesOfOlderServe(module)].flatMap(({ name, node }) => {
    const call = namesOf(module.program).parentOf(node);
    if (call?.type !== 'CallExpression' || call.callee !== node) return [];
    return {
      call,
      module,
      event: name.endsWith('.serve') ? undefined : (textOf(call.arguments[0]) ?? ''),
    };
  });
