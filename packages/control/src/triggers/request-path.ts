/**
 * A path into the `request` of an HTTP endpoint, such as `request.body.events[0].id`.
 */
import { namesInStep } from '@stormglass/core';

const WITH_MEMBERS: ReadonlySet<string> = new Set(['params', 'query', 'headers']);
const WHOLE: ReadonlySet<string> = new Set(['method', 'path', 'text']);

/** The steps after `request`, for `valueAtSteps`; `undefined` if no request has such a part. */
export function parseRequestPath(path: string): readonly string[] | undefined {
  const [, part = '', dot, rest = ''] =
    /^(?:request\.)?(\w+)(?:(\.)|(?=\[)|$)(.*)$/su.exec(path) ?? [];
  const steps = dot === undefined && rest === '' ? [] : rest.split('.');
  if (steps.includes('')) return undefined;
  if (part === 'body') return [part, ...steps];
  if (WHOLE.has(part)) return steps.length === 0 ? [part] : undefined;
  // These parts are flat, so a further dot belongs to the name.
  const [name = '', ...more] = dot === undefined ? namesInStep(rest) : [rest];
  if (!WITH_MEMBERS.has(part) || name === '' || more.length > 0) return undefined;
  return [part, part === 'headers' ? name.toLowerCase() : name];
}
