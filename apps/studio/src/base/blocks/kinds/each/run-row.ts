/** The node of a *For each* that is called for each item. */
import type { FormOf, RowForm } from '../../../document/forms.ts';
import { withFailedBlock } from './failed-block.ts';
import type { Done, KeyedItem } from './run.ts';
import { playAdd } from '../add/run.ts';
import { playGet } from '../get/run.ts';
import { playIf } from '../if/run.ts';
import { playMake } from '../make/run.ts';
import { playPut } from '../put/run.ts';
import { playRequest } from '../request/run.ts';
import { playResume } from '../resume/run.ts';
import type { Scope } from '../../code/scope.ts';
import { deadlineAfter } from '../../code/pauses.ts';
import { isUnsafeMethod } from '../../code/send.ts';
import { playDelete } from '../delete/run.ts';
import { playMerge } from '../merge/run.ts';

const SIGN_IN_PATH = /[/_](?:tokens?|login|sign-?in|auth|authenticate|sessions?)\/?["?]/iu;
const CREDENTIAL_NAME = /token|secret|passw|jwt|(?:api|access|private)[_-]?key|session/iu;

// The item passes all blocks of the row, unless an If says No.
export async function playRow(form: FormOf<'row'>, scope: Scope) {
  const { row, isKeyed, retries = 0 } = form;
  const { cloud, results } = scope;
  const keyed: Partial<KeyedItem> = isKeyed ? Object(scope.item) : { item: scope.item };
  const { item, claim } = keyed;
  const earlier = new Map(Object.entries(keyed.done ?? {}));
  const deadlineMs = row.some(({ block }) => block === 'request')
    ? deadlineAfter(form.timeLimitMs)
    : undefined;
  // An item that fails is tried again by a later run, with the same keys.
  const itemKey = claim === undefined ? cloud.invocation.key : await digestOf(claim);
  let [result, hasActed] = [item, false];
  for (const [at, step] of row.entries()) {
    const name = step.firstId ?? step.id;
    const acts = isActing(row, step);
    // Two requests of one item must not share a key.
    const key = `${isSignIn(row, step) ? cloud.invocation.key : itemKey}-${name}`;
    const invocation = { ...cloud.invocation, key };
    const own = {
      ...scope,
      item,
      deadlineMs,
      endsInTime: hasActed,
      hasLastingKeys: claim !== undefined && acts,
      cloud: { ...cloud, invocation },
    };
    try {
      results.set(step.id, earlier.has(name) ? earlier.get(name) : await playBlock(step, own));
    } catch (error) {
      if (!hasActed || cloud.invocation.retry < retries) throw withFailedBlock(error, step.id);
      // A call that throws leaves nothing behind, and the next run would repeat its requests.
      const done = { ...keyed.done, ...doneAmong(row, at, results) };
      return { error: returnedError(error, step.id), done };
    }
    hasActed ||= claim !== undefined && !earlier.has(name) && acts;
    if (step.block !== 'if') result = results.get(step.id);
    else if (Object(results.get(step.id)).ok !== true) return { isSkipped: true, at: step.id };
  }
  return { result };
}

// A POST that reads all pages is a search.
const isActing = (row: readonly RowForm[], step: RowForm): boolean =>
  step.block === 'request' &&
  step.pages === undefined &&
  isUnsafeMethod(step.method) &&
  !isSignIn(row, step);

// The paths of the block's fields that these parts of forms read.
const fieldsReadOf = ({ id }: RowForm, readers: unknown): string[] =>
  Array.from(
    JSON.stringify(readers).matchAll(/"\$field":"((?:[^"\\]|\\.)*)"/gu),
    ([, path = '']) => path,
  )
    .filter((path) => path === id || path.startsWith(`${id}.`) || path.startsWith(`${id}[`))
    .map((path) => path.slice(id.length));

// It fetches a token for a header of a later request. A later run needs a fresh one.
const isSignIn = (row: readonly RowForm[], step: RowForm): boolean =>
  step.block === 'request' &&
  SIGN_IN_PATH.test(JSON.stringify(step.url)) &&
  fieldsReadOf(
    step,
    row.map((other) => other.block === 'request' && other.headers),
  ).some((path) => CREDENTIAL_NAME.test(path));

// The claim is an ordinary key, so it keeps only those credentials that a block still needs.
function keptResultOf(row: readonly RowForm[], step: RowForm, result: unknown): unknown {
  if (step.block !== 'request' || result instanceof Uint8Array) return result;
  const paths = fieldsReadOf(step, row);
  const pruned = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(pruned);
    const members = Object.entries(value).flatMap(([name, member]) => {
      const isInPath = paths.some((path) => path.includes(name));
      if (!isInPath && CREDENTIAL_NAME.test(name)) return [];
      // A block that reads an object gets it whole.
      const isReadWhole = paths.some((path) => path.replace(/\W+$/u, '').endsWith(name));
      return [[name, isReadWhole ? member : pruned(member)] as const];
    });
    return Object.fromEntries(members);
  };
  return paths.includes('') ? result : pruned(result);
}

// What has taken effect is not done again, and an If keeps its answer. The other blocks read today's data,
// unless a write has already used what they gave.
function doneAmong(row: readonly RowForm[], failedAt: number, results: Scope['results']): Done {
  const passed = row.slice(0, failedAt);
  const lastWrite = passed.findLastIndex(({ block }) =>
    ['put', 'merge', 'delete', 'resume'].includes(block),
  );
  const kept = passed.filter((step, at) =>
    step.block === 'request' ? isActing(row, step) : step.block === 'if' || at <= lastWrite,
  );
  return Object.fromEntries(
    kept.map((step) => [
      step.firstId ?? step.id,
      keptResultOf(row, step, results.get(step.id) ?? null),
    ]),
  );
}

// The error as the server gives it for a call that has thrown.
function returnedError(error: unknown, id: string) {
  const { name, message, code }: { name?: string; message?: string; code?: string | number } =
    Object(error);
  return {
    name: `${name} at ${id}`,
    message: String(message).slice(0, 500).toWellFormed(),
    ...(code !== undefined && { code: String(code) }),
    type: 'function-failed',
  };
}

async function digestOf(text: string): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text));
  return Array.from(new Uint8Array(digest, 0, 16), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('');
}

function playBlock(form: FormOf<RowForm['block']>, scope: Scope): Promise<unknown> {
  switch (form.block) {
    case 'get':
      return playGet(form, scope);
    case 'put':
      return playPut(form, scope);
    case 'merge':
      // What an item sees depends on the items beside it, so it is not passed on.
      return playMerge(form, scope).then(() => undefined);
    case 'delete':
      return playDelete(form, scope);
    case 'add':
      return playAdd(form, scope);
    case 'make':
      return playMake(form, scope);
    case 'request':
      return playRequest(form, scope);
    case 'if':
      return playIf(form, scope);
    case 'resume':
      return playResume(form, scope);
  }
}
