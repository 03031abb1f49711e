/**
 * Decides which of a source's functions is called, and how: the first of the module forms that fits
 * (docs/functions.md#module-forms).
 */
import { fail, type Result, succeed } from '@stormglass/core';
import type { AnyNode, Function as FunctionNode, Node, Pattern } from 'acorn';
import { type Exports, ITSELF, ModuleExports, type Value } from './module-exports.ts';
import { isFunctionNode, isNamed, keyOf, nodesOf, placeOf } from './parse-module.ts';
import { readSignature, type Signature } from './read-signature.ts';
import type { SourceFiles } from './source-files.ts';
import type { SourceModule } from './source-module.ts';

export interface FoundEntry extends Signature {
  /** Absent for the default export of a module, and for `module.exports` itself. */
  readonly exportName: string | undefined;
  /** It is `main` of a source that exports nothing. */
  readonly isUnexported: boolean;
  readonly isHandler: boolean;
  readonly takesCallback: boolean;
  /** The parameter `cloud`, if it is in the source itself. */
  readonly cloud: AnyNode | undefined;
}

/** A handler always gets `cloud`, in its context. Without such a parameter it counts as one after the others. */
const HANDLER_PARAMETERS = 3;
const RESPONSE_NAME = /^_?(?:res|resp|response|reply)$/u;
const RESPONSE_METHODS = /^(?:send\w*|json|end|status|write(?:Head)?|setHeader|redirect)$/u;
const CONTEXT_METHODS = /^(?:succeed|fail|done)$/u;
const NO_FUNCTION = /^(?:\w*Literal|ObjectExpression|ArrayExpression|Class\w+)$/u;

function refuse(detail: string, at?: { node: Node; module: SourceModule }): Result<never> {
  const place = at && { ...placeOf(at.node), file: at.module.file };
  return fail({ type: 'unsupported-signature', detail, ...place });
}

const targetOf = (pattern: Pattern): Pattern =>
  pattern.type === 'AssignmentPattern' ? pattern.left : pattern;

const isCloud = (pattern: Pattern): boolean => isNamed(targetOf(pattern), 'cloud');

/** The first call of such a method on the function's second parameter, beside `cloud`. */
function callOnSecond(node: FunctionNode, methods: RegExp, names = /./u): AnyNode | undefined {
  const second = node.params.filter((one) => !isCloud(one)).map(targetOf)[1];
  if (second?.type !== 'Identifier' || !names.test(second.name)) return undefined;
  const isSecond = (one: AnyNode): boolean => isNamed(one, second.name);
  return nodesOf(node.body, (one) => !isFunctionNode(one) || !one.params.some(isSecond)).find(
    (one) =>
      one.type === 'CallExpression' &&
      one.callee.type === 'MemberExpression' &&
      isSecond(one.callee.object) &&
      methods.test(keyOf(one.callee) ?? ''),
  );
}

function refuseUncallable(node: FunctionNode, module: SourceModule): Result<never> | undefined {
  if (node.generator) {
    const detail = 'A generator cannot be run. Write a function that returns its result.';
    return refuse(detail, { node, module });
  }
  const answer = callOnSecond(node, RESPONSE_METHODS, RESPONSE_NAME);
  return (
    answer &&
    refuse(
      'A function cannot answer through `res`. Return the answer: a value, a Response, or {statusCode, headers, body}.',
      { node: answer, module },
    )
  );
}

const callsBack = (node: Node): boolean =>
  isFunctionNode(node) &&
  (node.params.filter((one) => !isCloud(one)).length >= HANDLER_PARAMETERS ||
    callOnSecond(node, CONTEXT_METHODS) !== undefined);

/** No port can bring a function, so one that calls back is a handler whatever its name. */
function mustBeHandler(node: Node): boolean {
  if (!isFunctionNode(node)) return false;
  const third = node.params.filter((one) => !isCloud(one))[2];
  const isCalled = (one: AnyNode): boolean =>
    third?.type === 'Identifier' &&
    one.type === 'CallExpression' &&
    isNamed(one.callee, third.name);
  return nodesOf(node.body).some(isCalled) || callOnSecond(node, CONTEXT_METHODS) !== undefined;
}

