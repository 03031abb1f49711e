/**
 * The variants of the form `fetch` beside a Worker's: functions that get a context, functions that are named
 * after their methods, and sources that listen in place of exporting.
 */
import type { AnyNode } from 'acorn';
import {
  type ChosenExport,
  functionOf,
  isCloud,
  type NamedEntry,
  NO_FUNCTION,
} from './find-entry.ts';
import type { AdapterSettings } from './found-entry.ts';
import { type Exports, ITSELF, type ModuleExports, type Value } from './module-exports.ts';
import { isFunctionNode, keyOf, nodesOf, textOf } from './parse-module.ts';
import { type Listening, listeningIn } from './platform-globals.ts';
import { ROUTE_NAME, type Shape } from './possible-forms.ts';
import type { SourceModule } from './source-module.ts';

/** The headers in which platforms give the caller's address. */
const ADDRESS_HEADERS = ['cf-connecting-ip', 'x-nf-client-connection-ip'];

/** A request gains such a header only if the function names it, since others pass their headers on. */
export const addressHeadersOf = (modules: readonly SourceModule[]): readonly string[] =>
  ADDRESS_HEADERS.filter((name) =>
    modules.some(({ javascript }) => javascript.toLowerCase().includes(name)),
  );

export const memberOf = ({ node, module }: Value, key: string): Value | undefined => {
  const found =
    node.type === 'ObjectExpression' && node.properties.find((property) => keyOf(property) === key);
  return found && 'value' in found ? { node: found.value, module } : undefined;
};

/** The functions among the arguments of a listening call. */
export const listenersOf = (
  { call, module }: Listening,
  exports: ModuleExports,
): readonly Value[] =>
  call.arguments
    .map((node) => exports.follow({ node, module }))
    .map((given) => memberOf(given, 'handler') ?? memberOf(given, 'fetch') ?? given)
    .map((given) => functionOf(given, exports))
    .filter(({ node }) => isFunctionNode(node));

const isUnconditional = ({ call, module }: Listening): boolean =>
  nodesOf(
    module.program,
    ({ type }) => !/Function|^If|^Try|^Logical|^Conditional/u.test(type),
  ).some((node) => node === call);

/** The call that takes the source's function, unless an export is meant. */
export function listeningAmong(
  modules: readonly SourceModule[],
  all: Exports,
  named: NamedEntry,
): Listening | undefined {
  if (named.export !== undefined || (named.form ?? 'fetch') !== 'fetch') return undefined;
  return modules
    .flatMap(listeningIn)
    .filter(({ event = 'fetch' }) => event === 'fetch' || event === 'scheduled')
    .find((one) => all.size === 0 || (!all.has('default') && isUnconditional(one)));
}

/** The exports that are named after a method. */
export const routesAmong = (all: Exports, exports: ModuleExports): readonly ChosenExport[] =>
  [...all].flatMap(([name, value]) =>
    ROUTE_NAME.test(name) && !NO_FUNCTION.test(exports.follow(value).node.type)
      ? { name, value, isUnexported: false }
      : [],
  );

function routeOf({ name, value }: ChosenExport, exports: ModuleExports) {
  const node = value && functionOf(value, exports).node;
  const position = isFunctionNode(node) ? node.params.findIndex(isCloud) : -1;
  const method = name.replace(/^onRequest|^ALL$/u, '').toUpperCase() || '*';
  return { method, name, cloudPosition: position === -1 ? undefined : position };
}

const textsIn = (node: AnyNode | undefined): readonly string[] =>
  (node?.type === 'ArrayExpression' ? node.elements : [node]).flatMap(
    (one) => textOf(one ?? undefined) ?? [],
  );

const OF_CONTEXT = /^(?:params|geo|ip|cookies|next|waitUntil|log|site|requestId)$/mu;
const OF_ENV = /^[A-Z]/mu;

/** A function by itself gets `env` as a Worker does, unless its signature shows a context there. */
const takesContext = ({ count, second, ofSecond }: Shape, isWrapped: boolean): boolean =>
  count === 2
    ? !OF_ENV.test(ofSecond) &&
      (/^(?:context|ctx|event)$/u.test(second) || (second === '' && OF_CONTEXT.test(ofSecond)))
    : count < 2 && !isWrapped;

interface Subject {
  readonly chosen: ChosenExport;
  /** Absent unless the export is a function whose text is known. */
  readonly shape: Shape | undefined;
  readonly module: SourceModule;
  readonly named: NamedEntry;
}

/** `undefined` for a Worker. With `routes`, the adapter needs all exports. */
export function contextSettingsOf(
  { chosen, shape, module, named }: Subject,
  exports: ModuleExports,
): Omit<AdapterSettings, 'form'> | undefined {
  const { name, value } = chosen;
  const all = exports.of(module);
  if (ROUTE_NAME.test(name) && shape?.second !== 'env') {
    const routes = routesAmong(all, exports).map((one) => routeOf(one, exports));
    // Pages, Astro and SvelteKit have the request in the context.
    const takesOnlyContext =
      name.startsWith('onRequest') ||
      /^(?:context|ctx|event)$/u.test(shape?.first ?? '') ||
      (shape?.isFirstDestructured === true && /^(?:request|params|locals)$/mu.test(shape.ofFirst));
    const isNamed = named.export !== undefined || chosen.isUnexported;
    return { variant: 'context', takesOnlyContext, routes: isNamed ? undefined : routes };
  }
  const isWrapped = value !== undefined && !isFunctionNode(exports.follow(value).node);
  if (name === 'fetch' || shape === undefined || !takesContext(shape, isWrapped)) return undefined;
  const given = name === ITSELF ? undefined : all.get('config');
  const config = given && exports.follow(given);
  const isNetlify =
    /netlify/iu.test(module.source) ||
    (config !== undefined &&
      (memberOf(config, 'path') ?? memberOf(config, 'schedule')) !== undefined);
  return {
    variant: 'context',
    isNetlify,
    paths: textsIn(config && memberOf(config, 'path')?.node),
  };
}
