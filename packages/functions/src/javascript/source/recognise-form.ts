/**
 * Tells from a function's text which platform it was written for. A function that can run with ports keeps
 * doing so: a rule asks for something that no port can bring, or for a platform's own signature. A rule that
 * finds only a likeness says so, and `weigh-guess.ts` decides.
 */
import type { AdaptedForm } from '@stormglass/core';
import type { AnyNode } from 'acorn';
import { isCloud, nameOf, parametersOf } from './find-entry.ts';
import type { ModuleExports, Value } from './module-exports.ts';
import { type OwnFunction, usesOfParameter, VALUE_USE } from './parameter-uses.ts';
import { isFunctionNode, isNamed, keyOf, nodesOf, textOf } from './parse-module.ts';
import type { SourceModule } from './source-module.ts';

/** A function's first two parameters, with their uses on a line each. */
export interface Shape {
  /** The name of the export, then that of the function itself. */
  readonly titles: readonly string[];
  readonly count: number;
  readonly first: string;
  readonly second: string;
  readonly isFirstDestructured: boolean;
  /** A parameter has no name, so the function cannot run with ports. */
  readonly lacksPorts: boolean;
  /** The first has a default value other than `{}`. */
  readonly hasFirstDefault: boolean;
  /** The parameters as they are written, with their types. */
  readonly signature: string;
  readonly ofFirst: string;
  readonly ofSecond: string;
  readonly text: string;
  /** The export is a call that takes the function, and may add to its arguments. */
  readonly isWrapped?: boolean;
}

export function shapeOf(name: string, own: OwnFunction, exports: ModuleExports): Shape {
  const { node, module } = own;
  const parameters = parametersOf(node);
  const [first = '', second = ''] = parameters.map((parameter) =>
    nameOf(parameter).replace(/^_+/u, ''),
  );
  const written = node.params.find((param) => !isCloud(param));
  const fallback = written?.type === 'AssignmentPattern' ? written.right : undefined;
  return {
    titles: [name, node.id?.name ?? ''],
    count: parameters.length,
    first,
    second,
    isFirstDestructured: parameters[0]?.type === 'ObjectPattern',
    lacksPorts: parameters.some(({ type }) => type !== 'Identifier'),
    hasFirstDefault:
      fallback !== undefined &&
      (fallback.type !== 'ObjectExpression' || fallback.properties.length > 0),
    signature: module.source.slice(node.start, node.body.start),
    ofFirst: usesOfParameter(own, 0, exports).join('\n'),
    ofSecond: usesOfParameter(own, 1, exports).join('\n'),
    text: module.javascript.slice(node.start, node.end),
  };
}

const REQUEST = /^req(?:uest)?$/u;
const CONTEXT = /^(?:context|ctx)$/u;

/** Whether the function's text names the parameter only to declare it. */
const isUnused = (name: string, { text }: Shape): boolean =>
  text.split(new RegExp(`\\b${name}\\b`, 'u')).length <= 2;

const OF_EXPRESS = new RegExp(
  String.raw`^(?:(?:send\w*|jsonp?|end|status|write(?:Head)?|set(?:Header)?|header|append|type` +
    String.raw`|contentType|redirect|location|(?:clearC|c)ookie|attachment|format|render|download)\(\)|pipe\(…\))$`,
  'mu',
);

const RESPONSE = /^(?:res|resp|response|reply)$/u;

const takesResponse = ({ second, ofSecond }: Shape): boolean =>
  RESPONSE.test(second) && OF_EXPRESS.test(ofSecond);

