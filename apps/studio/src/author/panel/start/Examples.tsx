/** The examples in the start's panel: which one counts, and its values. */
import type { InvocationStatus } from '@stormglass/contract';
import { getInvocation } from '@stormglass/client';
import { parseJsonText } from '@stormglass/core';
import { Ellipsis } from 'lucide-react';
import { type KeyboardEvent, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { nowOf, useBackend } from '../../../base/backend/backend.ts';
import { listNewestRuns } from '../../../base/backend/last-run.ts';
import { useRequest } from '../../../base/backend/queries.ts';
import { exampleTextsOf, keptArguments } from '../../../base/run/again/fill-form.ts';
import {
  type ArgumentField,
  readTyped,
  typedHint,
} from '../../../base/run/form/invocation-form.ts';
import { runTitleOf } from '../../../base/text/run-label.ts';
import { timeText } from '../../../base/text/time-text.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { offeredCommands } from '../../../base/ui/commands.ts';
import { Field } from '../../../base/ui/Field.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { showNote } from '../../canvas/interaction-store.ts';
import { useDrawing } from '../../drawing/use-drawing.ts';
import {
  addExample,
  inputErrorsStore,
  lastWay,
  nameExample,
  removeExample,
  useExamples,
} from '../../example/examples.ts';
import { editorText, inputError, lineText, spreadText } from '../../inputs/input-text.ts';
import {
  headerLines,
  headersError,
  headersOf,
  queryOf,
  queryText,
  type Route,
} from '../../example/request-example.ts';
import { giveFields, removeFields } from '../../canvas/add-trigger.ts';
import { LiveField, useTypedText } from '../../panel-parts/LiveField.tsx';
import { AddButton, Hint, LabelledRow, Section, Segments } from '../../panel-parts/parts.tsx';
import { focusIn, useAskedRow } from '../../panel-parts/use-asked-row.ts';
import type { StartExample } from './use-start-example.ts';
import styles from '../Panel.module.css';

interface ExampleProps {
  readonly example: StartExample;
}

const RUNS_MAX = 8;
const NAME_LENGTH_MAX = 60;

function FromARun({ dag }: { readonly dag: string }) {
  const backend = useBackend();
  const runs = useRequest(['runs for examples', dag], () =>
    listNewestRuns(backend, { dag, limit: RUNS_MAX }),
  ).value?.invocations;
  async function take(invocation: InvocationStatus['invocation']) {
    const run = await getInvocation(backend, invocation);
    if (run.ok && keptArguments(run.value) !== undefined)
      addExample(dag, exampleTextsOf(run.value));
    else showNote(run.ok ? 'The history did not keep the input of that run.' : run.problem.detail);
  }
  if (runs === undefined || runs.length === 0) return null;
  const items = runs.map((run) => ({
    id: run.invocation,
    title: runTitleOf(run),
    hint: timeText(run.startedAt, nowOf(backend)),
  }));
  return (
    <Menu label="Recent runs" items={items} onChoose={(id) => void take(id)}>
      <Button variant="link" size="small">
        From a run
      </Button>
    </Menu>
  );
}

/** `{ "id": 1042,` and a line for each further field, which takes little room. */
function bodyText(body: unknown): string {
  if (body === null) return '';
  if (typeof body === 'string' && !parseJsonText(body).ok) return body;
  return editorText(body)
    .replace(/^([[{])\n /u, '$1')
    .replace(/\n([\]}])$/u, ' $1');
}

function RequestFields({ example, route }: ExampleProps & { readonly route: Route | undefined }) {
  const { request, hasBody, setRequest } = example;
  const [query, headers] = [queryText(request.query), headerLines(request.headers).join('\n')];
  const [isWhole, setWhole] = useState(false);
  const body = bodyText(request.body);
  return (
    <>
      {Object.entries(request.params).map(([name, value]) => (
        <LabelledRow key={name} label={`{${name}}`} isName>
          <LiveField
            label={`The parameter ${name} of the path`}
            isLabelHidden
            value={String(value)}
            onChange={(text = '') => setRequest({ params: { ...request.params, [name]: text } })}
          />
        </LabelledRow>
      ))}
      {hasBody && (
        <div className={styles['example']}>
          <LiveField
            label={
              route === undefined ? 'The fields of the example' : 'Example of a request’s body'
            }
            isLabelHidden
            data-testid="example-body"
            placeholder='{ "id": 1042 }'
            rows={Math.min(10, Math.max(3, body.split('\n').length))}
            value={body}
            check={inputError}
            onChange={(text) => {
              const parsed = parseJsonText(text ?? 'null');
              setRequest({ body: parsed.ok ? parsed.value : text });
            }}
          />
        </div>
      )}
      {(isWhole || !hasBody || query + headers !== '') && (
        <>
          <LiveField
            label="Query"
            placeholder="page=2&lang=en"
            value={query}
            onChange={(text = '') => {
              setWhole(true);
              setRequest({ query: queryOf(text) });
            }}
          />
          <div className={styles['example']}>
            <LiveField
              label="Headers"
              placeholder="X-Event: paid"
              rows={1}
              value={headers}
              check={headersError}
              onChange={(text = '') => {
                setWhole(true);
                setRequest({ headers: headersOf(text) });
              }}
            />
          </div>
        </>
      )}
      {route !== undefined && hasBody && !isWhole && query + headers === '' && (
        <AddButton onPress={() => setWhole(true)}>Query and headers</AddButton>
      )}
    </>
  );
}

export function PortField({ example, field }: ExampleProps & { readonly field: ArgumentField }) {
  const { id, node, parameter, isRequired, defaultText } = field;
  const stored = example.form.texts.get(id) ?? '';
  const [text, setText] = useTypedText(spreadText(stored));
  const refusal = useStore(inputErrorsStore, (errors) => errors.get(id));
  const error = inputError(text) ?? refusal;
  const value = example.given[node]?.[parameter];
  const inherited = stored === '' && value !== undefined ? JSON.stringify(value) : undefined;
  const type = typedHint(readTyped(text));
  function runOnEnter(event: KeyboardEvent) {
    const isPlain = event.key === 'Enter' && !event.shiftKey && !event.nativeEvent.isComposing;
    if (!isPlain || text.includes('\n') || inputError(text) !== undefined) return;
    event.preventDefault();
    offeredCommands().get(lastWay.current)?.();
  }
  return (
    <div
      className={styles['example']}
      data-of-run={error === refusal}
      onKeyDownCapture={runOnEnter}
    >
      <Field
        label={`${node}.${parameter}`}
        note={type === '' ? undefined : type}
        isMono
        rows={Math.min(10, text.split('\n').length)}
        isRequired={isRequired}
        validationBehavior="aria"
        data-testid={`argument-${id}`}
        placeholder={inherited ?? defaultText ?? (isRequired ? 'JSON or text' : 'default')}
        value={text}
        error={error}
        onChange={(typed) => {
          setText(typed);
          if (inputError(typed) === undefined) example.setText(id, lineText(typed));
        }}
      />
    </div>
  );
}

interface ExamplesProps extends ExampleProps {
  readonly route: Route | undefined;
  /** Its trigger brings no request, so the start cannot get the fields of one. */
  readonly hasNoCaller?: boolean;
}

export function Examples({ example, route, hasNoCaller = false }: ExamplesProps) {
  const backend = useBackend();
  const { hasBlocks, cards } = useDrawing();
  const { examples, current, choose, add } = useExamples();
  const { dag, own, ports, form } = example;
  const [isNaming, setNaming] = useState(false);
  const [values, name] = [useRef<HTMLDivElement>(null), useRef<HTMLDivElement>(null)];
  // Typed text that is not valid belongs to one example, and its name may change under it.
  const at = examples.findIndex((candidate) => candidate.name === current);
  const isEmpty = own === undefined && ports.length === 0;
  const mayTakeFields = own === undefined && !hasNoCaller && (hasBlocks || cards.length === 0);
  function addOne() {
    if (isEmpty && mayTakeFields) void giveFields(backend, route).then(enter);
    else if (!isEmpty) add();
    enter();
  }
  function enter() {
    requestAnimationFrame(() => {
      const invalid = values.current?.querySelector<HTMLElement>('[aria-invalid="true"]');
      if (invalid) invalid.focus();
      else focusIn(values);
    });
  }
  useAskedRow('new-example', addOne);
  useAskedRow('example', enter);
  return (
    <Section title="Example" note="stays in this browser" action={<FromARun dag={dag.name} />}>
      {!isEmpty && (
        <div className={styles['spread']}>
          <Segments
            label="Examples"
            choices={examples.map(({ name: id, label }) => ({ id, label }))}
            value={current}
            onChange={choose}
          />
          <span className={styles['spread']}>
            <AddButton onPress={addOne}>Example</AddButton>
            <Menu
              label="This example"
              items={[
                { id: 'name', title: 'Name this example' },
                { id: 'delete', title: 'Delete this example' },
                ...(own !== undefined && route === undefined
                  ? [{ id: 'none', title: 'Take no input' }]
                  : []),
              ]}
              onChoose={(id) => {
                setNaming(id === 'name');
                if (id === 'delete') removeExample(dag.name);
                else if (id === 'none') removeFields(backend);
                else setTimeout(() => focusIn(name), 50);
              }}
            >
              <IconButton label="Name or delete this example">
                <Ellipsis size={16} aria-hidden />
              </IconButton>
            </Menu>
          </span>
        </div>
      )}
      {isNaming && (
        <div ref={name} onBlur={() => setNaming(false)}>
          <LiveField
            label="Name of this example"
            placeholder="by its data"
            value={examples[at]?.isNamed === true ? current : ''}
            check={(text) => {
              if (text.length > NAME_LENGTH_MAX) return `At most ${NAME_LENGTH_MAX} characters.`;
              const isTaken = text.trim() !== current && form.saved.has(text.trim());
              return isTaken ? 'Another example has this name.' : undefined;
            }}
            onChange={(text) => nameExample(dag.name, text)}
          />
        </div>
      )}
      <div key={at} ref={values} className={styles['stack']} role="group" aria-label="Arguments">
        {own !== undefined && <RequestFields example={example} route={route} />}
        {ports.map((field) => (
          <PortField key={field.id} example={example} field={field} />
        ))}
      </div>
      {isEmpty && <Hint>A run of this DAG needs no input.</Hint>}
      {mayTakeFields && (
        <AddButton onPress={() => void giveFields(backend, route).then(enter)}>
          Fields for the blocks
        </AddButton>
      )}
    </Section>
  );
}
