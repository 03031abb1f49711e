/**
 * The differences between the forms of functions that an endpoint has to know.
 */
import { type FunctionDefinition, isAdapted } from '@stormglass/core';

const FORM_TYPE = /^application\/x-www-form-urlencoded/iu;
const READS_BODY = /\.body\b|\[['"]body['"]\]|\bbody\s*(?::\s*\w+\s*)?[,}=]/u;
/** A call that decodes base64, with its argument. */
const DECODED = /\batob\b[^\n;)]{0,200}|(?:from|Buffer)\([^;]{0,200}?,\s*['"`]base64/gu;
const OTHER_THAN_BODY = /auth|token|sig|secret|key|header|cookie|env\b/iu;

/** A webhook often decodes a signature or a password, and reads its body as text. */
const decodesBody = (code: string): boolean =>
  /isBase64Encoded(?!\s*:)/u.test(code) ||
  code.matchAll(DECODED).some(([call]) => /body/iu.test(call) || !OTHER_THAN_BODY.test(call));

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

/** On their own platforms these functions get every path below their address. */
export const takesSubPaths = ({ runsAs }: FunctionDefinition): boolean =>
  isAdapted(runsAs) && runsAs !== 'lambda-1.0' && runsAs !== 'knative';
