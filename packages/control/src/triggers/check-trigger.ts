/**
 * Checks what the schema of a trigger cannot: its target, its arguments, and the parts of an HTTP endpoint.
 */
import type { HttpTrigger, triggerBody } from '@stormglass/contract';
import type { DefinitionKind } from '../protocol/program.ts';
import { isRecord, isReference, shown } from '../service/json-values.ts';
import { fail, type Failure, NAME_PATTERN, type Result, succeed } from '@stormglass/core';
import type * as z from 'zod';
import { invalidName } from '../catalog/catalog.ts';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import { bindDagArguments, bindFunctionArguments } from '../catalog/bind-arguments.ts';
import { originOf } from '../service/origin.ts';
import { parsePath } from './path-pattern.ts';
import { parseRequestPath } from './request-path.ts';
import { checkStream } from './streamed-dags.ts';
import { invalidField } from './invalid-field.ts';

export type NamedBody = z.output<typeof triggerBody> & { readonly name: string };

/** Finds what a trigger may name. */
export interface Targets {
  readonly function: (name: string) => FunctionDraft | undefined;
  readonly dag: (name: string) => DagDraft | undefined;
}

/** Limited, because every machine keeps all triggers in memory. */
const ARGUMENTS_LENGTH_MAX = 256 * 1024;

const invalid = (what: string): Failure => ({
  type: 'invalid-request',
  detail: `${what}. Correct it and send the request again.`,
});

const invalidAt = (field: string, what: string): Failure =>
  invalidField(field, invalid(`${field}: ${what}`).detail);

const unexpected = (field: string, expected: string, came: unknown): Failure =>
  invalidAt(field, `expected ${expected}, got ${shown(came)}`);

const mapValues = (record: object, change: (value: unknown) => unknown): object =>
  Object.fromEntries(Object.entries(record).map(([name, value]) => [name, change(value)]));

/** Encodes parameters in the form in which `readBody` passes them to an invocation. */
const encoded = (parameters: unknown): object =>
  mapValues(isRecord(parameters) ? parameters : {}, (value) =>
    isReference(value) ? value : JSON.stringify(value),
  );

function httpFailure({
  path,
  cors,
  idempotencyKey,
  async,
  stream,
}: HttpTrigger): Failure | undefined {
  if (async === true && stream === true)
    return invalidAt(
      'http/async',
      'an endpoint that answers 202 has no response to stream. Set either "async" or "stream"',
    );
  const parsed = parsePath(path);
  if (!parsed.ok) return unexpected('http/path', parsed.expected, path);
  const origin = [cors?.origins ?? []].flat().find((one) => one !== '*' && !originOf(one));
  if (origin !== undefined)
    return unexpected('http/cors/origins', 'origins such as https://shop.example, or *', origin);
  return idempotencyKey === undefined || parseRequestPath(idempotencyKey) !== undefined
    ? undefined
    : unexpected(
        'http/idempotencyKey',
        'a path such as request.body.id or request.headers.x-delivery',
        idempotencyKey,
      );
}

/** Makes every parameter optional, because the trigger's caller may supply the remaining values. */
const withoutRequired = (draft: FunctionDraft) => ({
  ...draft,
  version: 0,
  parameters: draft.parameters.map(({ name }) => ({ name, required: false })),
});

function checkFunction(name: string, args: object, targets: Targets): Result<string> {
  const found = targets.function(name);
  if (found === undefined) {
    const detail = `No function is called ${shown(name)}. Check the name, or create it first.`;
    return fail({ type: 'unknown-function', detail, function: name });
  }
  const bound = bindFunctionArguments(withoutRequired(found), encoded(args));
  return bound.ok ? succeed(found.name) : bound;
}

function checkDag(name: string, args: object, targets: Targets): Result<string> {
  const found = targets.dag(name);
  if (found === undefined)
    return fail({
      type: 'unknown-dag',
      detail: `No DAG is called ${shown(name)}. Check the name, or create it first.`,
      dag: name,
    });
  const flat = Object.entries(args).find(([, parameters]) => !isRecord(parameters));
  if (flat !== undefined)
    return fail(
      unexpected(`arguments/${flat[0]}`, 'the parameters of a node as an object', flat[1]),
    );
  if (Object.keys(args).length === 0) return succeed(found.name);
  const bound = bindDagArguments(
    { ...found, version: 0 },
    mapValues(args, encoded),
    (targetName) => {
      const draft = targets.function(targetName);
      return draft && withoutRequired(draft);
    },
    (targetName) => {
      const draft = targets.dag(targetName);
      return draft && { ...draft, version: 0 };
    },
  );
  return bound.ok ? succeed(found.name) : bound;
}

/** Validates a trigger, and returns its target under its current name. Does not validate the schedule. */
export function checkTrigger(
  body: NamedBody,
  targets: Targets,
): Result<{ readonly kind: DefinitionKind; readonly name: string }> {
  const { dag, http, schedule, key, arguments: args = {} } = body;
  if (!NAME_PATTERN.test(body.name)) return fail(invalidName(body.name));
  const name = dag ?? body.function;
  if (name === undefined || (dag !== undefined && body.function !== undefined))
    return fail(invalid('A trigger needs either "function" or "dag"'));
  if ([http, schedule, key, body.failure].filter((kind) => kind !== undefined).length !== 1)
    return fail(invalid('A trigger needs either "http" or "schedule" or "key" or "failure"'));
  if (key?.prefix.isWellFormed() === false)
    return fail(unexpected('key/prefix', 'text without a lone surrogate', key.prefix));
  const { dag: watchedDag, function: watched } = body.failure ?? {};
  const known =
    watchedDag === undefined
      ? watched !== undefined && checkFunction(watched, {}, targets)
      : checkDag(watchedDag, {}, targets);
  if (known !== false && !known.ok) return known;
  const isStreamedDag = http?.stream === true && dag !== undefined;
  const failure =
    (http && httpFailure(http)) ??
    (isStreamedDag ? checkStream(body.name, dag, targets.dag) : undefined);
  if (failure !== undefined) return fail(failure);
  if (JSON.stringify(args).length > ARGUMENTS_LENGTH_MAX)
    return fail(
      invalid('The arguments of a trigger may have at most 256 KB; pass {"$ref": key} for more'),
    );
  const kind = dag === undefined ? 'function' : 'dag';
  const checked = (kind === 'dag' ? checkDag : checkFunction)(name, args, targets);
  return checked.ok ? succeed({ kind, name: checked.value }) : checked;
}
