// Evaluates the environment markers of pip (PEP 508) for a server's Python.
import { meets } from './versions.mjs';

/**
 * @typedef {object} PythonTarget
 * @property {string} version such as 3.12.1
 * @property {string} machine as `uname -m` prints it
 * @property {Record<string, string>} [more] further variables of markers
 */

/** For a folder that is read without a server. */
export const USUAL_TARGET = { version: '3.12.0', machine: 'x86_64' };

const TOKEN = /"[^"]*"|'[^']*'|===|[<>=!~]=|not\s+in\b|[\w.]+|\S/gu;
const OPERATOR = /^(?:===|[<>=!~]=|[<>]|in|not\s+in)$/u;

/** @param {PythonTarget} target */
const variablesOf = ({ version, machine, more = {} }) =>
  new Map([
    ['python_version', version.split('.', 2).join('.')],
    ['python_full_version', version],
    ['implementation_version', version],
    ['implementation_name', 'cpython'],
    ['platform_python_implementation', 'CPython'],
    ['os_name', 'posix'],
    ['sys_platform', 'linux'],
    ['platform_system', 'Linux'],
    ['platform_machine', machine],
    ['extra', ''],
    ...Object.entries(more),
  ]);

/**
 * @param {string} left
 * @param {string} operator
 * @param {string} right
 * @returns {boolean}
 */
function holds(left, operator, right) {
  if (operator.endsWith('in')) return right.includes(left) === (operator === 'in');
  const ofVersions = meets(left, operator, right);
  if (ofVersions !== undefined) return ofVersions;
  if (operator === '!=') return left !== right;
  return operator.includes(left === right ? '=' : left < right ? '<' : '>');
}

/**
 * Throws a `SyntaxError` for a marker that cannot be evaluated.
 *
 * @param {string} marker
 * @param {PythonTarget} target
 */
export function isMarkerTrue(marker, target) {
  const variables = variablesOf(target);
  const tokens = Array.from(marker.matchAll(TOKEN), ([token]) => token);
  /** @param {string} token */
  const take = (token) => tokens[0] === token && tokens.shift() !== undefined;
  /** @param {string} what */
  const expected = (what) =>
    new SyntaxError(
      `The marker needs ${what} ${tokens[0] ? `before ${tokens[0]}` : 'at its end'}.`,
    );
  const operand = () => {
    const [token = ''] = tokens;
    const value = /^(["']).*\1$/u.test(token)
      ? token.slice(1, -1)
      : variables.get(token.replace('.', '_'));
    if (value === undefined && /^platform_(?:release|version)$/u.test(token))
      throw new SyntaxError(`The ${token} of the server is not known. Take it out of the marker.`);
    if (value === undefined)
      throw expected('a string in quotes, or a name such as python_version,');
    tokens.shift();
    return value;
  };
  /** @returns {boolean} */
  const comparison = () => {
    if (take('(')) {
      const inner = disjunction();
      if (!take(')')) throw expected('a )');
      return inner;
    }
    const left = operand();
    if (!OPERATOR.test(tokens[0] ?? '')) throw expected('a comparison such as ==');
    return holds(left, tokens.shift() ?? '', operand());
  };
  const conjunction = () => {
    const parts = [comparison()];
    while (take('and')) parts.push(comparison());
    return parts.every(Boolean);
  };
  const disjunction = () => {
    const parts = [conjunction()];
    while (take('or')) parts.push(conjunction());
    return parts.some(Boolean);
  };
  const isTrue = disjunction();
  if (tokens.length > 0) throw expected('`and` or `or`');
  return isTrue;
}
