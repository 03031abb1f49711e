/** The panel of the start: the DAG's triggers, its examples, and the name of its runs. */
import { Play } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { Link } from 'wouter';
import { triggersAddress } from '../../../base/address/addresses.ts';
import { useBackend } from '../../../base/backend/backend.ts';
import { performGesture, useDocument } from '../../../base/document/document-store.ts';
import { fieldId, type Texts } from '../../../base/document/run-form-store.ts';
import { endTyping } from '../../../base/document/typed-gesture.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { Select } from '../../../base/ui/Select.tsx';
import { useDrawing } from '../../drawing/use-drawing.ts';
import { changeExamples } from '../../example/examples.ts';
import { fittedTo, requestIn, type Route } from '../../example/request-example.ts';
import { addTrigger, removeFields } from '../../canvas/add-trigger.ts';
import { ClosedPorts } from '../../triggers/ClosedPorts.tsx';
import { Gives } from '../../triggers/Gives.tsx';
import { KeyChips } from '../../triggers/KeyChips.tsx';
import { sourceOf } from '../../triggers/open-ports.ts';
import { kindOf, triggerText } from '../../triggers/trigger-texts.ts';
import {
  CallerFields,
  FailureFields,
  type FieldsProps,
  KeyFields,
  RouteFields,
  RunFields,
  ScheduleFields,
} from '../../triggers/TriggerFields.tsx';
import { TRIGGER_KINDS, TRIGGER_LOOKS } from '../../triggers/TriggerIcon.tsx';
import { useDrawnPorts } from '../../triggers/use-drawn-ports.ts';
import { type DrawnTrigger, useDrawnTriggers } from '../../triggers/use-drawn-triggers.ts';
import { useNow } from '../../triggers/use-triggers.ts';
import { PanelHead } from '../PanelFrame.tsx';
import {
  AddButton,
  Check,
  Fold,
  Hint,
  Line,
  PanelBody,
  PanelNotice,
  Section,
  Segments,
} from '../../panel-parts/parts.tsx';
import { focusIn, useAskedRow } from '../../panel-parts/use-asked-row.ts';
import { fieldsOfRequest, undroppedNameOf } from './example-fields.ts';
import { Examples } from './Examples.tsx';
import { FieldPick } from './FieldPick.tsx';
import { RunOptions } from './RunOptions.tsx';
import { ApiCall, EndpointCall } from './TheCall.tsx';
import { type StartExample, useStartExample } from './use-start-example.ts';
import { useTriggerForm } from './use-trigger-form.ts';
import styles from '../Panel.module.css';

const BY_HAND = { title: 'By hand', icon: Play, tone: 'start' } as const;

const CALLERS = [
  { id: 'none', label: 'Everybody' },
  { id: 'api-key', label: 'Whoever has an API key' },
] as const;

const REPEATS = [
  { id: 'header', label: 'Drop by header' },
  { id: 'field', label: 'Drop by a field' },
] as const;

function RunName({ example }: { readonly example: StartExample }) {
  const { runName } = useDocument();
  if (runName === undefined && example.nameFields.length === 0) return null;
  return (
    <Section title="A run’s name" row="name">
      <FieldPick
        label="A run’s name"
        fields={example.nameFields}
        path={runName ?? undefined}
        none="No name"
        onChange={(path) =>
          performGesture('Change the name of a run', { type: 'configure', runName: path ?? null })
        }
      />
      <Hint>
        A label, by which <i>Resume a run</i> finds it too. Several runs can have one name.
      </Hint>
    </Section>
  );
}

/** @param name the name of the id's field, if the example has it */
function repeatsText(path: string | undefined, name: string | undefined): string {
  if (path === undefined)
    return 'A repeat runs again, unless its sender sets the header Idempotency-Key or Webhook-Id.';
  return name === undefined
    ? `The example has no ${path}. A request without it is refused before it writes or sends.`
    : `For 24 hours, a request with the same ${name} gets the first answer. One with another body waits in To do.`;
}

