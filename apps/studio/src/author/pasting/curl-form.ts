/** The form of a pasted `curl` command. Pure. */
import {
  dataValue,
  type FormValue,
  rowsValue,
  textValue,
} from '../../base/document/form-values.ts';
import type { FormOf } from '../../base/document/forms.ts';
import type { Template } from '../library/curl/template.ts';
import type { CurlRequest } from '../library/curl/read-curl.ts';

function valueOf(template: Template): FormValue {
  if ('value' in template) return dataValue(template.value);
  if ('items' in template) return template.items.map(valueOf);
  if ('members' in template)
    return rowsValue(template.members.map(([name, one]) => [name, valueOf(one)]));
  const parts = template.text.map((part) => {
    if (typeof part === 'string') return part;
    return 'secret' in part ? { $secret: part.secret } : ({ $run: 'key' } as const);
  });
  const [first, second] = parts;
  return typeof first === 'object' && second === undefined ? first : textValue(parts);
}

export const formOfCurl = ({ method, url, headers, body }: CurlRequest): FormOf<'request'> => ({
  block: 'request',
  method,
  url: valueOf({ text: url }),
  ...(headers.length > 0 && { headers: valueOf({ members: headers }) }),
  ...(body !== undefined && { body: valueOf(body) }),
});
