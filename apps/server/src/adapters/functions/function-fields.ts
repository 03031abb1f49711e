/**
 * The rules for `packages`, `files`, `blobs` and `env` that their schema does not state.
 */
import { posix } from 'node:path';
import {
  BLOBS_MAX,
  type FunctionBody,
  JAVASCRIPT_MEMORY_MB_MAX,
  SOURCE_LENGTH_MAX,
} from '@stormglass/contract';
import { type FunctionDraft, shown } from '@stormglass/control';
import { type Failure, isAdapted, NAME_PATTERN } from '@stormglass/core';

const PATH_LENGTH_MAX = 512;
const ENV_LENGTH_MAX = 64 * 1024;

const invalid = (detail: string): Failure => ({ type: 'invalid-request', detail });

function checkPaths(field: 'files' | 'blobs', body: FunctionBody): Failure | undefined {
  const seen = new Set<string>();
  for (const file of Object.keys(body[field] ?? {})) {
    const path = posix.normalize(file);
    if (file.length > PATH_LENGTH_MAX || /^\/|[\\\p{Cc}]|(?:^|\/)\.{0,2}$/u.test(file))
      return invalid(
        `A key of \`${field}\` must be a path from the source's folder, such as ` +
          `lib/money.js; got ${shown(file)}.`,
      );
    if (seen.has(path)) return invalid(`Two keys of \`${field}\` refer to ${shown(path)}.`);
    seen.add(path);
  }
  return undefined;
}

function checkEnv(env: FunctionBody['env'] = {}): Failure | undefined {
  if (JSON.stringify(env).length > ENV_LENGTH_MAX)
    return invalid(
      `\`env\` may have at most ${ENV_LENGTH_MAX / 1024} KB. Put larger settings into keys.`,
    );
  for (const [name, value] of Object.entries(env)) {
    if (typeof value !== 'string' && !NAME_PATTERN.test(value.$secret))
      return invalid(
        `${shown(name)} of \`env\` names ${shown(value.$secret)}, which is not a valid secret name.`,
      );
  }
  return undefined;
}

async function checkPackages(packages: FunctionBody['packages']): Promise<Failure | undefined> {
  if (packages === undefined) return undefined;
  const { isRangeOrTag } = await import('@stormglass/functions/packages');
  const [name, range] = Object.entries(packages).find(([, one]) => !isRangeOrTag(one)) ?? [];
  if (name === undefined) return undefined;
  const detail =
    `${shown(name)} of \`packages\` must be a version, a range or a tag; got ` +
    `${shown(range)}. Packages come from the registry only.`;
  return { ...invalid(detail), package: name };
}

async function checkProject(project: FunctionBody['project']): Promise<Failure | undefined> {
  if (project?.lock === undefined && project?.packages === undefined) return undefined;
  const wrong = (await import('@stormglass/functions/packages')).findLockError(project);
  return wrong === undefined
    ? undefined
    : invalid(`${shown(wrong)} of \`project.lock\` is not a version of a package in the registry.`);
}

function refusalInPython({ form, files = {}, blobs = {} }: FunctionBody): Failure | undefined {
  if (Object.keys(blobs).length > BLOBS_MAX)
    return invalid(
      `A function may have at most ${BLOBS_MAX} \`blobs\`. Pack small files into an archive.`,
    );
  const paths = new Set(Object.keys({ ...files, ...blobs }).map((path) => posix.normalize(path)));
  const isInFile = (path: string): boolean =>
    path.includes('/') && (paths.has(posix.dirname(path)) || isInFile(posix.dirname(path)));
  const inner = paths.values().find(isInFile);
  if (inner !== undefined)
    return invalid(`The folder of ${shown(inner)} is also listed as a file of the function.`);
  return isAdapted(form) && form !== 'lambda-1.0'
    ? invalid(
        `Python has the forms ports, lambda, lambda-1.0, openlambda and cloudburst, but not ${form}.`,
      )
    : undefined;
}

async function refusalInJavaScript(body: FunctionBody): Promise<Failure | undefined> {
  const { form, memoryMb = 0 } = body;
  if (form === 'openlambda' || form === 'cloudburst')
    return invalid(`The form ${form} needs "language": "python".`);
  const field = (['hashes', 'blobs'] as const).find((one) => body[one] !== undefined);
  if (field !== undefined) return invalid(`\`${field}\` needs "language": "python".`);
  if (memoryMb > JAVASCRIPT_MEMORY_MB_MAX)
    return invalid(
      `\`memoryMb\` must be at most ${JAVASCRIPT_MEMORY_MB_MAX}, unless the function is Python.`,
    );
  return (await checkPackages(body.packages)) ?? checkProject(body.project);
}

export const checkFields = async (body: FunctionBody): Promise<Failure | undefined> =>
  checkPaths('files', body) ??
  checkPaths('blobs', body) ??
  checkEnv(body.env) ??
  (body.language === 'python' ? refusalInPython(body) : refusalInJavaScript(body));

/** @param draft has only the files that it imports */
export function checkSize({
  source,
  files = {},
}: Pick<FunctionDraft, 'source' | 'files'>): Failure | undefined {
  const length = Object.values(files).reduce((sum, text) => sum + text.length, source.length);
  if (length <= SOURCE_LENGTH_MAX) return undefined;
  return invalid(
    `The source and the files that it imports have ${Math.ceil(length / 1024)} KB, and the ` +
      `limit is ${SOURCE_LENGTH_MAX / 1024} KB. Import libraries as packages, and put data ` +
      'into keys.',
  );
}
