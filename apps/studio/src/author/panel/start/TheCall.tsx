/** The foot of the start's panel: a command that starts the example, and what its caller gets. */
import { Check, Copy } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { serverUrl } from '../../../base/address/base-path.ts';
import { useBackend } from '../../../base/backend/backend.ts';
import { useAuth } from '../../../base/backend/use-rights.ts';
import { neededNamesOf } from '../../../base/document/request-needs.ts';
import { useIsDraft } from '../../../base/document/use-is-draft.ts';
import { curlLine } from '../../../base/run/form/curl-line.ts';
import { writeClipboard } from '../../../base/ui/clipboard.ts';
import { useDrawing } from '../../drawing/use-drawing.ts';
import { callOf } from '../../example/endpoint-call.ts';
import { useCallerGets } from '../../example/use-caller-gets.ts';
import { type DrawnTrigger, useDrawnTriggers } from '../../triggers/use-drawn-triggers.ts';
import { AddButton, Hint, PreviewBox, PreviewFoot } from '../../panel-parts/parts.tsx';
import type { StartExample } from './use-start-example.ts';
import styles from '../Panel.module.css';

/** A text or a number that follows a name in JSON. */
const VALUE = /(?<=": ?)("(?:[^"\\]|\\.)*"|-?\d[\d.e+-]*|true|false)/u;

const ANY = new Intl.ListFormat('en-GB', { type: 'disjunction' });

function Call(props: {
  readonly text: string;
  readonly isDraft: boolean;
  readonly children?: ReactNode;
}) {
  const { text, isDraft, children } = props;
  const [copied, setCopied] = useState<string>();
  const Icon = copied === text ? Check : Copy;
  const copy = (
    <AddButton
      icon={<Icon size={13} aria-hidden />}
      onPress={() => void writeClipboard(text).then(() => setCopied(text))}
    >
      {copied === text ? 'Copied' : 'Copy'}
    </AddButton>
  );
  return (
    <PreviewFoot title="The call" note={isDraft ? 'once it is published' : undefined} action={copy}>
      <PreviewBox label="The command" data-testid="trigger-curl">
        <b>curl</b>
        {text
          .slice('curl'.length)
          .split(VALUE)
          .map((piece, at) => (
            <span key={at} className={at % 2 === 0 ? undefined : styles['filled']}>
              {piece}
            </span>
          ))}
      </PreviewBox>
      {children}
    </PreviewFoot>
  );
}

export function EndpointCall(props: {
  readonly drawn: DrawnTrigger;
  readonly example: StartExample;
}) {
  const { trigger, state } = props.drawn;
  const { origin } = useDrawnTriggers();
  const { status, reason } = useCallerGets(trigger.http);
  const isDraft = useIsDraft();
  const needed = neededNamesOf(useDrawing().start.receiver);
  return (
    <Call
      text={callOf(origin, props.example.request, trigger.http?.auth === 'api-key')}
      isDraft={isDraft || state !== 'published'}
    >
      {origin === undefined && <Hint>Publishing gives it its address.</Hint>}
      {(status !== undefined || needed.length > 0) && (
        <Hint>
          {status !== undefined && (
            <>
              The caller gets <b>{status}</b>
              {reason}.{' '}
            </>
          )}
          {needed.length > 0 && (
            <>
              A request without <code>{ANY.format(needed)}</code> gets <b>400</b>.
            </>
          )}
        </Hint>
      )}
    </Call>
  );
}

/** Any DAG can be started through the API. */
export function ApiCall({ example: { dag, given } }: { readonly example: StartExample }) {
  const { space } = useBackend();
  const person = useAuth((auth) => auth.person);
  const text = curlLine({
    origin: serverUrl(),
    space: space ?? person?.space ?? 'main',
    dag: dag.name,
    body: { arguments: given },
    // Only a server that has a token signs people in.
    needsToken: typeof person?.until === 'string',
  });
  return <Call text={text} isDraft={useIsDraft()} />;
}
