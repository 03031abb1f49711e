/**
 * Reads the function that a request to Lambda Invoke names.
 */

export interface NamedFunction {
  readonly name: string;
  /** A version or an alias, if one follows the name. */
  readonly qualifier: string | undefined;
}

/** A name, a partial ARN (`123456789012:function:name`) or a whole one, with any region and account. */
const FUNCTION_NAME =
  /^(?:(?:arn:[\w-]*:lambda:)?(?:[\w-]*:){0,2}function:)?(?<name>[\w.-]+)(?::(?<qualifier>[\w$.-]+))?$/u;

/** `undefined` if the text has none of these forms. */
export function parseFunctionName(text: string): NamedFunction | undefined {
  const { name, qualifier } = FUNCTION_NAME.exec(text)?.groups ?? {};
  return name === undefined ? undefined : { name, qualifier };
}
