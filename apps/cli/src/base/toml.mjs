// Reads TOML, for pyproject.toml and its lock files. These commands run before anything is installed, so they
// cannot use a library. Numbers and dates stay text, and a table that is defined twice is not refused.
import { unreadable } from './command-failure.mjs';
import { isObject, placeAt } from './user-text.mjs';

/** @typedef {Record<string, unknown>} Table */

const SPACES = /[ \t]*/uy;
const BLANK_LINES = /(?:\s|#.*)*/uy;
const LINE_END = /[ \t]*(?:#.*)?(?:\r?\n|$)/uy;
const BARE_KEY = /[\p{L}\d_-]+/uy;
const STRING = /"""(?:\\[^]|[^\\])*?"{3,5}|'''[^]*?'{3,5}|"(?:\\.|[^"\\\n])*"|'[^'\n]*'/uy;
const SCALAR = /(?:true|false|[+-]?(?:inf|nan|\d[\w.:+-]*(?: \d\d:[\w.:+-]*)?))/uy;
const ESCAPE = /\\(?:u(\w{4})|U(\w{8})|[ \t]*\r?\n\s*|(.))/gu;
const ESCAPED = new Map(Object.entries({ b: '\b', t: '\t', n: '\n', f: '\f', r: '\r' }));

/** @returns {Table} one in which `__proto__` is a key like any other */
const newTable = () => Object.create(null);

/** @param {string} written with its quotes */
function stringOf(written) {
  const quotes = /^(?:"""|''')/u.test(written) ? 3 : 1;
  const text = written.slice(quotes, -quotes).replace(/^\r?\n/u, '');
  if (written.startsWith("'")) return text;
  return text.replaceAll(ESCAPE, (_escape, short, long, letter = '') => {
    const code = Number.parseInt(short ?? long, 16);
    return code <= 0x10_ff_ff ? String.fromCodePoint(code) : (ESCAPED.get(letter) ?? letter);
  });
}

class TomlReader {
  #text;
  #file;
  #at = 0;

  /**
   * @param {string} text
   * @param {string} file for messages
   */
  constructor(text, file) {
    this.#text = text;
    this.#file = file;
  }

  document() {
    const root = newTable();
    let table = root;
    while (this.#take(BLANK_LINES) !== undefined && this.#at < this.#text.length) {
      const brackets = this.#take(/\[\[?/uy);
      if (brackets === undefined) this.#pairInto(table);
      else table = this.#header(root, brackets.length);
      this.#need(LINE_END, 'the end of the line');
    }
    return root;
  }

  /** @param {RegExp} pattern a sticky one */
  #take(pattern) {
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0];
    this.#at += found?.length ?? 0;
    return found;
  }

  /** @param {string} what */
  #expected(what) {
    const place = { file: this.#file, ...placeAt(this.#text, this.#at) };
    return unreadable(`This is not valid TOML: ${what} should be here.`, place);
  }

  /**
   * @param {RegExp} pattern
   * @param {string} what
   */
  #need(pattern, what) {
    const found = this.#take(pattern);
    if (found === undefined) throw this.#expected(what);
    return found;
  }

  /**
   * Reads a dotted key. A list of tables on its way stands for its last one.
   *
   * @param {Table} table
   * @returns {[Table, string]} the table that has the last name, and that name
   */
  #keyBelow(table) {
    this.#take(SPACES);
    const name = this.#take(BARE_KEY) ?? stringOf(this.#need(STRING, 'a key'));
    this.#take(SPACES);
    if (this.#take(/\./uy) === undefined) return [table, name];
    const found = (table[name] ??= newTable());
    const inner = Array.isArray(found) ? found.at(-1) : found;
    if (!isObject(inner)) throw this.#expected(`a key of a table, which ${name} is not,`);
    return this.#keyBelow(inner);
  }

  /**
   * @param {Table} root
   * @param {number} brackets two for an entry of a list
   */
  #header(root, brackets) {
    const [parent, name] = this.#keyBelow(root);
    this.#need(brackets === 1 ? /\]/uy : /\]\]/uy, ']'.repeat(brackets));
    const found = (parent[name] ??= brackets === 1 ? newTable() : []);
    if (brackets === 1 && isObject(found)) return found;
    if (brackets === 1 || !Array.isArray(found)) throw this.#expected(`a name other than ${name}`);
    const table = newTable();
    found.push(table);
    return table;
  }

  /** @param {Table} table */
  #pairInto(table) {
    const [parent, name] = this.#keyBelow(table);
    this.#need(/=[ \t]*/uy, '=');
    parent[name] = this.#value();
  }

  /**
   * @param {RegExp} end
   * @param {() => void} readItem
   */
  #items(end, readItem) {
    for (let hasComma = true; ; hasComma = this.#take(/,/uy) !== undefined) {
      this.#take(BLANK_LINES);
      if (this.#take(end) !== undefined) return;
      if (!hasComma) throw this.#expected(`a comma or ${end.source.slice(1)}`);
      readItem();
      this.#take(BLANK_LINES);
    }
  }

  /** @returns {unknown} */
  #value() {
    const string = this.#take(STRING);
    if (string !== undefined) return stringOf(string);
    const opening = this.#take(/[[{]/uy);
    /** @type {unknown[]} */
    const list = [];
    const table = newTable();
    if (opening === '[') this.#items(/\]/uy, () => list.push(this.#value()));
    if (opening === '{') this.#items(/\}/uy, () => this.#pairInto(table));
    if (opening !== undefined) return opening === '[' ? list : table;
    const scalar = this.#need(SCALAR, 'a value');
    return scalar === 'true' || (scalar !== 'false' && scalar);
  }
}

/**
 * @param {string} text
 * @param {string} file for messages
 */
export const parseToml = (text, file) => new TomlReader(text, file).document();

/**
 * The value at a path of keys.
 *
 * @param {unknown} value
 * @param {readonly string[]} path
 * @returns {unknown}
 */
const valueAt = (value, path) =>
  path.reduce((/** @type {unknown} */ one, name) => (isObject(one) ? one[name] : undefined), value);

/** @type {(value: unknown, ...path: string[]) => Table} An empty one if there is none. */
export const tableAt = (value, ...path) => [valueAt(value, path)].find(isObject) ?? {};

/** @type {(value: unknown, ...path: string[]) => Table[]} One table counts as a list of it. */
export const tablesAt = (value, ...path) => [valueAt(value, path)].flat().filter(isObject);

/** @type {(value: unknown, ...path: string[]) => string[]} One text counts as a list of it. */
export const textsAt = (value, ...path) =>
  [valueAt(value, path)].flat().filter((one) => typeof one === 'string');
