/** The block *Respond*. */
import { ownMemberOf } from '@stormglass/core';
import { Reply } from 'lucide-react';
import { shapeOf } from '../../../document/form-values.ts';
import { nameAfter } from '../../node-names.ts';
import { code, words } from '../../parts.ts';
import { strong, parsed, valuePieces } from '../../preview-pieces.ts';
import { saying } from '../../wording.ts';
import type { Block } from '../block.ts';
import { playRespond } from './run.ts';

export const respondBlock: Block<'respond'> = {
  entries: [
    {
      title: 'Respond',
      icon: Reply,
      tone: 'start',
      group: 'Start and answer',
      hint: 'Answer the caller',
      searchWords: 'response reply status redirect return',
      firstName: 'respond',
      blank: { block: 'respond', status: 200 },
    },
  ],
  run: playRespond,
  prompts: {},
  refusalInForEach: () => 'A run responds once. Put the Respond after the box.',
  nodeName: ({ status }) => nameAfter('respond', `${status}`),
  sentence(form, { partsOf, summaryOf }) {
    const headers = shapeOf(form.headers ?? null);
    const [, location] =
      (headers.kind === 'rows' && headers.rows.find(([name]) => /^location$/iu.test(name))) || [];
    return saying(
      'Respond',
      [code(`${form.status}`)],
      ...(location === undefined ? [] : [words(' to '), ...partsOf(location, 'URL', true)]),
      ...(form.body === undefined ? [] : summaryOf(form.body, '')),
    );
  },
  previewLine(form, { result, room }) {
    const body = ownMemberOf(result, 'body');
    const shown = typeof body === 'string' ? parsed(body) : body;
    const pieces = shown === undefined ? [] : valuePieces(shown, room - 4, form.body);
    return [strong(`${form.status} `), ...pieces];
  },
  outcomes: () => [],
  effects: () => ({ hasFields: false }),
};
