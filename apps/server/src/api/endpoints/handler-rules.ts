/**
 * The differences between the forms of functions that an endpoint has to know.
 */
import querystring from 'node:querystring';
import {
  type Failure,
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
  /(?:URLSearchParams|(?<!JSON\.)\bparse\w*|\bdecodeURI\w*)\(\s*[\w.?]*\bbody\b|\bbody\??\.split\(/u;
const OTHER_THAN_BODY = /auth|token|sig|secret|key|header|cookie|env\b/iu;

/** Whether a decoded expression may be the request's body. */
function mayBeBody(decoded: string, code: string): boolean {
  const name = /^\s*(\w+)\s*(?:$|[|?)]|as\b)/u.exec(decoded)?.[1];
  if (name === undefined || name === 'body') return WHOLE_BODY.test(decoded);
  const assigned = new RegExp(`\\b${name}\\s*=(?![=>])([^;\\n]*)`, 'u').exec(code)?.[1];
  if (assigned !== undefined) return WHOLE_BODY.test(assigned) && !PARSED_AS_TEXT.test(assigned);
  // A helper's parameter, or a destructured name.
  return !OTHER_THAN_BODY.test(name) && !PARSED_AS_TEXT.test(code);
}

/** A webhook often decodes a signature, a password or a field of its form, and reads its body as text. */
const decodesBody = (code: string): boolean =>
  /isBase64Encoded(?!\s*:)/u.test(code) ||
  code
    .matchAll(DECODED)
    .take(DECODINGS_MAX)
    .some(({ groups }) => mayBeBody(groups?.['inAtob'] ?? groups?.['inBuffer'] ?? '', code));

const takesBase64 = new WeakMap<FunctionDefinition, boolean>();

/**
 * Whether a handler gets this body in base64 although it is text, as API Gateway sends a form. Earlier
 * releases sent text. A handler of theirs still gets that, as does one that reads its body and never
 * decodes it.
 */
export function getsInBase64(definition: FunctionDefinition, contentType = ''): boolean {
  if (definition.runsAs !== 'lambda' || !FORM_TYPE.test(contentType)) return false;
  let known = takesBase64.get(definition);
  if (known === undefined) {
    const code = [definition.source, ...Object.values(definition.files ?? {})].join('\n');
    known = definition.form !== undefined || decodesBody(code) || !READS_BODY.test(code);
    takesBase64.set(definition, known);
  }
  return known;
}

/** Lambda makes `null` of no result, and API Gateway sends that with 200. */
export const answersNull = ({ runsAs }: FunctionDefinition): boolean =>
  runsAs === 'lambda' || runsAs === 'lambda-1.0';

/** A REST API sends a body as JSON unless the handler names another type. */
export const textTypeOf = ({ runsAs }: FunctionDefinition): string | undefined =>
  runsAs === 'lambda-1.0' ? 'application/json' : undefined;

/** The first adapter for OpenWhisk let a request set the fields that actions trust. */
export function refusalOfOlderAction(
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
