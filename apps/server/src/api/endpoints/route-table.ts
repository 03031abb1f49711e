/**
 * Finds the HTTP endpoint of a request. From left to right, a literal segment wins over a parameter, and on
 * one path a named method wins over `ANY`.
 */
import type { HttpTrigger } from '@stormglass/contract';
import { parsePath, parseRequestPath, type Segment, type Trigger } from '@stormglass/control';
import { originsOf } from './cors.ts';

export interface Route {
  readonly trigger: Trigger;
  readonly http: HttpTrigger;
  readonly segments: readonly Segment[];
  /** As browsers send them, or `*`. `undefined` without `cors`. */
  readonly origins: ReadonlySet<string> | undefined;
  readonly idempotencyPath: readonly string[] | undefined;
}

/** The routes of one path, by method. */
export type Routes = ReadonlyMap<string, Route>;

interface Branch {
  readonly routes: Map<string, Route>;
  readonly literals: Map<string, Branch>;
  parameter?: Branch;
  rest?: Branch;
}

const newBranch = (): Branch => ({ routes: new Map(), literals: new Map() });

function routeOf(trigger: Trigger): Route | undefined {
  const { http } = trigger;
  const parsed = http && parsePath(http.path);
  if (http === undefined || parsed?.ok !== true) return undefined;
  const { cors, idempotencyKey } = http;
  return {
    trigger,
    http,
    segments: parsed.segments,
    origins: originsOf(cors),
    idempotencyPath: idempotencyKey === undefined ? undefined : parseRequestPath(idempotencyKey),
  };
}

function childOf(branch: Branch, segment: Segment): Branch {
  if (segment.kind !== 'literal') return (branch[segment.kind] ??= newBranch());
  const child = branch.literals.get(segment.text) ?? newBranch();
  branch.literals.set(segment.text, child);
  return child;
}

interface Search {
  readonly parts: readonly string[];
  /** Whether an endpoint also has all paths below its own. */
  readonly takesSubPaths: (trigger: Trigger) => boolean;
  readonly found: Routes[];
}

function collect(branch: Branch, at: number, search: Search): void {
  const { parts, takesSubPaths, found } = search;
  const addWide = ({ routes }: Branch): void => {
    const wide =
      routes.size === 0 ? [] : [...routes].filter(([, one]) => takesSubPaths(one.trigger));
    if (wide.length > 0) found.push(new Map(wide));
  };
  const part = parts[at];
  if (part === undefined && branch.routes.size > 0) found.push(branch.routes);
  if (part) {
    const literal = branch.literals.get(part);
    if (literal !== undefined) collect(literal, at + 1, search);
    if (branch.parameter !== undefined) collect(branch.parameter, at + 1, search);
    if (branch.rest !== undefined) found.push(branch.rest.routes);
  } else if (branch.rest !== undefined) addWide(branch.rest);
  if (part !== undefined) addWide(branch);
}

const tables = new WeakMap<readonly Trigger[], Branch>();

function tableOf(triggers: readonly Trigger[]): Branch {
  const known = tables.get(triggers);
  if (known !== undefined) return known;
  const root = newBranch();
  for (const route of triggers.flatMap((trigger) => routeOf(trigger) ?? []))
    route.segments.reduce(childOf, root).routes.set(route.http.method, route);
  tables.set(triggers, root);
  return root;
}

/**
 * The paths that match, the best first. Disabled endpoints count, so that their requests reach no other.
 * @param parts the decoded segments of the request's path
 */
export function matchPaths(
  triggers: readonly Trigger[],
  parts: readonly string[],
  takesSubPaths: Search['takesSubPaths'],
): Routes[] {
  const found: Routes[] = [];
  collect(tableOf(triggers), 0, { parts, takesSubPaths, found });
  return found;
}

export function routeFor(paths: readonly Routes[], method: string): Route | undefined {
  for (const routes of paths) {
    const route =
      routes.get(method) ??
      (method === 'HEAD' ? routes.get('GET') : undefined) ??
      routes.get('ANY');
    if (route !== undefined) return route;
  }
  return undefined;
}

export const enabledRoutesOf = (paths: readonly Routes[]): readonly Route[] =>
  paths.flatMap((routes) => [...routes.values()]).filter(({ trigger }) => trigger.enabled);

export function paramsOf({ segments }: Route, parts: readonly string[]): Map<string, string> {
  const params = new Map<string, string>();
  for (const [at, segment] of segments.entries()) {
    if (segment.kind === 'parameter') params.set(segment.name, parts[at] ?? '');
    else if (segment.kind === 'rest') params.set(segment.name, parts.slice(at).join('/'));
  }
  return params;
}
