/**
 * Decides which of a source's functions is called, and how: the first of the module forms that fits
 * (docs/guides/functions.md#module-forms). The forms that need an adapter are in `platform-entry.ts`.
 */
import { fail, type FunctionDefinition, isAdapted, type Result, succeed } from '@stormglass/core';
import type { AnyNode, Function as FunctionNode, Node, Pattern } from 'acorn';
import { type FoundEntry, HANDLER_PARAMETERS, type SavedForm } from './found-entry.ts';
import { type Exports, ITSELF, ModuleExports, type Value } from './module-exports.ts';
import { isFunctionNode, isNamed, keyOf, nodesOf, placeOf } from './parse-module.ts';
import { readSignature } from './read-signature.ts';
import type { SourceFiles } from './source-files.ts';
import type { SourceModule } from './source-module.ts';

/** The export and the form that the author has named, and the form of the version before. */
export type NamedEntry = Pick<FunctionDefinition, 'export' | 'form'> & {
  readonly saved?: SavedForm | undefined;
};

export interface ChosenExport {
  readonly name: string;
  /** `undefined` if the text does not show it. */
  readonly value: Value | undefined;
  readonly isUnexported: boolean;
}

const WRAPPERS_MAX = 5;
const WRAPPED_MAX = 3;
/** The methods of routers and lists take functions too. */
const NO_WRAPPER =
  /^(?:get|post|put|patch|delete|all|route|on\w*|notFound|map|filter|reduce|then)$/u;
const CONTEXT_METHODS = /^(?:succeed|fail|done)$/u;
const BESIDE_EVENT = /^_|^(?:context|ctx|callback|cb)$/u;
export const NO_FUNCTION = /^(?:\w*Literal|ObjectExpression|ArrayExpression|Class\w+)$/u;

export function refuse(detail: string, at?: { node: Node; module: SourceModule }): Result<never> {
  const place = at && { ...placeOf(at.node), file: at.module.file };
  return fail({ type: 'unsupported-signature', detail, ...place });
}

const targetOf = (pattern: Pattern): Pattern =>
  pattern.type === 'AssignmentPattern' ? pattern.left : pattern;

export const isCloud = (pattern: Pattern): boolean => isNamed(targetOf(pattern), 'cloud');

/** The parameters that a platform fills. */
export const parametersOf = (node: FunctionNode): readonly Pattern[] =>
  node.params.filter((param) => !isCloud(param)).map(targetOf);

/** Empty for a destructured parameter. */
export const nameOf = (pattern: Pattern | undefined): string =>
  pattern?.type === 'Identifier' ? pattern.name : '';

/** Whether the function ends a call as Lambda's first runtimes did, through its second parameter. */
function endsByContext(node: FunctionNode): boolean {
  const isSecond = (one: AnyNode): boolean => isNamed(one, nameOf(parametersOf(node)[1]));
  return nodesOf(node.body, (one) => !isFunctionNode(one) || !one.params.some(isSecond)).some(
    (inner) =>
      inner.type === 'CallExpression' &&
      inner.callee.type === 'MemberExpression' &&
      isSecond(inner.callee.object) &&
      CONTEXT_METHODS.test(keyOf(inner.callee) ?? ''),
  );
}

export const GENERATOR =
  'A handler cannot be a generator. Return a Response with a stream, or write `export default async function* (x) {…}`.';

/**
 * The function that gets the arguments. For `wrap(f)` that is the one which `wrap` returns, if the text shows
 * its parameters, and else `f`.
 */
export function functionOf(value: Value, exports: ModuleExports, depth = 0): Value {
  const found = exports.follow(value);
  const { node, module } = found;
  if (node.type !== 'CallExpression' || depth > WRAPPERS_MAX) return found;
  const method = keyOf(node.callee) ?? '';
  if (NO_WRAPPER.test(method)) return found;
  const inner = (child: AnyNode | null | undefined, of = module): Value[] =>
    child ? [functionOf({ node: child, module: of }, exports, depth + 1)] : [];
  const { node: wrapper, module: home } = exports.follow({ node: node.callee, module });
  const body = isFunctionNode(wrapper) ? wrapper.body : undefined;
  const last = body?.type === 'BlockStatement' ? body.body.findLast(isReturn)?.argument : body;
  const returned = isFunctionNode(last ?? undefined) ? inner(last, home) : [];
  // `middy(f).use(…)` has the function in its first call.
  const before = node.callee.type === 'MemberExpression' ? node.callee.object : undefined;
  const first = before?.type === 'CallExpression' ? inner(before) : [];
  const given = (method === 'use' ? [] : node.arguments.slice(0, WRAPPED_MAX)).flatMap((argument) =>
    inner(argument),
  );
  return [...returned, ...first, ...given.toReversed()].find(hasOwnParameters) ?? found;
}

