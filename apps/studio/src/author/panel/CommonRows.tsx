/** The rows that end the form of every node: *If it fails* and *More*. */
import { type DagNode, FLOW_LIMITS, isErrorEdge } from '@stormglass/core';
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import type { Card } from '../../base/blocks/drawing.ts';
import { useOpenDocument } from '../../base/document/document-store.ts';
import { changeForm, formOf, mockId, runFormStore } from '../../base/document/run-form-store.ts';
import { useNodeRun } from '../../base/document/use-node-run.ts';
import { readTyped } from '../../base/run/form/invocation-form.ts';
import { ttlText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { FAILED } from '../../base/blocks/outcomes.ts';
import { edit } from '../edits/actions.ts';
import { removeLineCommands } from '../drawing/line-edits.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { useDrawing } from '../drawing/use-drawing.ts';
import { optionsProblem } from '../flow-forms/expression-problem.ts';
import { countError, countOf } from '../flow-forms/port-form.ts';
import { retryWith, triesError } from '../flow-forms/tries.ts';
import { usePorts } from '../flow-forms/use-ports.ts';
import { waitMsOf, waitTimeError } from '../flow-forms/wait-time.ts';
import { changeOptions } from './change-options.ts';
import { IncomingEdges } from './IncomingEdges.tsx';
import { LiveField } from '../panel-parts/LiveField.tsx';
import { Outcomes } from './Outcomes.tsx';
import { Check, Fold, Hint, Section, Segments } from '../panel-parts/parts.tsx';
import { PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import { definitionOf } from '../../base/blocks/kinds/table.ts';
import styles from './Panel.module.css';

interface RowProps {
  /** A card, or its id. */
  readonly card: Card | string;
}

interface NodeProps {
  readonly node: DagNode;
}

const TIMEOUT_MAX_MS = 600_000;

/** `undefined` also for a block in a box, whose tries and limits are the box's. */
function useOwnCard({ card }: RowProps): Card | undefined {
  const found = useDrawing().cardById.get(typeof card === 'string' ? card : card.id);
  return found?.box === undefined ? found : undefined;
}

const timeText = (ms: number | undefined) => (ms === undefined ? undefined : ttlText(ms));

function Tries({ node }: NodeProps) {
  const { retry } = node;
  const set = (next: DagNode['retry']) => changeOptions(node, 'tries', { retry: next });
  return (
    <>
      <div className={styles['pair']}>
        <LiveField
          label="Tries"
          placeholder="1"
          value={retry && retry.maxRetries + 1}
          check={triesError}
          onChange={(text = '1') => set(retryWith(node, Number(text)))}
        />
        {retry !== undefined && (
          <LiveField
            label="First pause (ms)"
            placeholder={String(FLOW_LIMITS.retryDelayDefaultMs)}
            value={retry.delayMs}
            check={(text) => countError(text, 0, FLOW_LIMITS.retryDelayMaxMs)}
            onChange={(text = '') => set({ ...retry, delayMs: countOf(text) })}
          />
        )}
      </div>
      {retry !== undefined && (
        <>
          <Hint>
            The pause doubles with each try, up to a minute. Requests from a failed try are sent
            again.
          </Hint>
          <LiveField
            label="Try again only when"
            placeholder="any error"
            hint="For example error.name == 'Busy'"
            value={retry.when}
            check={(when) => optionsProblem({ retry: { ...retry, when } })}
            onChange={(when) => set({ ...retry, when })}
          />
        </>
      )}
    </>
  );
}

const ENDS = [
  { id: 'fails', label: 'The run fails' },
  { id: 'goes-on', label: 'Continue from Failed' },
] as const;

/** A card that came after Failed alone is grey without it, and does not run immediately. */
function setFailedOutcome(backend: Backend, { id, outcomes }: Card, isOn: boolean): void {
  edit(backend, `Change what follows a failure of ${id}`, (sketch) => {
    if (isOn) return [{ type: 'set-output', node: id, after: FAILED }];
    const lines = sketch.drawing.lines.filter(
      ({ from, output }) => from === id && isErrorEdge(output),
    );
    return [
      ...removeLineCommands(sketch, new Set(lines.map(({ key }) => key))),
      ...outcomes
        .filter(({ output }) => isErrorEdge(output))
        .map(({ output }) => ({ type: 'set-output', node: id, before: output }) as const),
    ];
  });
}

export function FailsRow(props: RowProps) {
  const backend = useBackend();
  const card = useOwnCard(props);
  if (card === undefined || card.kind === 'wait') return null;
  const { node, outcomes } = card;
  const failed = outcomes.find(({ output }) => isErrorEdge(output));
  const end =
    failed === undefined
      ? 'the run fails'
      : failed.end === undefined
        ? 'it continues from Failed'
        : 'Failed, which needs a line';
  const words = node.retry ? `${node.retry.maxRetries + 1} tries, then ${end}` : end;
  // The outcomes of a box are those of all its items.
  const hasOutcome = card.kind !== 'each' && card.kind !== 'respond';
  return (
    <Fold
      row="fails"
      title={card.kind === 'each' ? 'Tries' : 'If it fails'}
      summary={
        card.kind === 'each'
          ? `${(node.retry?.maxRetries ?? 0) + 1} for each item`
          : words.replace(/^./u, (first) => first.toUpperCase())
      }
    >
      <Tries node={node} />
      {hasOutcome && (
        <Section title="Then">
          <Segments
            label="After its last try"
            choices={ENDS}
            value={failed === undefined ? 'fails' : 'goes-on'}
            onChange={(choice) => setFailedOutcome(backend, card, choice === 'goes-on')}
          />
          {failed !== undefined && (
            <Hint>
              It has the outcomes <b>Done</b> and <b>Failed</b>.{' '}
              {failed.end !== undefined && 'Until Failed has a line, the run still fails. '}A failed
              call leaves no writes.
            </Hint>
          )}
        </Section>
      )}
    </Fold>
  );
}

/** No parameter has this name. */
const NO_PORT = ':';

function Rounds({ node }: NodeProps) {
  const { repeat, each } = node;
  const ports = usePorts(node).map((id) => ({ id, label: id }));
  const set = (next: DagNode['repeat']) => changeOptions(node, 'rounds', { repeat: next });
  return (
    <Section title="Repeat" row="repeat">
      <LiveField
        label="Repeat while"
        placeholder="runs once"
        hint={
          each === undefined
            ? 'A condition about the last round, such as result.pending'
            : 'A node that goes through a list cannot also repeat.'
        }
        isDisabled={each !== undefined}
        value={repeat?.while}
        check={(text) => optionsProblem({ repeat: { while: text } })}
        onChange={(text) => set(text === undefined ? undefined : { ...repeat, while: text })}
      />
      {repeat !== undefined && (
        <>
          <div className={styles['pair']}>
            <LiveField
              label="Most rounds"
              placeholder={String(FLOW_LIMITS.roundsDefault)}
              value={repeat.max}
              check={(text) => countError(text, 1, FLOW_LIMITS.roundsMax)}
              onChange={(text = '') => set({ ...repeat, max: countOf(text) })}
            />
            {ports.length > 0 && (
              <Select
                label="Last result goes into"
                choices={[{ id: NO_PORT, label: 'no port' }, ...ports]}
                value={repeat.into ?? NO_PORT}
                onChange={(into) => set({ ...repeat, into: into === NO_PORT ? undefined : into })}
              />
            )}
          </div>
          <LiveField
            label="Pause between rounds"
            placeholder="none"
            hint="Such as 30 s or 1 h. The run commits what it has written, and is suspended meanwhile."
            value={timeText(repeat.waitMs)}
            check={waitTimeError}
            onChange={(text = '') => set({ ...repeat, waitMs: waitMsOf(text) })}
          />
        </>
      )}
    </Section>
  );
}

function useMock(node: string) {
  const dag = useOpenDocument(({ name }) => name);
  const mock = useStore(runFormStore, (forms) => forms.get(dag)?.mocks.get(mockId(node)));
  function setMock(text: string | undefined) {
    const mocks = new Map(formOf(dag).mocks).set(mockId(node), text ?? '');
    if (text === undefined) mocks.delete(mockId(node));
    changeForm(dag, { mocks });
  }
  return [mock, setMock] as const;
}

function Mock({ node }: { readonly node: string }) {
  const [mock, setMock] = useMock(node);
  const last = useNodeRun(node)?.result;
  // A preview of the full length may be cut.
  const offer = mock === undefined && last !== undefined && last.length < PREVIEW_LENGTH_MAX && (
    <Button variant="link" size="small" onPress={() => setMock(last)}>
      Take its last result
    </Button>
  );
  return (
    <Section title="Mock" note="stays in this browser" row="mock" action={offer}>
      <LiveField
        label={`Mock the result of ${node}`}
        isLabelHidden
        placeholder="JSON or text"
        hint="With a mock, your runs do not call the node."
        value={mock}
        check={(text) => {
          const typed = readTyped(text);
          return typed.kind === 'refused' ? typed.reason : undefined;
        }}
        onChange={setMock}
      />
    </Section>
  );
}

interface MoreRowProps extends RowProps {
  /** It stands there while none of the common settings is set. */
  readonly summary?: string | undefined;
  /** Settings of this kind of block. They come first. */
  readonly children?: ReactNode;
}

export function MoreRow({ summary, children, ...props }: MoreRowProps) {
  const card = useOwnCard(props);
  const [mock] = useMock(card?.id ?? '');
  if (card === undefined)
    return (
      Boolean(children) && (
        <Fold row="more" title="More" summary={summary}>
          {children}
        </Fold>
      )
    );
  const { node, id, kind, form } = card;
  const isWait = kind === 'wait';
  const set = [
    node.timeoutMs !== undefined && `time limit ${ttlText(node.timeoutMs)}`,
    node.repeat !== undefined && `repeats while ${node.repeat.while}`,
    node.shield === true && 'shielded',
    mock !== undefined && 'mocked',
  ].filter((one) => one !== false);
  // A request cannot use its last answer, so each round would read the same page.
  const hasRounds = kind !== 'each' && (kind !== 'request' || node.repeat !== undefined);
  // A block has its own outcomes, unless its stored edges have other conditions.
  const hasOutcomes =
    isWait ||
    (form !== undefined && definitionOf(form).outcomes?.(form, card.node, []) === undefined);
  const outcomeRows = hasOutcomes
    ? ['new-outcome', ...card.outcomes.map((outcome) => `outcome:${outcome.id}`)]
    : [];
  return (
    <Fold
      row="more"
      holds={['mock', 'repeat', 'when', ...outcomeRows]}
      title="More"
      summary={
        set.join(', ').replace(/^./u, (first) => first.toUpperCase()) ||
        (summary ?? `Time limit, ${hasRounds ? 'repeat, ' : ''}shield, mock`)
      }
    >
      {children}
      {!isWait && (
        <>
          <LiveField
            label="Time limit of a call (ms)"
            placeholder={node.dag === undefined ? 'the function’s' : 'none'}
            value={node.timeoutMs}
            check={(text) => countError(text, 1, TIMEOUT_MAX_MS)}
            onChange={(text = '') =>
              changeOptions(node, 'time limit', { timeoutMs: countOf(text) })
            }
          />
          <Check
            isOn={node.shield === true}
            onChange={(isOn) =>
              changeOptions(node, 'shield', { shield: isOn || undefined }, 'once')
            }
          >
            Shield this node
          </Check>
          <Hint>
            Once this node has started, a cancellation waits for the next checkpoint or the run’s
            end.
          </Hint>
        </>
      )}
      {hasRounds && <Rounds node={node} />}
      <Mock node={id} />
      {hasOutcomes && <Outcomes node={id} title="Outcomes" />}
      <IncomingEdges card={card} />
    </Fold>
  );
}
