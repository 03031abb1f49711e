/** Asks for the answer that a request gets in dry runs. */
import type { MockResponse } from '@stormglass/contract';
import { parseJsonText } from '@stormglass/core';
import { useState } from 'react';
import { useBackend } from '../../backend/backend.ts';
import { ActionDialog } from '../../ui/ActionDialog.tsx';
import { Field } from '../../ui/Field.tsx';
import { changeMock } from './mock-store.ts';

interface MockDialogProps {
  readonly method: string;
  readonly url: string;
  readonly before: MockResponse | undefined;
  readonly onKept: () => void;
  readonly onClose: () => void;
}

const STATUS = /^[2-5]\d\d$/u;

export function MockDialog({ method, before, onKept, onClose, ...request }: MockDialogProps) {
  const backend = useBackend();
  const [url, setUrl] = useState(before?.url ?? request.url);
  const [status, setStatus] = useState(String(before?.status ?? 200));
  const [body, setBody] = useState(typeof before?.body === 'string' ? before.body : '{}');
  const isJson = parseJsonText(body).ok;
  async function keep() {
    if (!STATUS.test(status.trim())) return 'A status is a number from 200 to 599.';
    if (url.trim() === '') return 'A mock needs a URL.';
    const headers = { 'content-type': isJson ? 'application/json' : 'text/plain' };
    changeMock(backend, before, { method, url: url.trim(), status: Number(status), headers, body });
    onKept();
    return undefined;
  }
  return (
    <ActionDialog
      title="Mock an answer"
      action="Keep and try again"
      perform={keep}
      onClose={onClose}
    >
      <Field
        label={`For every ${method} to`}
        isMono
        hint="A * at the end matches any ending. Only dry runs in this browser get the mock."
        value={url}
        onChange={setUrl}
      />
      <Field label="Status" isMono inputMode="numeric" value={status} onChange={setStatus} />
      <Field
        label="Body"
        isMono
        autoFocus
        isSelectedAtFirst
        rows={5}
        hint={isJson ? 'It is answered as JSON.' : 'It is not JSON, so it is answered as text.'}
        value={body}
        onChange={setBody}
      />
    </ActionDialog>
  );
}