function Repeats({ form, change, example }: FieldsProps & { readonly example: StartExample }) {
  const fields = fieldsOfRequest(example.request, 'request');
  const path = form.idempotencyKey.trim() || undefined;
  const first = fields.find(({ name }) => name === 'id') ?? fields[0];
  if (path === undefined && !example.hasBody) return null;
  return (
    <Section title="Repeats" row="repeats">
      <Line>
        <Select
          label="Repeats"
          isLabelHidden
          choices={REPEATS}
          value={path === undefined ? 'header' : 'field'}
          onChange={(way) =>
            change({ idempotencyKey: way === 'header' ? '' : (first?.path ?? 'request.body.id') })
          }
        />
        {path === undefined ? (
          <span />
        ) : (
          <FieldPick
            label="The field that tells a repeat"
            fields={fields}
            path={path}
            onChange={(idempotencyKey = '') => change({ idempotencyKey })}
          />
        )}
      </Line>
      <Hint>{repeatsText(path, fields.find((field) => field.path === path)?.name)}</Hint>
    </Section>
  );
}

/** Neither setting changes the other by itself, since a name may be meant for many runs. */
function SharedNames({ form, change, example }: FieldsProps & { readonly example: StartExample }) {
  const { runName, nodes } = useDocument();
  const name = example.nameFields.find(({ path }) => path === runName);
  const field = undroppedNameOf(example.request, name, form.idempotencyKey);
  if (field === undefined || !example.hasBody) return null;
  const drop = (
    <Button size="small" onPress={() => change({ idempotencyKey: field.path })}>
      Drop repeats by {field.name}
    </Button>
  );
  return (
    <PanelNotice asks={nodes.some(({ wait }) => wait !== undefined)} actions={drop}>
      <b>A request that comes twice starts two runs with one {field.name}.</b> While both wait,{' '}
      <i>Resume a run</i> reaches neither.
    </PanelNotice>
  );
}

function Callers({ form, saved, change }: FieldsProps) {
  return (
    <Section title="Who may call">
      <Segments
        label="Who may call"
        choices={CALLERS}
        value={form.auth}
        onChange={(auth) => change({ auth })}
      />
      {form.auth === 'api-key' &&
        (saved ? (
          <KeyChips trigger={saved.name} />
        ) : (
          <Hint>Create its API keys here, once it is published.</Hint>
        ))}
    </Section>
  );
}

/** With an `etag` this deletes a published trigger. Without one it drops the draft's change. */
const dropTrigger = (label: string, name: string, etag?: string): void =>
  performGesture(`${label} the trigger ${name}`, { type: 'set-trigger', name, etag });

interface TriggerBodyProps {
  readonly drawn: DrawnTrigger;
  readonly tabs: ReactNode;
  readonly onRenamed: (name: string) => void;
}