function handlerOf(
  exported: Value | undefined,
  exports: ModuleExports,
  exportName = 'handler',
): Result<FoundEntry> {
  const { node, module } = exported === undefined ? {} : exports.follow(exported);
  const own = isFunctionNode(node) ? node : undefined;
  if (node !== undefined && NO_FUNCTION.test(node.type))
    return refuse('The export `handler` is not a function.', exported);
  const refusal = own && module && refuseUncallable(own, module);
  if (refusal !== undefined) return refusal;
  const wrapped =
    node?.type === 'CallExpression' && module !== undefined
      ? node.arguments.map((one) => exports.follow({ node: one, module }).node)
      : [];
  const position = own?.params.findIndex(isCloud) ?? -1;
  return succeed({
    exportName,
    isUnexported: false,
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
    'Write `export default (x) => …`, or export it as `handler`.'
  );
}

function plainOf(name: string, exported: Value, exports: ModuleExports): Result<FoundEntry> {
  const { node, module } = exports.follow(exported);
  if (!isFunctionNode(node)) return refuse(notAFunction(name, exported), exported);
  const refusal = refuseUncallable(node, module);
  if (refusal !== undefined) return refusal;
  const signature = readSignature(node, module.source);
  if (!signature.ok) return fail({ ...signature.failure, file: module.file });
  return succeed({
    ...signature.value,
    exportName: name === ITSELF ? undefined : name,
    isUnexported: false,
    isHandler: false,
    takesCallback: false,
    cloud: module.file === undefined ? node.params.find(isCloud) : undefined,
  });
}

/** A minified bundle builds its exports with calls that have no telling names. */
const mayHideHandler = (all: Exports, { program }: SourceModule): boolean =>
  all.size === 1 &&
  /^(?:Call|Identifier)/u.test(all.get(ITSELF)?.node.type ?? '') &&
  nodesOf(program).some((node) => keyOf(node) === 'handler');

const NO_ENTRY =
  'The source has no default export, no export `handler` and no function `main`. ' +
  'Write `export default` before the function.';

/** Fails with `unsupported-signature`. */
export function findEntry(module: SourceModule, files?: SourceFiles): Result<FoundEntry> {
  const exports = new ModuleExports(files);
  const all = exports.of(module);
  const functions = [...all].filter(([, value]) => isFunctionNode(exports.follow(value).node));
  const isWhole = ([name]: readonly [string, Value]): boolean =>
    name === 'default' || name === ITSELF;
  const whole = functions.find(isWhole);
  if (whole !== undefined) return plainOf(...whole, exports);
  if (all.has('handler')) return handlerOf(all.get('handler'), exports);
  const main = all.size === 0 ? exports.bindingOf(module, 'main') : all.get('main');
  if (main !== undefined) {
    const found = plainOf('main', main, exports);
    return found.ok ? succeed({ ...found.value, isUnexported: all.size === 0 }) : found;
  }
  const [first, second] = functions;
  if (first === undefined && mayHideHandler(all, module)) return handlerOf(undefined, exports);
  const meant = all.has('default') || all.size === 1 ? [...all].findLast(isWhole) : undefined;
  const only = meant ?? (second === undefined ? first : undefined);
  if (only !== undefined && !isWhole(only) && mustBeHandler(exports.follow(only[1]).node))
    return handlerOf(only[1], exports, only[0]);
  if (only !== undefined) return plainOf(...only, exports);
  if (second === undefined) return refuse(NO_ENTRY);
  const names = functions.map(([name]) => name);
  const listed = `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
  return refuse(
    `The source exports ${listed}. Say which is meant: make it the default export, or call it \`main\`.`,
    second[1],
  );
}
