/**
 * Puts failures into Lambda's terms: an error of the service, which SDKs throw, or an error of the function,
 * which comes with status 200.
 */
import type { Failure, ProblemType } from '@stormglass/core';

const STATUS_OF = {
  InvalidParameterValueException: 400,
  InvalidRequestContentException: 400,
  AccessDeniedException: 403,
  InvalidSignatureException: 403,
  UnrecognizedClientException: 403,
  ResourceNotFoundException: 404,
  UnknownOperationException: 404,
  RequestTooLargeException: 413,
  UnsupportedMediaTypeException: 415,
  TooManyRequestsException: 429,
  ServiceException: 500,
} as const;
type ErrorType = keyof typeof STATUS_OF;

export interface LambdaResponse {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  /** JSON text. */
  readonly body?: string;
}

export function serviceError(type: ErrorType, message: string): LambdaResponse {
  const status = STATUS_OF[type];
  return {
    status,
    headers: { 'x-amzn-errortype': type },
    body: JSON.stringify({ Type: status < 500 ? 'User' : 'Service', message }),
  };
}

const TYPE_OF: Partial<Record<ProblemType, ErrorType>> = {
  'body-too-large': 'RequestTooLargeException',
  'function-not-found': 'ResourceNotFoundException',
  'invalid-request': 'InvalidRequestContentException',
  'malformed-json': 'InvalidRequestContentException',
  'missing-argument': 'InvalidParameterValueException',
  overloaded: 'TooManyRequestsException',
  'space-full': 'TooManyRequestsException',
  'space-not-found': 'ResourceNotFoundException',
  'too-many-runs': 'TooManyRequestsException',
  'unsupported-media-type': 'UnsupportedMediaTypeException',
};

/** For a request whose function has not run, or has failed by no fault of its own. */
export function refusalOf(failure: Failure): LambdaResponse {
  const { type, limit, detail } = failure;
  const response = serviceError(
    limit === 'body' ? 'RequestTooLargeException' : (TYPE_OF[type] ?? 'ServiceException'),
    detail,
  );
  if (!('retryAfterSeconds' in failure)) return response;
  const headers = { ...response.headers, 'retry-after': String(failure.retryAfterSeconds) };
  return { ...response, headers };
}

const OF_THE_SERVICE: ReadonlySet<ProblemType> = new Set([
  'damaged-record',
  'function-not-found',
  'internal',
  'overloaded',
  'no-placement',
  'serialization-failure',
  'storage-full',
  'unavailable',
]);

export const isOfTheService = ({ type, limit }: Failure): boolean =>
  OF_THE_SERVICE.has(type) || limit === 'runs';

/** The names by which callers know these failures from Lambda. */
const FUNCTION_ERROR_OF: Partial<Record<ProblemType, string>> = {
  timeout: 'Sandbox.Timedout',
  'memory-limit': 'Runtime.OutOfMemory',
};

export function functionErrorText({ type, detail, error }: Failure): string {
  const thrown = type === 'function-failed' ? error : undefined;
  return JSON.stringify({
    errorType: thrown?.name ?? FUNCTION_ERROR_OF[type] ?? type,
    errorMessage: thrown?.message ?? (type === 'timeout' ? `Task timed out. ${detail}` : detail),
    trace: error?.stack.split('\n').filter((line) => line !== '') ?? [],
  });
}