function TriggerBody({ drawn, tabs, onRenamed }: TriggerBodyProps) {
  const { trigger, published, state } = drawn;
  const { name, http } = trigger;
  const example = useStartExample(http);
  const { receiver } = useDrawing().start;
  const ports = useDrawnPorts();
  const others = ports.filter(({ node }) => node !== receiver?.id);
  const lacksRequest = ports.some(
    (port) => port.node === receiver?.id && sourceOf(port, trigger) === 'none',
  );
  const backend = useBackend();
  function follow(route: Route) {
    const id = fieldId(receiver?.id ?? '', 'request');
    const fit = (texts: Texts) =>
      texts.has(id)
        ? new Map(texts).set(id, JSON.stringify(fittedTo(requestIn(texts.get(id)), route)))
        : texts;
    if (route.method !== http?.method || route.path !== http.path)
      changeExamples(example.dag.name, fit);
  }
  const fields = useTriggerForm(drawn, (applied) => {
    onRenamed(applied.name);
    if (applied.kind === 'http') follow({ method: applied.method, path: applied.path.trim() });
  });
  const { form } = fields;
  const restore = (
    <Button size="small" onPress={() => dropTrigger('Restore', name)}>
      Back to what is published
    </Button>
  );
  const isEndpoint = http !== undefined && state !== 'deleted';
  return (
    <PanelBody foot={isEndpoint ? <EndpointCall drawn={drawn} example={example} /> : undefined}>
      {tabs}
      {state === 'deleted' ? (
        <PanelNotice asks actions={restore}>
          <b>{name}</b> is removed when you publish.
        </PanelNotice>
      ) : (
        <div className={styles['trigger']} onBlur={endTyping}>
          {!trigger.enabled && (
            <PanelNotice asks>
              It is switched off, under <i>More</i>.
            </PanelNotice>
          )}
          {form.kind === 'http' && <RouteFields {...fields} />}
          {form.kind === 'http' && <Callers {...fields} />}
          {form.kind === 'schedule' && <ScheduleFields {...fields} />}
          {form.kind === 'key' && <KeyFields {...fields} />}
          {form.kind === 'failure' && <FailureFields {...fields} />}
          {lacksRequest && (
            <PanelNotice
              asks
              actions={
                <Button size="small" onPress={() => removeFields(backend)}>
                  Remove the fields
                </Button>
              }
            >
              <b>This trigger has no request,</b> so it cannot start a run: the start needs the
              fields of a request.
            </PanelNotice>
          )}
          {form.kind !== 'http' &&
            others.some((other) => other.isRequired || sourceOf(other, trigger) !== 'none') && (
              <Gives form={form} ports={others} warning={undefined} />
            )}
        </div>
      )}
      <Examples example={example} route={http} hasNoCaller={http === undefined} />
      <div className={styles['columns']}>
        <RunName example={example} />
        {isEndpoint && <Repeats {...fields} example={example} />}
      </div>
      {isEndpoint && <SharedNames {...fields} example={example} />}
      {state !== 'deleted' && (
        <Fold
          row="more"
          title="More"
          summary={
            isEndpoint
              ? '202 immediately, CORS, rollbacks, ports, delete'
              : 'Arguments, level, delete'
          }
        >
          <div className={styles['trigger']} onBlur={endTyping}>
            {isEndpoint && <CallerFields {...fields} />}
            <RunFields {...fields} />
            <ClosedPorts {...fields} ports={ports} />
          </div>
          <Check isOn={trigger.enabled} onChange={fields.setEnabled}>
            Enabled
          </Check>
          <div className={styles['spread']}>
            <Button size="small" onPress={() => dropTrigger('Delete', name, published?.etag)}>
              Delete this trigger
            </Button>
            {published && state === 'changed' && restore}
            {published && (
              <Link
                href={triggersAddress({ kind: 'dag', name: example.dag.name }, { trigger: name })}
              >
                Its last runs
              </Link>
            )}
          </div>
        </Fold>
      )}
      <RunOptions example={example} />
    </PanelBody>
  );
}

function ByHand() {
  const example = useStartExample(undefined);
  return (
    <PanelBody foot={<ApiCall example={example} />}>
      <Examples example={example} route={undefined} />
      <RunName example={example} />
      <RunOptions example={example} />
    </PanelBody>
  );
}

export function StartPanel() {
  const backend = useBackend();
  const { drawn } = useDrawnTriggers();
  const now = useNow();
  // A new endpoint's name follows its path, so its form has a key of its own.
  const [chosen, setChosen] = useState({ name: '', key: 0 });
  const shown = drawn.find(({ trigger }) => trigger.name === chosen.name) ?? drawn[0];
  const choose = (name: string) => setChosen({ name, key: chosen.key + 1 });
  const body = useRef<HTMLDivElement>(null);
  useAskedRow(
    drawn.map(({ trigger }) => `trigger:${trigger.name}`),
    (row) => {
      choose(row.slice('trigger:'.length));
      requestAnimationFrame(() => focusIn(body));
    },
  );
  const look = shown ? TRIGGER_LOOKS[kindOf(shown.trigger)] : BY_HAND;
  const tabs = drawn.length > 1 && (
    <Segments
      label="Triggers"
      choices={drawn.map(({ trigger }) => ({ id: trigger.name, label: triggerText(trigger, now) }))}
      value={shown?.trigger.name}
      onChange={choose}
    />
  );
  return (
    <>
      <PanelHead look={look} title={look.title} name={shown?.trigger.name}>
        <Menu
          label="New trigger"
          items={TRIGGER_KINDS}
          onChoose={(kind) => void addTrigger(backend, kind)}
        >
          <AddButton>Trigger</AddButton>
        </Menu>
      </PanelHead>
      <div ref={body} className={styles['contents']}>
        {shown === undefined ? (
          <ByHand />
        ) : (
          <TriggerBody
            key={chosen.key}
            drawn={shown}
            tabs={tabs}
            onRenamed={(name) => setChosen({ ...chosen, name })}
          />
        )}
      </div>
    </>
  );
}
