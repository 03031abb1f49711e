/**
 * Matches a request's path against the `route` of an Azure function, such as `users/{id:int?}`. The syntax is
 * ASP.NET's.
 */
import type { Call } from './serve.ts';

type Check = (value: string) => boolean;
type Params = Record<string, string>;

interface Segment {
  readonly pattern: RegExp;
  readonly parameters: readonly Parameter[];
}

interface Parameter {
  readonly name: string;
  readonly isRest: boolean;
  readonly isOptional: boolean;
  readonly fallback: string | undefined;
  readonly checks: readonly Check[];
}

const WHOLE = /^[+-]?\d+$/u;
const NUMBER = /^[+-]?(?:[\d,]+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/iu;

const isBetween = (value: number, low: number, high: number) => value >= low && value <= high;

function checkOf(name: string, argument = ''): Check {
  const [first = 0, second = first] = argument.split(',').map(Number);
  const matching = (pattern: RegExp) => (value: string) => pattern.test(value);
  const whole = (low: number, high: number) => (value: string) =>
    WHOLE.test(value) && isBetween(Number(value), low, high);
  const long = (low: number, high: number) => (value: string) => isBetween(value.length, low, high);
  const checks: Readonly<Record<string, () => Check>> = {
    alpha: () => matching(/^[a-z]*$/iu),
    bool: () => matching(/^(?:true|false)$/iu),
    datetime: () => (value) => !WHOLE.test(value) && !Number.isNaN(Date.parse(value)),
    decimal: () => matching(NUMBER),
    double: () => matching(NUMBER),
    float: () => matching(NUMBER),
    guid: () => matching(/^[{(]?[\da-f]{8}(?:-?[\da-f]{4}){3}-?[\da-f]{12}[)}]?$/iu),
    int: () => whole(-(2 ** 31), 2 ** 31 - 1),
    length: () => long(first, second),
    long: () => whole(-(2 ** 63), 2 ** 63),
    max: () => whole(-Infinity, first),
    maxlength: () => long(0, first),
    min: () => whole(first, Infinity),
    minlength: () => long(first, Infinity),
    range: () => whole(first, second),
    // .NET allows escapes that the flag `u` refuses.
    regex: () => matching(new RegExp(argument.replaceAll(/([{}[\]])\1/gu, '$1'), 'i')),
    required: () => long(1, Infinity),
  };
  const check = Object.hasOwn(checks, name) ? checks[name]?.() : undefined;
  if (check === undefined) throw new TypeError(`A route has no constraint ${name}.`);
  return check;
}

const BRACES = String.raw`\{(?:[^{}]|\{\{|\}\})*\}`;
const CONSTRAINT = /:(\w+)(?:\((.*?)\)(?=$|:\w))?/gu;

function parameterOf(text: string): Parameter {
  const [, stars, name = '', constraints = '', fallback, mark] =
    /^\{(\*{1,2})?([^:=?]+)(.*?)(?:=([^()]*)|(\?))?\}$/su.exec(text) ?? [];
  const isRest = stars !== undefined;
  const checks = Array.from(constraints.matchAll(CONSTRAINT), ([, kind = '', argument]) =>
    checkOf(kind.toLowerCase(), argument),
  );
  return { name, isRest, isOptional: isRest || (fallback ?? mark) !== undefined, fallback, checks };
}

function segmentOf(text: string): Segment {
  const pieces = text.split(new RegExp(`(${BRACES})`, 'u'));
  const parameters = pieces.filter((_, at) => at % 2 === 1).map(parameterOf);
  const source = pieces.map((piece, at) =>
    at % 2 === 1 ? '(.+)' : piece.replaceAll(/[$()*+.?[\\\]^{|}]/gu, String.raw`\$&`),
  );
  return { pattern: new RegExp(`^${source.join('')}$`, 'isu'), parameters };
}

interface Part {
  readonly text: string;
  /** The endpoint's own path has this text, so it is no parameter's value. */
  readonly isFixed: boolean;
}

function paramsOf(segments: readonly Segment[], parts: readonly Part[]): Params | undefined {
  const hasRest = segments.at(-1)?.parameters[0]?.isRest === true;
  if (parts.length > segments.length && !hasRest) return undefined;
  const params: Params = {};
  for (const [at, { pattern, parameters }] of segments.entries()) {
    const own = parts.slice(at, parameters[0]?.isRest === true ? undefined : at + 1);
    if (own.length === 0 && parameters[0]?.isOptional !== true) return undefined;
    if (parameters.length > 0 && own[0]?.isFixed === true) return undefined;
    const values = own.length === 0 ? [] : pattern.exec(own.map(({ text }) => text).join('/'));
    if (values === null) return undefined;
    for (const [index, { name, fallback, checks }] of parameters.entries()) {
      const value = values[index + 1] ?? fallback;
      if (value === undefined) continue;
      if (!checks.every((check) => check(value))) return undefined;
      params[name] = value;
    }
  }
  return params;
}

/**
 * Throws for a constraint that ASP.NET lacks. The matcher gives the route's parameters, or `undefined`. The
 * route begins within the endpoint's path or below it, and that path may replace its first literal segments.
 */
export function matcherOf(route: string): (url: URL, call: Call) => Params | undefined {
  const segments = (route.match(new RegExp(`(?:${BRACES}|[^/{])+`, 'gu')) ?? []).map(segmentOf);
  const first = segments.findIndex(({ parameters }) => parameters.length > 0);
  const fromFirstParameter = first === -1 ? [] : segments.slice(first);
  return ({ pathname }, { ownSegments }) => {
    const parts = pathname
      .split('/')
      .filter((text) => text !== '')
      .map((text, at) => ({
        text: decodeURIComponent(text),
        isFixed: ownSegments[at]?.startsWith('{') === false,
      }));
    const starts = Array.from({ length: ownSegments.length + 1 }, (_, start) => parts.slice(start));
    return [segments, fromFirstParameter]
      .flatMap((tried) => starts.map((rest) => paramsOf(tried, rest)))
      .find((params) => params !== undefined);
  };
}
