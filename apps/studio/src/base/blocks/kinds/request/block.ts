/** The block *HTTP request*. */
import { Globe } from 'lucide-react';
import { EMPTY } from '../../../document/form-values.ts';
import { looksRandom } from '../../../text/looks-random.ts';
import { lastWordsOf, typedText, wordsIn } from '../../node-names.ts';
import { code, words } from '../../parts.ts';
import { parsed, valuePieces } from '../../preview-pieces.ts';
import { readable, UNKNOWN } from '../../preview.ts';
import { sayRequest } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playRequest } from './run.ts';
import { checkRequest } from './check.ts';

/** A node's name is shown everywhere, so it must not begin a token. */
const isIdOrToken = (segment: string): boolean =>
  looksRandom(segment) || /^(?=.*\d)[A-Z\d]{5,}$/u.test(segment);

/** The last telling part of the path, or else of the host. */
function addressWordsOf(url: string): string[] {
  const [host = '', ...path] = url.replaceAll(/^\w+:\/\/|[?#].*$/gu, '').split('/');
  const last = path.findLast((segment) => /[A-Za-z]/u.test(segment) && !isIdOrToken(segment));
  return wordsIn(last ?? host.split('.').at(-2)?.replace(/^\d+$/u, '') ?? '');
}

export const requestBlock: Block<'request'> = {
  entries: [
    {
      title: 'HTTP request',
      icon: Globe,
      tone: 'web',
      group: 'Keys and services',
      hint: 'Call another service',
      searchWords: 'fetch api url post curl send slack discord teams email notify message',
      firstName: 'send',
      blank: { block: 'request', method: 'POST', url: EMPTY },
    },
  ],
  run: playRequest,
  prompts: { url: 'Say where to send the request.' },
  nodeName(form) {
    const url = typedText(form.url);
    const verb = wordsIn(form.method).join('').toLowerCase().slice(0, 7);
    return url === ''
      ? undefined
      : `${verb || 'send'}-${lastWordsOf(addressWordsOf(url)) || 'url'}`;
  },
  sentence: ({ method, url, body }, { partsOf, chipsIn }) =>
    sayRequest([code(method)], partsOf(url, 'URL', true), chipsIn(url), chipsIn(body)),
  previewLine({ body }, { operation, result, room }) {
    if (operation?.kind !== 'request') return undefined;
    if (operation.body !== undefined) return valuePieces(parsed(operation.body), room, body);
    if (operation.method === 'GET' && result !== UNKNOWN) return valuePieces(result, room);
    const address = code(readable(operation.url).replace(/^\w+:\/\//u, ''));
    return operation.method === 'GET' ? [address, words(' answers '), code('?')] : [address];
  },
  effects: () => ({ hasFields: true }),
  check: checkRequest,
  panel: async () => (await import('./Panel.tsx')).RequestPanel,
};
