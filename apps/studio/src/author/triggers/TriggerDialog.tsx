/** The form of a trigger on the canvas. Keeping it changes the draft, and nothing on the server. */
import { triggerBody } from '@stormglass/contract';
import { type NodePlace, parseJsonText } from '@stormglass/core';
import { useState } from 'react';
import { type Backend, nowOf, useBackend } from '../../base/backend/backend.ts';
import type { Command } from '../../base/document/command.ts';
import { getDocument, performGesture, useDocument } from '../../base/document/document-store.ts';
import { changeForm, formOf as runFormOf } from '../../base/document/run-form-store.ts';
import { selectNode } from '../../base/document/selection-store.ts';
import { blockOf } from '../../base/picture/block-look.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { type Interaction, showNote, stopInteraction } from '../canvas/interaction-store.ts';
import { newNode } from '../canvas/new-node.ts';
import { COLUMN, onGrid } from '../canvas/placement.ts';
import { keepFitted } from '../canvas/viewport.ts';
import { receiverIn, withExample } from '../fields/example-request.ts';
import { calleeOfBlock } from '../library/code-blocks.ts';
import { ClosedPorts, EditionRow } from './EditionRows.tsx';
import { Gives } from './Gives.tsx';
import { Row } from './Row.tsx';
import { bodyOf, errorsOf, formOf, newForm, type TriggerForm, unusedName } from './trigger-form.ts';
import {
  AddressFields,
  AuthField,
  CallerFields,
  FailureFields,
  KeyFields,
  RunFields,
  ScheduleFields,
} from './TriggerFields.tsx';
import { useCall, useDrawnPorts, useExample } from './use-call.ts';
import { useDrawnTriggers } from './use-drawn-triggers.ts';
import styles from './Triggers.module.css';

type AboutTrigger = Extract<Interaction, { kind: 'editing-trigger' | 'adding-trigger' }>;

const FIRST_EXAMPLE = '{"id": "17", "total": 900}';
const TITLES = {
  http: 'Endpoint',
  schedule: 'Schedule',
  key: 'Key trigger',
  failure: 'Failure trigger',
};

/** The node whose result has the fields of a request, before all others; or the reason why there is none. */
async function receiverFor(backend: Backend, wanted: NodePlace | undefined) {
  const present = receiverIn(getDocument().nodes);
  if (present !== undefined) return { id: present.id, commands: [] };
  const callee = await calleeOfBlock(backend, 'receive', undefined);
  if (typeof callee === 'string') return callee;
  const [first] = [...getDocument().places.values()].toSorted((a, b) => a.x - b.x);
  const place =
    first === undefined ? (wanted ?? { x: 0, y: 0 }) : { ...first, x: first.x - COLUMN };
  return newNode(getDocument(), callee, onGrid(place));
}

/** An endpoint is called after its path, since a new DAG has no name of its own yet. */
const nameOf = ({ kind, path, name }: TriggerForm, taken: readonly string[]): string =>
  kind === 'http'
    ? unusedName(
        path
          .replaceAll(/\{[^}]*\}/gu, '')
          .match(/[A-Za-z][\w-]*/gu)
          ?.join('-') ?? 'endpoint',
        taken,
      )
    : name;

