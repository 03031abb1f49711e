/**
 * A dotted path into the `request` of an HTTP endpoint, such as `request.body.id`.
 */

const WITH_MEMBERS: ReadonlySet<string> = new Set(['params', 'query', 'headers']);
const WHOLE: ReadonlySet<string> = new Set(['method', 'path', 'text']);

/** The steps after `request`; `undefined` if no request has such a part. */
export function parseRequestPath(dotted: string): readonly string[] | undefined {
  const [part = '', ...steps] = dotted.replace(/^request\./u, '').split('.');
  if (steps.includes('')) return undefined;
  if (part === 'body') return [part, ...steps];
  if (WHOLE.has(part)) return steps.length === 0 ? [part] : undefined;
  if (!WITH_MEMBERS.has(part) || steps.length === 0) return undefined;
  // These parts are flat, so a further dot belongs to the name.
  const name = steps.join('.');
  return [part, part === 'headers' ? name.toLowerCase() : name];
}
