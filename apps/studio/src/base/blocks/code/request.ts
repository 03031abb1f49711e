/** The block *HTTP request*. */
import type { Cloud } from './block-cloud.ts';
import { headersOf } from './headers-of.ts';
import { send } from './send.ts';
import { inHeader, inTextOfBody, inUrl } from './in-request.ts';
import { filler, type Templates } from './filler.ts';

// Fills the fields into the request, and sends it. The result is the body of the response.
export default (
  url: unknown,
  method: string,
  headers: unknown = {},
  body: unknown = undefined,
  templates: Templates = {},
  fields: unknown = undefined,
  fields2: unknown = undefined,
  fields3: unknown = undefined,
  fields4: unknown = undefined,
  cloud: Cloud,
): Promise<unknown> => {
  const fill = filler(templates, { fields, fields2, fields3, fields4 }, cloud);
  const sent = headersOf(fill('headers', headers, inHeader));
  const isText = 'text' in (templates['body'] ?? {});
  const content = fill('body', body, isText ? inTextOfBody(sent) : undefined);
  return send(String(fill('url', url, inUrl)), method, sent, content, cloud);
};