/** `res` is only handed to an app or a library. */
const handsOnResponse = ({ first, second, ofFirst, ofSecond, text }: Shape): boolean =>
  first === 'req' &&
  RESPONSE.test(second) &&
  ofSecond === '' &&
  !ofFirst.includes(VALUE_USE) &&
  /[\w)]\(req, *res\b/u.test(text.slice(text.indexOf(')')));

const OF_BACKGROUND_CONTEXT = /^(?:eventId|eventType|resource)\b/mu;
const OF_BACKGROUND_DATA = /^(?:metageneration|timeCreated|oldValue|updateMask|eventDim)\b/mu;
const DECODES_DATA = /\b(\w+)\.data\b[^;]{0,20},\s*.base64/u;

/** Google's `(message, context)`. It is exported by name, since the platform asks for one. */
const isBackground = ({ titles, first, second, ofFirst, ofSecond, text }: Shape): boolean =>
  titles[0] !== 'default' &&
  second === 'context' &&
  (OF_BACKGROUND_CONTEXT.test(ofSecond) ||
    (!/^(?!(?:timestamp|params|auth)\b)./mu.test(ofSecond) &&
      (OF_BACKGROUND_DATA.test(ofFirst) || DECODES_DATA.exec(text)?.[1] === first)));

/** Lambda's second argument is never a function. */
const isLegacyBackground = ({ first, second, count, ofSecond }: Shape): boolean =>
  first === 'event' && second === 'callback' && count === 2 && /^\(\)$/mu.test(ofSecond);

const isOpenFaas = (shape: Shape): boolean =>
  CONTEXT.test(shape.second)
    ? /^(?:status|headers)\(\)$/mu.test(shape.ofSecond) ||
      (shape.titles[0] === 'default' && /^(?:succeed|fail)\(\)$/mu.test(shape.ofSecond))
    : shape.first === 'context' &&
      shape.second === 'callback' &&
      (/^\(\)$/mu.test(shape.ofSecond) || isUnused('callback', shape));

/** The names that Azure's templates give to an input. Knative's context has `log.info` too. */
const AZURE_INPUT = /^(?:req(?:uest)?$|my[A-Z]|event(?:Grid|Hub)|timer)/u;

const isAzure = (shape: Shape): boolean =>
  CONTEXT.test(shape.first) &&
  (/^(?:(?:log|done|res\.\w+)\(\)|bindingData\b.*)$/mu.test(shape.ofFirst) ||
    (AZURE_INPUT.test(shape.second) && /^log\.\w+\(\)$/mu.test(shape.ofFirst)) ||
    (shape.second === 'req' && shape.count === 2 && isUnused(shape.first, shape)) ||
    // A function with ports may pass its changed context on.
    (/^(?:res|bindings)\b.*=$/mu.test(shape.ofFirst) &&
      !/(?:\breturn |\.\.\.)(?:context|ctx)\b(?!\.)/u.test(shape.text)));

const NOT_OF_KNATIVE =
  /^(?!(?:method|headers|query|body|rawBody|log|httpVersion\w*|cloud\w*)\b|\(value)./mu;

const isKnative = ({ titles, first, second, count, ofFirst }: Shape): boolean =>
  CONTEXT.test(first) &&
  (/^(?:log\.\w+|cloudEventResponse)\(\)$/mu.test(ofFirst) ||
    (titles.includes('handle') &&
      count <= 2 &&
      /^(?:|body|data|(?:cloud)?event)$/iu.test(second) &&
      !NOT_OF_KNATIVE.test(ofFirst)));

const readsCloudEvent = ({ first, ofFirst }: Shape): boolean =>
  CONTEXT.test(first) && /^cloudevent$/mu.test(ofFirst);

const isFetch = ({ titles, first, ofFirst, text }: Shape): boolean =>
  REQUEST.test(first) &&
  (/^(?:(?:json|text|formData|arrayBuffer|headers\.(?:get|has))\(\)|fetch\(…\))$/mu.test(ofFirst) ||
    (/\bResponse\b/u.test(text) &&
      (titles[0] === 'fetch' || text.includes(`new URL(${first}.url)`))));

/** The exports of Next.js and its like, and those of Cloudflare Pages. */
export const ROUTE_NAME =
  /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|ALL|onRequest(?:Get|Head|Post|Put|Patch|Delete|Options)?)$/u;

const MAKES_RESPONSE = /\bnew \w*Response\b|Response\.(?:json|redirect|next|rewrite)\(/u;

const isRoute = ({ titles: [name = ''], first, text }: Shape): boolean =>
  ROUTE_NAME.test(name) &&
  (name.startsWith('onRequest')
    ? /^(?:|context|ctx)$/u.test(first)
    : REQUEST.test(first) || (/^(?:|context|ctx)$/u.test(first) && MAKES_RESPONSE.test(text)));

/** As at Netlify and Vercel, where a function need not read its request. */
function takesRequest(shape: Shape): boolean {
  const { count, first, second, signature, ofFirst, ofSecond, text } = shape;
  if (
    count === 0 ||
    count > 2 ||
    !(REQUEST.test(first) || (first === '' && !shape.isFirstDestructured))
  )
    return false;
  if (count === 2 && !/^(?:|context|ctx|event)$/u.test(second)) return false;
  return (
    /^(?:next|rewrite|waitUntil|json|log|cookies\.\w+)\(\)$/mu.test(ofSecond) ||
    /:\s*(?:Next)?Request\s*,.*:\s*Context\b|:\s*NextRequest\b/su.test(signature) ||
    ((MAKES_RESPONSE.test(text) ||
      (/:\s*Request\b/u.test(signature) && /\bfetch\(|new URL\(/u.test(text))) &&
      !/^(?!(?:url|method|headers|body|signal|nextUrl|cookies|cf|geo|ip)\b|\()./mu.test(ofFirst))
  );
}

const RETURNS_WEB_RESULT = /(?:\breturn|\bresolve\(|=>)[\s(]*\{\s*(?:statusCode|headers|body)\b/u;

/** A page or an image that needs no parameter. `isBase64Encoded` and `cloud` show that it is no action. */
const isFixedWebAction = ({ titles, count, text }: Shape): boolean =>
  titles[0] === 'main' &&
  count === 0 &&
  RETURNS_WEB_RESULT.test(text) &&
  !/\b(?:isBase64Encoded|cloud)\b/u.test(text);

/** An action always gets an object, so a default value is meant for a port. */
const takesParameters = (shape: Shape): boolean =>
  shape.count === 1 &&
  (shape.isFirstDestructured ||
    (/^(?:params?|parameters|args|msg)$/u.test(shape.first) &&
      !shape.hasFirstDefault &&
      !/^(?:length|\w+\(\))$/mu.test(shape.ofFirst)));

const isOpenWhisk = (shape: Shape): boolean => shape.titles[0] === 'main' && takesParameters(shape);

export type Likeness = 'handed-on' | 'background' | 'cloud-event' | 'web' | 'page';

export interface Guess {
  readonly form: AdaptedForm;
  /** Set if a function with ports may look the same. */
  readonly likeness?: Likeness;
}

const RULES: readonly (readonly [Guess, (shape: Shape) => boolean])[] = [
  [{ form: 'google' }, takesResponse],
  [{ form: 'google' }, isLegacyBackground],
  [{ form: 'google', likeness: 'handed-on' }, handsOnResponse],
  [{ form: 'google', likeness: 'background' }, isBackground],
  [{ form: 'openfaas' }, isOpenFaas],
  [{ form: 'azure' }, isAzure],
  [{ form: 'knative' }, isKnative],
  [{ form: 'knative', likeness: 'cloud-event' }, readsCloudEvent],
  [{ form: 'fetch' }, isFetch],
  [{ form: 'fetch', likeness: 'web' }, isRoute],
  [{ form: 'fetch', likeness: 'web' }, takesRequest],
  [{ form: 'openwhisk' }, isOpenWhisk],
  [{ form: 'openwhisk', likeness: 'page' }, isFixedWebAction],
];

export const guessOf = (shape: Shape): Guess | undefined =>
  RULES.find(([, fits]) => fits(shape))?.[0];

/** The name with which an expression such as `new Hono().get(…)` begins. */
export function makerOf(value: Value, exports: ModuleExports): string {
  let node: AnyNode = exports.follow(value).node;
  while ('callee' in node || node.type === 'MemberExpression') {
    if ('callee' in node && isNamed(node.callee, 'require')) return textOf(node.arguments[0]) ?? '';
    node = 'callee' in node ? node.callee : node.object;
  }
  return node.type === 'Identifier' ? node.name : '';
}

const ROUTER =
  /\b(?:\w*Hono|AutoRouter|itty-router|Elysia|H3|createYoga)\b|\bfetch\s*(?:[:=]|\([^)]*\)\s*\{)/u;

/** The form of an export that is an object, by its methods, or by the router that makes it. */
export function formOfObject(
  value: Value,
  exports: ModuleExports,
  modules: readonly SourceModule[],
): AdaptedForm | undefined {
  const { node } = exports.follow(value);
  if (node.type === 'ObjectExpression') {
    const keys = new Set(node.properties.map((property) => keyOf(property)));
    if (keys.has('fetch') || keys.has('scheduled')) return 'fetch';
    return keys.has('handle') ? 'knative' : undefined;
  }
  if (isFunctionNode(node) || !/^(?:New|Call|Member)Expression$/u.test(node.type)) return undefined;
  return modules.some(({ javascript }) => ROUTER.test(javascript)) ? 'fetch' : undefined;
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