export function TriggerDialog({ about }: { readonly about: AboutTrigger }) {
  const backend = useBackend();
  const { dag, drawn, taken } = useDrawnTriggers();
  const { nodes } = useDocument();
  const adding = about.kind === 'adding-trigger' ? about : undefined;
  const { trigger, published, state } =
    drawn.find((one) => about.kind === 'editing-trigger' && one.trigger.name === about.trigger) ??
    {};
  const [first] = useState((): TriggerForm => {
    if (trigger !== undefined) return formOf(trigger, nowOf(backend));
    const fresh = newForm(adding?.of ?? 'http', undefined, taken, nowOf(backend));
    return {
      ...fresh,
      target: { kind: 'dag', name: dag },
      path: `/${unusedName('orders', taken)}`,
    };
  });
  const [form, setForm] = useState(first);
  const [enabled, setEnabled] = useState(trigger?.enabled ?? true);
  const [ports, call, kept] = [useDrawnPorts(), useCall(published), useExample()];
  // A function has ports of its own for the fields of a request.
  const hasCode = nodes.some((node) => node.wait === undefined && blockOf(node) === undefined);
  const [example, setExample] = useState(kept ?? (adding && !hasCode ? FIRST_EXAMPLE : ''));
  const fields = {
    form,
    saved: published,
    errors: errorsOf(form),
    change: (change: Partial<TriggerForm>) => setForm({ ...form, ...change }),
  };
  const isHttp = form.kind === 'http';

  async function keep(): Promise<string | undefined> {
    const body = bodyOf(form, enabled);
    const [error = triggerBody.safeParse(body).error?.issues[0]?.message] = Object.values(
      errorsOf(form),
    );
    if (error !== undefined) return error;
    if (isHttp && !form.path.trim().startsWith('/')) return 'A path begins with /.';
    const parsed = isHttp && example.trim() !== '' ? parseJsonText(example) : undefined;
    if (parsed?.ok === false) return `The example ${parsed.reason}`;
    const receiver = parsed && (await receiverFor(backend, adding?.place));
    if (typeof receiver === 'string') return receiver;
    // Deletions are published last, so a deleted endpoint would still have its route.
    const replaced = drawn.find(
      ({ state: its, trigger: { http } }) =>
        adding &&
        isHttp &&
        its === 'deleted' &&
        http?.method === form.method &&
        http.path === form.path.trim(),
    )?.published;
    const name = (trigger ?? replaced)?.name ?? nameOf(form, taken);
    const isSame = state === 'published' && form === first && enabled === trigger?.enabled;
    const change: Command[] = isSame
      ? []
      : [{ type: 'set-trigger', name, body, etag: (published ?? replaced)?.etag }];
    performGesture(
      `${adding ? 'Add' : 'Change'} the trigger ${name}`,
      ...(receiver?.commands ?? []),
      ...change,
    );
    if (parsed && receiver) {
      changeForm(dag, { texts: withExample(runFormOf(dag).texts, receiver.id, parsed.value) });
      if (receiver.commands.length > 0) selectNode(receiver.id);
    }
    if (adding) keepFitted(true);
    if (!isSame) showNote('The trigger takes effect when you publish.');
    return undefined;
  }
  function withoutBody(label: string, etag: string | undefined) {
    stopInteraction();
    performGesture(`${label} the trigger ${form.name}`, {
      type: 'set-trigger',
      name: form.name,
      etag,
    });
  }

  return (
    <ActionDialog
      title={
        adding ? `New ${TITLES[form.kind].toLowerCase()}` : `${TITLES[form.kind]} ${form.name}`
      }
      action={adding ? 'Add' : 'Keep'}
      isWide
      perform={keep}
      onClose={stopInteraction}
    >
      <div className={styles['drawn']}>
        {isHttp && <AddressFields {...fields} />}
        {form.kind === 'schedule' && <ScheduleFields {...fields} />}
        {form.kind === 'key' && <KeyFields {...fields} />}
        {form.kind === 'failure' && <FailureFields {...fields} />}
        {isHttp && (
          <>
            <Row title="Example">
              <Field
                label="Example of a request’s body"
                isLabelHidden
                isMono
                rows={2}
                placeholder={FIRST_EXAMPLE}
                hint={`The JSON of one request. ${kept === undefined ? 'With it, a first node has its fields to drag' : 'Its fields can be dragged'}, and Run starts with it.`}
                value={example}
                onChange={setExample}
              />
            </Row>
            <AuthField {...fields} />
            <Row title="Call">
              {call === undefined ? (
                <p>Once it is published, its address and a call to copy stand here.</p>
              ) : (
                <div className={styles['command']}>
                  <pre data-testid="trigger-curl">{call}</pre>
                  <CopyButton text={call} label="Copy the command" />
                </div>
              )}
            </Row>
          </>
        )}
        {!isHttp && (
          <Gives
            form={form}
            ports={ports.filter(
              ({ isRequired, isEvent, name }) => isRequired || isEvent || name === 'scheduledAt',
            )}
            warning={undefined}
          />
        )}
        <details>
          <summary>More settings</summary>
          <div className={styles['drawn']}>
            {isHttp && <CallerFields {...fields} />}
            <RunFields {...fields} />
            <ClosedPorts {...fields} ports={ports} />
            <EditionRow {...fields} ports={ports} />
          </div>
        </details>
        {!adding && (
          <div className={styles['chips']}>
            <label className={styles['option']}>
              <input
                type="checkbox"
                checked={enabled}
                onChange={({ target }) => setEnabled(target.checked)}
              />
              Enabled
            </label>
            {published && state !== 'published' && (
              <Button size="small" onPress={() => withoutBody('Restore', undefined)}>
                Back to what is published
              </Button>
            )}
            {state !== 'deleted' && (
              <Button size="small" onPress={() => withoutBody('Delete', published?.etag)}>
                Delete
              </Button>
            )}
          </div>
        )}
      </div>
    </ActionDialog>
  );
}
