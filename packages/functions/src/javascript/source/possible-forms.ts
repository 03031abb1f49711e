/**
 * Lists the forms that a function's signature allows. Names never choose a form: where they fit another
 * platform, the function is refused until it states its `form`.
 */
import type { AdaptedForm, FunctionForm } from '@stormglass/core';
import type { AnyNode } from 'acorn';
import { nameOf, parametersOf } from './find-entry.ts';
import type { ModuleExports, Value } from './module-exports.ts';
import { type OwnFunction, usesOfParameter } from './parameter-uses.ts';
import { isNamed, keyOf, nodesOf, textOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';

/** A function's first two parameters, with their uses on a line each. */
export interface Shape {
  readonly count: number;
  /** Empty if the parameter is destructured, or missing. */
  readonly first: string;
  readonly second: string;
  readonly isFirstDestructured: boolean;
  readonly ofFirst: string;
  readonly ofSecond: string;
  readonly text: string;
}

export function shapeOf(own: OwnFunction, exports: ModuleExports): Shape {
  const { node, module } = own;
  const parameters = parametersOf(node);
  const [first = '', second = ''] = parameters.map((parameter) =>
    nameOf(parameter).replace(/^_+/u, ''),
  );
  return {
    count: parameters.length,
    first,
    second,
    isFirstDestructured: parameters[0]?.type === 'ObjectPattern',
    ofFirst: usesOfParameter(own, 0, exports).join('\n'),
    ofSecond: usesOfParameter(own, 1, exports).join('\n'),
    text: module.javascript.slice(node.start, node.end),
  };
}

const REQUEST = /^req(?:uest)?$/u;
const CONTEXT = /^(?:context|ctx)$/u;
const RESPONSE = /^(?:res|resp|response|reply)$/u;

/** The exports of Next.js and its like, and those of Cloudflare Pages. */
export const ROUTE_NAME =
  /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|ALL|onRequest(?:Get|Head|Post|Put|Patch|Delete|Options)?)$/u;

/** The platforms that call a function with this export's name and these parameters. */
export function platformsFitting(name: string, shape: Shape): readonly FunctionForm[] {
  const { count, first, second, isFirstDestructured } = shape;
  const fitting: readonly (readonly [FunctionForm, boolean])[] = [
    ['fetch', count === 0 || (REQUEST.test(first) && !RESPONSE.test(second))],
    ['google', RESPONSE.test(second) || /^(?:context|callback)$/u.test(second)],
    ['openfaas', CONTEXT.test(second) || (first === 'context' && second === 'callback')],
    ['azure', CONTEXT.test(first)],
    ['knative', CONTEXT.test(first) || name === 'handle'],
    ['openwhisk', name === 'main' && (count <= 1 || isFirstDestructured)],
  ];
  return fitting.flatMap(([form, fits]) => (fits ? form : []));
}

