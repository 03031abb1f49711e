/**
 * The secrets that functions name, in `env` or as a literal in a call of `cloud.secret` or `cloud.hmac`.
 */
import type { FunctionDraft } from '../catalog/drafts.ts';

const CALL = /\bcloud\.(?:secret|hmac)\(\s*(?<quote>['"`])(?<name>[\w-]{1,64})\k<quote>/gu;

export function secretsNamedBy(functions: readonly FunctionDraft[]): readonly string[] {
  const names = functions.flatMap(({ source, files = {}, env = {} }) => [
    ...Object.values(env).flatMap((value) => (typeof value === 'string' ? [] : value.$secret)),
    ...[source, ...Object.values(files)].flatMap((text) =>
      Array.from(text.matchAll(CALL), ({ groups }) => groups?.['name'] ?? ''),
    ),
  ]);
  return [...new Set(names)].toSorted();
}
