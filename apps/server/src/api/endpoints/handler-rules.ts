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

/** API Gateway sends a form in base64, although it is text. A stored handler without `runsAs` gets text. */
export const getsInBase64 = ({ runsAs }: FunctionDefinition, contentType = ''): boolean =>
  runsAs === 'lambda' && FORM_TYPE.test(contentType);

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