/** The uses that a `Request` allows, and the port `request` does not. */
const OF_REQUEST = new RegExp(
  String.raw`^(?:(?:url|signal|nextUrl|cf)\b|fetch\(…\)|(?:json|text|formData|arrayBuffer)\(\)` +
    String.raw`|(?:headers|body)\.(?:get\w*|has|entries|keys|pipe\w+)\(\))`,
  'mu',
);
const PASSES_REQUEST_ON =
  /(?:Response\(\s*req(?:uest)?\.body|(?:fromEntries\(|\[\s*\.\.\.)\s*req(?:uest)?\.headers)\s*[,)\]]/u;

/**
 * Whether a function that fits a platform is in doubt. Signatures such as `(request)` and
 * `(question, context)` are too usual for a function with ports to be so.
 */
export function isInDoubt(name: string, shape: Shape): boolean {
  const { count, first, second, isFirstDestructured, ofFirst, text } = shape;
  if (CONTEXT.test(first)) return true;
  if (name === 'main' && count === 1)
    return isFirstDestructured || /^(?:params?|parameters|args|msg)$/u.test(first);
  if (!REQUEST.test(first))
    return second === 'res' || first === 'event' || (name !== 'default' && second === 'context');
  if (count > 1 && /^(?:|res|resp|response|reply|context|ctx|env)$/u.test(second)) return true;
  return (
    OF_REQUEST.test(ofFirst) ||
    PASSES_REQUEST_ON.test(text) ||
    (first === 'req' && /\bResponse\b/u.test(text))
  );
}

/** The name with which an expression such as `new Hono().get(…)` begins. */
export function makerOf(value: Value, exports: ModuleExports): string {
  let node: AnyNode = exports.follow(value).node;
  while ('callee' in node || node.type === 'MemberExpression') {
    if ('callee' in node && isNamed(node.callee, 'require')) return textOf(node.arguments[0]) ?? '';
    node = 'callee' in node ? node.callee : node.object;
  }
  return node.type === 'Identifier' ? node.name : '';
}

const ROUTER = /^(?:\w*Hono|(?:Auto|Itty)?Router|Elysia|H3|createYoga)$/u;

/** The form of an export that is an object, by its methods, or by the router that makes it. */
export function formOfObject(value: Value, exports: ModuleExports): AdaptedForm | undefined {
  const { node } = exports.follow(value);
  if (node.type !== 'ObjectExpression')
    return ROUTER.test(makerOf(value, exports)) ? 'fetch' : undefined;
  const keys = new Set(node.properties.map((property) => keyOf(property)));
  if (keys.has('fetch') || keys.has('scheduled')) return 'fetch';
  return keys.has('handle') ? 'knative' : undefined;
}

const ONLY_IN_1 = /^(?:httpMethod|multiValueQueryStringParameters|resourcePath)$/u;
const ONLY_IN_2 = /^(?:rawPath|rawQueryString|routeKey|http|cookies)$/u;

/** `headers = event.headers`, or `{ headers }` as a pattern. */
const NAMES_HEADERS = /\bheaders\s*=\s*[\w$]+\.headers\b|\bheaders\b[^{};]*\}\s*[=),]/u;

/** Format 2.0 has all names in lower case, so a handler that knows only another spelling is not for it. */
function readsSentSpelling(shape: Shape | undefined, modules: readonly SourceModule[]): boolean {
  if (shape === undefined || !/^headers\b/mu.test(shape.ofFirst)) return false;
  const nodes = modules.flatMap(({ program }) => [...nodesOf(program)]);
  const assigned = new Set<unknown>(
    nodes.map((node) => node.type === 'AssignmentExpression' && node.left),
  );
  const isHeaders = (node: AnyNode): boolean =>
    node.type === 'MemberExpression'
      ? keyOf(node) === 'headers' && isNamed(node.object, shape.first)
      : isNamed(node, 'headers') && NAMES_HEADERS.test(shape.text);
  const names = nodes.flatMap((node) =>
    node.type === 'MemberExpression' && isHeaders(node.object) && !assigned.has(node)
      ? (keyOf(node) ?? [])
      : [],
  );
  const read = new Set(names);
  return names.some((name) => /^[A-Z]/u.test(name) && !read.has(name.toLowerCase()));
}

/**
 * Whether a handler reads fields that only API Gateway's format 1.0 has, and none that only 2.0 has.
 *
 * @param hasFormat2 the version before has that format, which a header's spelling alone does not change
 */
export function readsFormat1(
  shape: Shape | undefined,
  modules: readonly SourceModule[],
  hasFormat2: boolean,
): boolean {
  const isOwn = /^(?:path|resource|multiValueHeaders|requestContext\.identity)\b/mu;
  const readsOwn =
    isOwn.test(shape?.ofFirst ?? '') || (!hasFormat2 && readsSentSpelling(shape, modules));
  if (
    !readsOwn &&
    !modules.some(({ javascript }) => /httpMethod|multiValueQ|resourcePath/u.test(javascript))
  )
    return false;
  const keys = modules.flatMap(({ program }) =>
    [...nodesOf(program)].flatMap((node) => {
      if (node.type === 'MemberExpression') return keyOf(node) ?? [];
      return node.type === 'ObjectPattern'
        ? node.properties.flatMap((property) => keyOf(property) ?? [])
        : [];
    }),
  );
  return (
    (readsOwn || keys.some((key) => ONLY_IN_1.test(key))) &&
    !keys.some((key) => ONLY_IN_2.test(key))
  );
}
