/** The places of a request's fields: in the endpoint's path, in a body, and in a run's arguments. Pure. */

export const PARAMETER = /\{([^{}+]+)\+?\}/gu;

export const parametersIn = (path: string): string[] =>
  [...path.matchAll(PARAMETER)].map(([, name = '']) => name);

export const takesBody = (method: string): boolean => method !== 'GET' && method !== 'HEAD';

/** A member's name as a step of a path into a run's arguments. */
export const pathStep = (name: string): string =>
  /^[^.[\]"\s]+$/u.test(name) ? `.${name}` : `[${JSON.stringify(name)}]`;
