/**
 * The differences between the forms of functions that an endpoint has to know.
 */
import querystring from 'node:querystring';
import {
  type Failure,
  codeTextsOf,
  type FunctionDefinition,
  hasOlderAdapter,
  isAdapted,
} from '@stormglass/core';

const FORM_TYPE = /^application\/x-www-form-urlencoded/iu;
const READS_BODY = /\.body\b|\[['"]body['"]\]|\bbody\s*(?::\s*\w+\s*)?[,}=]/u;
/** A call that decodes base64, with its argument. */
const DECODED = new RegExp(
  String.raw`\batob\b\(?(?<inAtob>[^\n;)]{0,200})|(?:from|Buffer)\(` +
    String.raw`(?<inBuffer>(?:(?!from\()[^;]){0,200}?),\s*['"\x60]base64`,
  'gu',
);
/** Each costs a search of the source. */
const DECODINGS_MAX = 50;
/** The whole body, not a field of a parsed one. */
const WHOLE_BODY = /(?:(?:\b|raw)body|\[['"]body['"]\])(?!\w|\??\.(?!toString|trim|replace)|\[)/iu;
const PARSED_AS_TEXT =
  /(?:URLSearchParams|(?<!JSON\.)\bparse\w*|\bdecodeURI\w*)\(\s*[\w.?]*\bbody\b|\.?\bbody\??\.split\(/gu;
/** A call that may decode, in an assigned expression. */
const CALL = /^[^{}]*\w(?<!\.trim|String)\(/u;
const OTHER_THAN_BODY = /auth|token|sig|secret|key|header|cookie|env\b/iu;

/** The beginning of each expression that is assigned to a name. */
const assignedTo = (name: string, code: string): readonly string[] =>
  Array.from(
    code.matchAll(new RegExp(`\\b${name}\\s*=(?![=>])(?=([^;\\n]{0,500}))`, 'gu')),
    ([, assigned = '']) => assigned,
  );

/** Whether a part of the code parses the body as it came. A `body` that a call gives may be decoded. */
function parsesAsText(part: string, code: string): boolean {
  const found = part.match(PARSED_AS_TEXT);
  if (found === null) return false;
  return (
    found.some((one) => one.includes('.body')) ||
    !assignedTo('body', code).some((one) => CALL.test(one))
  );
}

/** Whether a decoded expression may be the request's body. */
function mayBeBody(decoded: string, code: string): boolean {
  const name = /^\s*(\w+)\s*(?:$|[|?)]|as\b)/u.exec(decoded)?.[1];
  if (name === undefined || name === 'body') return WHOLE_BODY.test(decoded);
  const assigned = assignedTo(name, code);
  if (assigned.length > 0)
    return assigned.some((one) => WHOLE_BODY.test(one) && !parsesAsText(one, code));
  // A helper's parameter, or a destructured name.
  return !OTHER_THAN_BODY.test(name) && !parsesAsText(code, code);
}

/** A webhook often decodes a signature, a password or a field of its form, and reads its body as text. */
const decodesBody = (code: string): boolean =>
  /isBase64Encoded(?!\s*:)|b64decode\([^)]*body/u.test(code) ||
  code
    .matchAll(DECODED)
    .take(DECODINGS_MAX)
    .some(({ groups }) => mayBeBody(groups?.['inAtob'] ?? groups?.['inBuffer'] ?? '', code));

/** The same rule for Python, where a response's `"isBase64Encoded":` is in quotes. */
const pythonReadsText = (code: string): boolean =>
  /(?:\[|\.get\()['"]body['"]|\.body\b/u.test(code) &&
  !/isBase64Encoded(?!['"]?\s*:)|b64decode\([^\n]{0,100}body|decoded_body/u.test(code);

const takesBase64 = new WeakMap<FunctionDefinition, boolean>();

/**
 * Whether a handler gets this body in base64 although it is text, as API Gateway sends a form. A stored
 * handler without `runsAs` gets text, as does one that reads its body and never decodes it.
 */
export function getsInBase64(definition: FunctionDefinition, contentType = ''): boolean {
  if (definition.runsAs !== 'lambda' || !FORM_TYPE.test(contentType)) return false;
  let known = takesBase64.get(definition);
  if (known === undefined) {
    const code = codeTextsOf(definition).join('\n');
    const readsText =
      definition.language === 'python'
        ? pythonReadsText(code)
        : !decodesBody(code) && READS_BODY.test(code);
    known = definition.form !== undefined || !readsText;
    takesBase64.set(definition, known);
  }
  return known;
}

/** Lambda makes `null` of no result, and API Gateway sends that with 200. */
export const answersNull = ({ runsAs }: FunctionDefinition): boolean =>
  runsAs === 'lambda' || runsAs === 'lambda-1.0';

/** A REST API sends a body as JSON unless the handler names another type. The first adapter sent text. */
export const textTypeOf = (definition: FunctionDefinition): string | undefined =>
  definition.runsAs === 'lambda-1.0' && !hasOlderAdapter(definition)
    ? 'application/json'
    : undefined;

/** The first adapter for OpenWhisk let a request set the fields that actions trust. */
export function checkOlderAction(
  definition: FunctionDefinition | undefined,
  queryText: string,
  body: Buffer | undefined,
): Failure | undefined {
  if (definition?.runsAs !== 'openwhisk' || !hasOlderAdapter(definition)) return undefined;
  const escaped = `${queryText} ${body?.toString('latin1')}`.replaceAll('\\u00', '%');
  return querystring.unescape(escaped).includes('__ow_')
    ? {
        type: 'invalid-request',
        detail: 'A request may not set a parameter that begins with __ow_.',
      }
    : undefined;
}

/** On their own platforms these functions get every path below their address. */
export const takesSubPaths = ({ runsAs }: FunctionDefinition): boolean =>
  isAdapted(runsAs) && runsAs !== 'lambda-1.0' && runsAs !== 'knative';