/** Whether `awslambda.streamifyResponse` has made the value, which registers it as a Lambda handler. */
export function isStreamingHandler(value: Value | undefined, exports: ModuleExports): boolean {
  const made = value && exports.follow(value).node;
  return made?.type === 'CallExpression' && keyOf(made.callee) === 'streamifyResponse';
}

const isReturn = (node: AnyNode) => node.type === 'ReturnStatement';

const hasOwnParameters = ({ node }: Value): boolean =>
  isFunctionNode(node) && node.params.every(({ type }) => type !== 'RestElement');

const callsBack = (node: Node): boolean =>
  isFunctionNode(node) && (parametersOf(node).length >= HANDLER_PARAMETERS || endsByContext(node));

/** No port can bring a function, so one that calls back is a handler whatever its name. */
function mustBeHandler(node: FunctionNode): boolean {
  const third = nameOf(parametersOf(node)[2]);
  const isCalled = (candidate: AnyNode): boolean =>
    candidate.type === 'CallExpression' && isNamed(candidate.callee, third);
  return nodesOf(node.body).some(isCalled) || endsByContext(node);
}

function takesEvent(node: FunctionNode): boolean {
  const [first = '', ...others] = parametersOf(node).map(nameOf);
  return /^_?event$/u.test(first) && others.every((name) => BESIDE_EVENT.test(name));
}

export const exportNameOf = (name: string): string | undefined =>
  name === ITSELF ? undefined : name;

export function handlerOf(
  { name, value: exported, isUnexported }: ChosenExport,
  exports: ModuleExports,
): Result<FoundEntry> {
  const { node, module } = exported === undefined ? {} : exports.follow(exported);
  const own = isFunctionNode(node) ? node : undefined;
  if (node !== undefined && NO_FUNCTION.test(node.type))
    return refuse(`The export \`${name}\` is not a function.`, exported);
  if (own?.generator === true) return refuse(GENERATOR, exported);
  const wrapped =
    node?.type === 'CallExpression' && module !== undefined
      ? node.arguments.map((argument) => exports.follow({ node: argument, module }).node)
      : [];
  const position = own?.params.findIndex(isCloud) ?? -1;
  return succeed({
    exportName: exportNameOf(name),
    isUnexported,
    isHandler: true,
    takesCallback: (own === undefined ? wrapped : [own]).some(callsBack),
    parameters: [{ name: 'event', required: false }],
    cloudPosition: position === -1 ? HANDLER_PARAMETERS : position,
    cloud: module?.file === undefined ? own?.params[position] : undefined,
  });
}

