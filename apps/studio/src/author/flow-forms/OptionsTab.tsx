/**
 * The Options tab: a node's wait or retries, the edges that it needs, its rounds, its shield, and the way to
 * its ports and outputs.
 */
import { type DagNode, FLOW_LIMITS, ORIGIN_PATTERN, type Wait } from '@stormglass/core';
import { Plus } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { interact } from '../canvas/interaction-store.ts';
import { performGesture } from '../../base/document/document-store.ts';
import { type NodeOptions, optionsOf } from '../../base/document/document.ts';
import { onOptionsOpened } from '../../base/document/inspector-tab-store.ts';
import { ttlText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { optionsProblem } from './expression-problem.ts';
import { IncomingEdges } from './IncomingEdges.tsx';
import { KeptField } from './KeptField.tsx';
import { countError, countOf } from './port-form.ts';
import { usePorts } from './use-ports.ts';
import { waitMsOf, waitTimeError } from './wait-time.ts';
import styles from './Forms.module.css';
import { answerError, answerOf, answerText } from './answer-form.ts';

interface NodeProps {
  readonly node: DagNode;
}

const TIMEOUT_MAX_MS = 600_000;

function change(node: DagNode, subject: string, changed: NodeOptions): void {
  const options = { ...optionsOf(node), ...changed };
  performGesture(`Change the ${subject} of ${node.id}`, {
    type: 'set-options',
    id: node.id,
    options,
  });
}

const timeText = (ms: number | undefined) => (ms === undefined ? undefined : ttlText(ms));

const originsOf = (text = ''): string[] => text.split(/[\s,]+/u).filter((one) => one !== '');

const originsError = (text: string): string | undefined =>
  originsOf(text).every((one) => ORIGIN_PATTERN.test(one))
    ? undefined
    : 'Type origins such as https://shop.example, or *.';

function WaitFields({ node, wait }: NodeProps & { readonly wait: Wait }) {
  const set = (subject: string, changed: Wait) =>
    performGesture(`Change the ${subject} of ${node.id}`, {
      type: 'set-options',
      id: node.id,
      options: optionsOf(node),
      wait: { ...wait, ...changed },
    });
  const lengthMax = FLOW_LIMITS.promptLengthMax;
  return (
    <section className={styles['section']}>
      <h3 className={styles['heading']}>The run waits here until it is resumed</h3>
      <KeptField
        node={node.id}
        label="Prompt"
        placeholder="May this order go on?"
        hint="Whoever resumes sees it, with the value of the port question."
        value={wait.prompt}
        check={(text) => (text.length > lengthMax ? `At most ${lengthMax} characters.` : undefined)}
        onKeep={(prompt) => set('prompt', { prompt })}
      />
      <KeptField
        node={node.id}
        label="Answer"
        placeholder="any value"
        hint="yes-no, or choices such as approve, reject. Each becomes an output."
        value={answerText(wait.answer)}
        check={answerError}
        onKeep={(text) => set('answer', { answer: answerOf(text) })}
      />
      <KeptField
        node={node.id}
        label="Time-out"
        placeholder="a year"
        hint={`Such as 30 s or 3 d. After it, or at the time in the port until, Timed out goes on. Without that, ${wait.answer === undefined ? 'the result is null' : 'the wait fails'}.`}
        value={timeText(wait.timeoutMs)}
        check={waitTimeError}
        onKeep={(text = '') => set('time-out', { timeoutMs: waitMsOf(text) })}
      />
      <KeptField
        node={node.id}
        label="CORS origins"
        placeholder="https://shop.example, or *"
        hint="Scripts of these pages may call the link of cloud.resumeUrl."
        value={wait.cors?.origins.join(', ')}
        check={originsError}
        onKeep={(text) => {
          const origins = originsOf(text);
          set('CORS origins', { cors: origins.length === 0 ? undefined : { origins } });
        }}
      />
    </section>
  );
}

function RetryFields({ node }: NodeProps) {
  const { retry } = node;
  const set = (next: DagNode['retry']) => change(node, 'tries', { retry: next });
  return (
    <section className={styles['section']}>
      <h3 className={styles['heading']}>If a call fails or takes too long</h3>
      <div className={styles['pair']}>
        <KeptField
          node={node.id}
          label="Tries"
          placeholder="1"
          value={retry && retry.maxRetries + 1}
          check={(text) => countError(text, 1, FLOW_LIMITS.retriesMax + 1)}
          onKeep={(text = '1') =>
            set(Number(text) === 1 ? undefined : { ...retry, maxRetries: Number(text) - 1 })
          }
        />
        <KeptField
          node={node.id}
          label="Time-out of a call (ms)"
          placeholder={node.dag === undefined ? 'the function’s' : 'none'}
          value={node.timeoutMs}
          check={(text) => countError(text, 1, TIMEOUT_MAX_MS)}
          onKeep={(text = '') => change(node, 'time-out', { timeoutMs: countOf(text) })}
        />
      </div>
      {retry !== undefined && (
        <>
          <KeptField
            node={node.id}
            label="Pause before the second try (ms)"
            placeholder={String(FLOW_LIMITS.retryDelayDefaultMs)}
            hint="It doubles with each further try, up to a minute."
            value={retry.delayMs}
            check={(text) => countError(text, 0, FLOW_LIMITS.retryDelayMaxMs)}
            onKeep={(text = '') => set({ ...retry, delayMs: countOf(text) })}
          />
          <KeptField
            node={node.id}
            label="Try again only when"
            placeholder="any error"
            hint="For example error.name == 'Busy'"
            value={retry.when}
            check={(when) => optionsProblem({ retry: { ...retry, when } })}
            onKeep={(when) => set({ ...retry, when })}
          />
        </>
      )}
    </section>
  );
}

function ShieldField({ node }: NodeProps) {
  return (
    <section className={styles['section']}>
      <h3 className={styles['heading']}>If the run is cancelled</h3>
      <label className={styles['check']}>
        <input
          type="checkbox"
          checked={node.shield === true}
          onChange={({ target }) => change(node, 'shield', { shield: target.checked || undefined })}
        />
        Shield this node
      </label>
      <p className={styles['quiet']}>
        Once it has begun, a cancellation waits for the next checkpoint or the run’s end.
      </p>
    </section>
  );
}

/** No parameter has this name. */
const NO_PORT = ':';

function RepeatFields({ node }: NodeProps) {
  const { repeat, each } = node;
  const ports = usePorts(node).map((id) => ({ id, label: id }));
  const set = (next: DagNode['repeat']) => change(node, 'rounds', { repeat: next });
  return (
    <section className={styles['section']}>
      <h3 className={styles['heading']}>Rounds</h3>
      <KeptField
        node={node.id}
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
        onKeep={(text) => set(text === undefined ? undefined : { ...repeat, while: text })}
      />
      {repeat !== undefined && (
        <div className={styles['pair']}>
          <KeptField
            node={node.id}
            label="Most rounds"
            placeholder={String(FLOW_LIMITS.roundsDefault)}
            value={repeat.max}
            check={(text) => countError(text, 1, FLOW_LIMITS.roundsMax)}
            onKeep={(text = '') => set({ ...repeat, max: countOf(text) })}
          />
          <Select
            label="Last result goes into"
            choices={[{ id: NO_PORT, label: 'no port' }, ...ports]}
            value={repeat.into ?? NO_PORT}
            onChange={(into) => set({ ...repeat, into: into === NO_PORT ? undefined : into })}
          />
        </div>
      )}
      {repeat !== undefined && (
        <KeptField
          node={node.id}
          label="Pause between rounds"
          placeholder="none"
          hint="Such as 30 s or 1 h. The run commits what it has written, and is suspended meanwhile."
          value={timeText(repeat.waitMs)}
          check={waitTimeError}
          onKeep={(text = '') => set({ ...repeat, waitMs: waitMsOf(text) })}
        />
      )}
    </section>
  );
}

export function OptionsTab({ node }: NodeProps) {
  const form = useRef<HTMLDivElement>(null);
  const ports = usePorts(node);
  useEffect(() => onOptionsOpened(() => form.current?.querySelector('input')?.focus()), []);
  return (
    <div ref={form} data-testid="node-options">
      {node.wait === undefined ? (
        <RetryFields node={node} />
      ) : (
        <WaitFields node={node} wait={node.wait} />
      )}
      <IncomingEdges node={node.id} />
      <RepeatFields node={node} />
      {node.wait === undefined && <ShieldField node={node} />}
      {ports.length > 0 && (
        <section className={styles['section']}>
          <h3 className={styles['heading']}>A default, or each item of a list</h3>
          <div className={styles['buttons']}>
            {ports.map((parameter) => (
              <Button
                key={parameter}
                size="small"
                onPress={() => interact({ kind: 'editing-port', node: node.id, parameter })}
              >
                <code className="ellipsis" title={parameter}>
                  {parameter}
                </code>
              </Button>
            ))}
          </div>
        </section>
      )}
      <section className={styles['section']}>
        <h3 className={styles['heading']}>Conditions and error paths</h3>
        <div className={styles['buttons']}>
          <Button size="small" onPress={() => interact({ kind: 'adding-output', node: node.id })}>
            <Plus size={14} aria-hidden /> Add an output
          </Button>
        </div>
      </section>
    </div>
  );
}
