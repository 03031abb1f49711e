/**
 * Serialises a thrown value for the host, with its `cause`, `code` and aggregated `errors`.
 */
import { inspect, isError, readText, shorten, TEXT_LENGTH_MAX } from './inspect.ts';
import { isArray, list, stringify, toText } from './primordials.ts';

export const NAME_LENGTH_MAX = 200;
export const STACK_LENGTH_MAX = 20_000;
/** Limit on the errors serialised for one thrown error, including itself. */
export const ERRORS_MAX = 20;

/** The JSON form of a thrown error. */
export interface ThrownText {
  readonly name: string;
  readonly message: string;
  readonly stack: string;
  readonly code?: string | undefined;
  readonly cause?: ThrownText | undefined;
  readonly errors?: readonly ThrownText[] | undefined;
}

function codeOf(error: Error): string | undefined {
  const { code } = error as { code?: unknown };
  if (typeof code !== 'string' && typeof code !== 'number') return undefined;
  return shorten(toText(code), NAME_LENGTH_MAX);
}

function describe(thrown: unknown, left: { errors: number }): ThrownText {
  left.errors -= 1;
  if (!isError(thrown)) {
    const message = shorten(inspect(thrown), TEXT_LENGTH_MAX);
    return { __proto__: null, name: 'Error', message, stack: '' } as ThrownText;
  }
  const { cause, errors } = thrown as { cause?: unknown; errors?: unknown };
  let inner: ThrownText[] | undefined;
  if (isArray(errors) && errors.length > 0) {
    inner = list<ThrownText>();
    for (let index = 0; index < errors.length && left.errors > 0; index += 1) {
      inner[index] = describe(errors[index], left);
    }
  }
  return {
    __proto__: null,
    name: shorten(readText(thrown, 'name'), NAME_LENGTH_MAX),
    message: shorten(readText(thrown, 'message'), TEXT_LENGTH_MAX),
    stack: shorten(readText(thrown, 'stack'), STACK_LENGTH_MAX),
    code: codeOf(thrown),
    cause: cause === undefined || left.errors <= 0 ? undefined : describe(cause, left),
    errors: inner,
  } as ThrownText;
}

export function thrownText(thrown: unknown): string {
  if (isError(thrown)) return stringify(describe(thrown, { errors: ERRORS_MAX }));
  const value = shorten(inspect(thrown), TEXT_LENGTH_MAX);
  return stringify({
    __proto__: null,
    name: 'Error',
    message: `${value} was thrown, which is not an Error`,
    stack: '',
  });
}