function notAFunction(name: string, { node }: Value): string {
  const subject = { default: 'The default export', [ITSELF]: '`module.exports`' }[name];
  if (node.type === 'Identifier' && subject !== undefined)
    return `${subject} \`${node.name}\` is not bound to a function in this source. Export the function itself.`;
  return (
    `${subject ?? `\`${name}\``} is not a function whose parameters can be read. ` +
    'Write `export default (x) => …`, export it as `handler`, or name its "form".'
  );
}

function plainOf(
  { name, value, isUnexported }: ChosenExport,
  exports: ModuleExports,
): Result<FoundEntry> {
  if (value === undefined) return refuse(NO_ENTRY);
  const { node, module } = functionOf(value, exports);
  if (!isFunctionNode(node)) return refuse(notAFunction(name, value), value);
  const signature = readSignature(node, module);
  if (!signature.ok) return fail({ ...signature.failure, file: module.file });
  return succeed({
    ...signature.value,
    exportName: exportNameOf(name),
    isUnexported,
    isHandler: false,
    takesCallback: false,
    cloud: module.file === undefined ? node.params.find(isCloud) : undefined,
  });
}

/** A minified bundle builds its exports with calls that have no telling names. */
const mayHide = (name: string, all: Exports, { program }: SourceModule): boolean =>
  all.size === 1 &&
  /^(?:Call|Identifier)/u.test(all.get(ITSELF)?.node.type ?? '') &&
  nodesOf(program).some((node) => keyOf(node) === name);

const NO_ENTRY =
  'The source has no default export, no export `handler` and no function `main`. ' +
  'Write `export default` before the function.';

export const isWhole = (name: string): boolean => name === 'default' || name === ITSELF;

export const listed = (names: readonly string[]): string =>
  names.join(', ').replace(/, (?=[^,]*$)/u, ' and ');

function namedExport(
  name: string,
  module: SourceModule,
  exports: ModuleExports,
): Result<ChosenExport> {
  const all = exports.of(module);
  const own = name === 'default' && !all.has(name) ? ITSELF : name;
  const isUnexported = all.size === 0;
  const value = isUnexported ? exports.bindingOf(module, own) : all.get(own);
  if (value !== undefined || mayHide(name, all, module))
    return succeed({ name: own, value, isUnexported });
  const names = listed([...all.keys()]) || 'nothing';
  return refuse(`"export" names ${name}, and the source exports ${names}.`);
}

function isTwin(
  value: Value | undefined,
  whole: Value | undefined,
  exports: ModuleExports,
): boolean {
  const [node, other] = [value, whole].map((one) => one && exports.follow(one).node);
  return node === other && isFunctionNode(node) && takesEvent(node) && mustBeHandler(node);
}

/** Fails with `unsupported-signature`. */
export function chooseExport(
  module: SourceModule,
  exports: ModuleExports,
  named?: string,
): Result<ChosenExport> {
  if (named !== undefined) return namedExport(named, module, exports);
  const all = exports.of(module);
  const choose = (name: string) => succeed({ name, value: all.get(name), isUnexported: false });
  const namesOf = (follow: (value: Value) => Value): readonly string[] =>
    [...all].flatMap(([name, value]) => (isFunctionNode(follow(value).node) ? name : []));
  const functions = namesOf((value) => exports.follow(value));
  const usual = functions.find(isWhole) ?? ['handler', 'main'].find((name) => all.has(name));
  // A handler that calls back cannot run with ports, so its name counts even if it is the default export too.
  const twin = functions.find(
    (name) => !isWhole(name) && isTwin(all.get(name), all.get('default'), exports),
  );
  if (usual !== undefined) return choose(twin ?? usual);
  const main = all.size === 0 ? exports.bindingOf(module, 'main') : undefined;
  if (main !== undefined) return succeed({ name: 'main', value: main, isUnexported: true });
  if (functions.length === 0 && mayHide('handler', all, module)) return choose('handler');
  const meant =
    all.has('default') || all.size === 1 ? [...all.keys()].findLast(isWhole) : undefined;
  const names = functions.length > 0 ? functions : namesOf((value) => functionOf(value, exports));
  const [only = [...all.keys()].find((name) => /handler$/iu.test(name)), second] =
    meant === undefined ? names : [meant];
  if (second === undefined) return only === undefined ? refuse(NO_ENTRY) : choose(only);
  return refuse(
    `The source exports ${listed(names)}. Choose one: name it in "export", or make it the ` +
      'default export.',
    all.get(second),
  );
}

/** A default export is never taken for a handler. */
export function isHandler(
  { name, value, isUnexported }: ChosenExport,
  exports: ModuleExports,
): boolean {
  if (name === 'handler' || value === undefined) return true;
  if (isStreamingHandler(value, exports)) return true;
  if (isWhole(name) || isUnexported) return false;
  const { node } = functionOf(value, exports);
  if (!isFunctionNode(node)) return /handler$/iu.test(name);
  return takesEvent(node) || (name !== 'main' && mustBeHandler(node));
}

export function entryOfExport(
  chosen: ChosenExport,
  exports: ModuleExports,
  form: NamedEntry['form'],
): Result<FoundEntry> {
  if (isAdapted(form)) return refuse(`The form ${form} runs only once it is saved on a server.`);
  const asHandler = form === undefined ? isHandler(chosen, exports) : form === 'lambda';
  return (asHandler ? handlerOf : plainOf)(chosen, exports);
}

export type EntryFinder = (
  module: SourceModule,
  files: SourceFiles,
  named: NamedEntry,
) => Result<FoundEntry>;

/** Fails with `unsupported-signature`. */
export const findEntry: EntryFinder = (module, files, named) => {
  const exports = new ModuleExports(files);
  const chosen = chooseExport(module, exports, named.export);
  return chosen.ok ? entryOfExport(chosen.value, exports, named.form) : chosen;
};
