/** The panel of *Respond*. */
import { parseJsonText } from '@stormglass/core';
import { Select } from '../../../base/ui/Select.tsx';
import { EMPTY, rowsValue } from '../../../base/document/form-values.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { usePaths } from '../../paths/use-paths.ts';
import { useKeepPuts } from '../../triggers/use-rollbacks.ts';
import { LiveField } from '../../panel-parts/LiveField.tsx';
import { LabelledRow, PanelNotice } from '../../panel-parts/parts.tsx';
import { isEmpty, rowsOf } from '../../drawing/row-edits.ts';
import { HeaderLines, Pieces } from '../PreviewLines.tsx';
import { ExampleFoot } from '../ExampleFoot.tsx';
import { FormBody, type PanelProps } from '../FormBody.tsx';
import { bodyKindOf, headersValue } from '../../drawing/message-body.ts';
import { BodyRows, HeaderRows } from '../MessageRows.tsx';
import { jsonPieces, textPieces } from '../tinting.ts';
import { useState } from 'react';
import { isRecord } from '../../../base/document/stored-document.ts';

const REASONS = new Map([
  [200, 'OK'],
  [201, 'Created'],
  [202, 'Accepted'],
  [204, 'No Content'],
  [301, 'Moved Permanently'],
  [302, 'Found'],
  [303, 'See Other'],
  [400, 'Bad Request'],
  [401, 'Unauthorized'],
  [403, 'Forbidden'],
  [404, 'Not Found'],
  [409, 'Conflict'],
  [410, 'Gone'],
  [422, 'Unprocessable Content'],
  [429, 'Too Many Requests'],
  [500, 'Internal Server Error'],
  [502, 'Bad Gateway'],
  [503, 'Service Unavailable'],
  [504, 'Gateway Timeout'],
]);

const redirects = (status: number): boolean => [301, 302, 303, 307, 308].includes(status);

const CHOICES = [
  ...Array.from(REASONS, ([status, reason]) => ({
    id: `${status}`,
    label: `${status} ${reason}${redirects(status) ? ' (redirect)' : ''}`,
  })),
  { id: 'other', label: 'Another status' },
];

function Response({ card, shown, preview }: PanelProps<'respond'>) {
  if (preview?.error !== undefined || !isRecord(preview?.result)) return null;
  const { headers, body } = preview.result;
  const isText = bodyKindOf(shown) === 'text' && typeof body === 'string';
  // The block has written a text or `null` as JSON already.
  const written = typeof body === 'string' && !isText ? parseJsonText(body) : undefined;
  const rows = Object.entries(isRecord(headers) ? headers : {});
  return (
    <>
      <div>
        <b>{shown.status}</b> {REASONS.get(shown.status)}
      </div>
      <HeaderLines
        card={card.id}
        form={shown}
        headers={rows.map(([name, text]) => [name, String(text)])}
      />
      {body !== undefined && (
        <Pieces
          card={card.id}
          pieces={
            isText
              ? textPieces(body, shown.body)
              : jsonPieces(written?.ok ? written.value : body, shown.body)
          }
        />
      )}
    </>
  );
}

export function RespondPanel(props: PanelProps<'respond'>) {
  const { card, form, shown, preview, edit } = props;
  const [isOther, setOther] = useState(false);
  const isTyped = isOther || !REASONS.has(form.status);
  const keepPuts = useKeepPuts(form.status);
  const dropped = usePaths().marks.filter(
    ({ kind, subject }) => kind === 'dropped' && subject === card.id,
  );

  function setStatus(status: number) {
    const rows = rowsOf(form.headers).filter(([name, one]) => name !== 'Location' || !isEmpty(one));
    const needsPlace =
      redirects(status) && rows.every(([name]) => name.toLowerCase() !== 'location');
    const headers = needsPlace ? rowsValue([...rows, ['Location', EMPTY]]) : headersValue(rows);
    edit({ ...form, status, headers }, isTyped ? 'typed' : undefined);
  }
  const foot = (
    <ExampleFoot title="The caller will get" note="at the run’s end" form={shown} preview={preview}>
      <Response {...props} />
    </ExampleFoot>
  );
  return (
    <FormBody {...props} foot={foot} last={false}>
      <LabelledRow label="Status" row="status">
        <Select
          label="Status"
          isLabelHidden
          choices={CHOICES}
          value={isTyped ? 'other' : `${form.status}`}
          onChange={(id) => {
            setOther(id === 'other');
            if (id !== 'other') setStatus(Number(id));
          }}
        />
        {isTyped && (
          <LiveField
            label="Number of the status"
            isLabelHidden
            value={form.status}
            check={(text) => (/^[2-5]\d\d$/u.test(text.trim()) ? undefined : 'From 200 to 599.')}
            onChange={(text) => text !== undefined && setStatus(Number(text))}
          />
        )}
      </LabelledRow>
      {dropped.length > 0 && (
        <PanelNotice
          asks
          actions={
            keepPuts && (
              <Button size="small" onPress={keepPuts}>
                Keep the puts
              </Button>
            )
          }
        >
          With {form.status}, the run drops the work of {namesText(dropped.map(({ node }) => node))}
          .
        </PanelNotice>
      )}
      <HeaderRows message={form} onEdit={(next, how) => edit({ ...form, ...next }, how)} />
      <BodyRows message={form} isResponse onEdit={(next, how) => edit({ ...form, ...next }, how)} />
    </FormBody>
  );
}
