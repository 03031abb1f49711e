/** The node `request`, with which a drawn endpoint begins. */

interface Received {
  readonly body?: unknown;
  readonly query?: object;
  readonly params?: object;
}

// The fields of the body, or without one those of the query, and the parameters of the path.
export default (request: Received): unknown => {
  const { body, query, params } = request;
  const fields = body ?? query ?? {};
  const isObject = Object.getPrototypeOf(fields) === Object.prototype;
  return isObject ? { ...fields, ...params } : fields;
};
