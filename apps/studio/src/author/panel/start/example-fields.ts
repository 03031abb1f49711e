/** The fields of an example that can name a run or tell a repeat, each with its path. Pure. */
import { isRecord } from '../../../base/document/stored-document.ts';
import { pathStep } from '../../../base/document/request-paths.ts';
import type { ExampleRequest } from '../../example/request-example.ts';

export interface ExampleField {
  readonly path: string;
  readonly name: string;
  readonly value: unknown;
}

const DEPTH_MAX = 4;
const FIELDS_MAX = 40;

/** The texts and numbers in a value. */
export function fieldsIn(value: unknown, path: string, name = '', depth = 0): ExampleField[] {
  if (typeof value === 'string' || typeof value === 'number')
    return name === '' ? [] : [{ path, name, value }];
  const members = Array.isArray(value) ? value.slice(0, 1) : isRecord(value) ? value : {};
  return Object.entries(depth < DEPTH_MAX ? members : {})
    .flatMap(([own, member]) =>
      fieldsIn(member, path + pathStep(own), name === '' ? own : `${name}.${own}`, depth + 1),
    )
    .slice(0, FIELDS_MAX);
}

/** @param root the path of the request itself */
export const fieldsOfRequest = (request: ExampleRequest, root: string): ExampleField[] => [
  ...fieldsIn(request.params, `${root}.params`),
  ...fieldsIn(request.body, `${root}.body`),
  ...fieldsIn(request.query, `${root}.query`, 'query'),
  ...fieldsIn(request.headers, `${root}.headers`, 'headers'),
];

/**
 * The field of the request that names the runs, if the endpoint does not drop repeats by it.
 * @param name the field of `runName` among those of the run's arguments
 */
export function undroppedNameOf(
  request: ExampleRequest,
  name: ExampleField | undefined,
  idempotencyKey: string,
): ExampleField | undefined {
  const own = fieldsOfRequest(request, 'request').filter((field) => field.name === name?.name);
  return own.some(({ path }) => path === idempotencyKey.trim()) ? undefined : own[0];
}
