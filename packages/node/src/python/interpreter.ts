/**
 * This machine's Python, as describe.py prints it.
 */
export interface Interpreter {
  /** Such as `3.11.2`. */
  readonly version: string;
  readonly executable: string;
  readonly prefixes: readonly string[];
  /** Equal for interpreters that can share installed wheels. */
  readonly tag: string;
  /** The `home` of a virtual environment that is made from it. */
  readonly home: string;
  /** The name of its folder in `lib`, such as `python3.11`. */
  readonly library: string;
  /** The folders of its own packages. */
  readonly siteFolders: readonly string[];
  /** Where it imports pip from, if it has none of its own. */
  readonly pipPaths: readonly string[];
}
