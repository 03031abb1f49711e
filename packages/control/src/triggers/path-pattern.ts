/**
 * The path of an HTTP endpoint, such as `/orders/{id}`.
 */

/** `rest` is a last `{name+}`, which takes one segment or more. */
export type Segment =
  | { readonly kind: 'literal'; readonly text: string }
  | { readonly kind: 'parameter' | 'rest'; readonly name: string };

export type ParsedPath =
  | { readonly ok: true; readonly segments: readonly Segment[] }
  | { readonly ok: false; readonly expected: string };

export const SPACES_SEGMENT = 's';
export const LAMBDA_SEGMENT = '2015-03-31';
export const RESUME_SEGMENT = 'resume';
const RESERVED: ReadonlySet<string> = new Set([SPACES_SEGMENT, RESUME_SEGMENT, LAMBDA_SEGMENT]);

const PARAMETER = /^\{(?<name>[\p{L}_$][\p{L}\p{N}_$-]*)(?<rest>\+)?\}$/u;

/** The segments of a path that begins with a slash, still encoded. A last slash is ignored. */
export function splitPath(path: string): string[] {
  const parts = path.slice(1).split('/');
  if (parts.at(-1) === '') parts.pop();
  return parts;
}

/** `undefined` if the percent-encoding is broken. */
export function decodeSegment(part: string): string | undefined {
  try {
    return part.includes('%') ? decodeURIComponent(part) : part;
  } catch {
    return undefined;
  }
}

/** @param parts the decoded segments of a request's path */
export const isReserved = (parts: readonly string[]): boolean =>
  parts.length > 1 && RESERVED.has(parts[0] ?? '');

/** Parses a segment. If it is invalid, returns a description of what was expected. */
function segmentOf(part: string): Segment | string {
  const { name, rest } = PARAMETER.exec(part)?.groups ?? {};
  if (name !== undefined) return { kind: rest === undefined ? 'parameter' : 'rest', name };
  if (/[{}]|^[:*]/u.test(part))
    return 'a parameter as a whole segment, such as /{id}, or /{rest+} at the end';
  if (/[\s?#\\\p{Cc}\p{Cs}]/u.test(part)) return 'a path without spaces, ?, # and \\';
  const text = decodeSegment(part);
  if (text === undefined) return 'two hexadecimal digits of UTF-8 after each %';
  return /^\.{0,2}$/u.test(text) ? 'a path without //, /./ and /../' : { kind: 'literal', text };
}

export function parsePath(path: string): ParsedPath {
  const refuse = (expected: string): ParsedPath => ({ ok: false, expected });
  if (!path.startsWith('/')) return refuse('a path that begins with /');
  const segments: Segment[] = [];
  for (const part of splitPath(path)) {
    const segment = segmentOf(part);
    if (typeof segment === 'string') return refuse(segment);
    if (segments.at(-1)?.kind === 'rest') return refuse('{name+} only at the end');
    if (
      'name' in segment &&
      segments.some((other) => 'name' in other && other.name === segment.name)
    )
      return refuse(`the parameter ${segment.name} only once`);
    segments.push(segment);
  }
  const [first] = segments;
  return first?.kind === 'literal' && RESERVED.has(first.text) && path.includes('/', 1)
    ? refuse('a path outside /s/, /resume/ and /2015-03-31/, which are reserved')
    : { ok: true, segments };
}

/** A string that is equal for any two paths that match the same requests. */
export const shapeOf = (segments: readonly Segment[]): string =>
  JSON.stringify(
    segments.map((segment) => (segment.kind === 'literal' ? [segment.text] : segment.kind)),
  );
