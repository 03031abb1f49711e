/**
 * Recognises a refusal that a service sends with a status of success. The blocks' stored code includes this
 * file.
 */

const QUOTE_LENGTH_MAX = 200;

const fieldOfBody = (holder: unknown, name: string): unknown =>
  Object.getOwnPropertyDescriptor(holder ?? {}, name)?.value;

const WORK_NAME =
  /(?:^ok|created|updated|inserted|imported|accepted|succeeded|success(?:es|ful)?)(?:_?count)?$/iu;

// A bulk request lists its errors beside what it has done, as in created: 3.
const reportsWork = (body: unknown): boolean =>
  Object.entries(body ?? {}).some(
    ([name, value]: [string, unknown]) =>
      WORK_NAME.test(name) &&
      (value === true ||
        (typeof value === 'number' && value > 0) ||
        (Array.isArray(value) && value.length > 0)),
  );

// The service's reason, if its parsed body has ok: false, success: false, or errors and no result.
export function refusalInBody(body: unknown): string | undefined {
  const [ok, success, errors, data] = ['ok', 'success', 'errors', 'data'].map((name) =>
    fieldOfBody(body, name),
  );
  // GraphQL has null for each operation that has failed.
  const hasData = Object.values(data ?? {}).some((member) => member !== null);
  const hasOnlyErrors =
    Array.isArray(errors) && errors.length > 0 && !hasData && !reportsWork(body);
  return ok === false || success === false || hasOnlyErrors ? reasonInBody(body) : undefined;
}

// The message of an error in the body, or else the beginning of the whole body.
export function reasonInBody(body: unknown): string {
  const reason = [['error', 'message'], ['error'], ['errors', '0', 'message'], ['message']]
    .map((path) => path.reduce(fieldOfBody, body))
    .find((found) => typeof found === 'string');
  return (reason || JSON.stringify(body)).slice(0, QUOTE_LENGTH_MAX).toWellFormed();
}
