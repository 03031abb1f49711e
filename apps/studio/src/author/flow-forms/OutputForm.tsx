/** The inspector of an output: when it goes on, where to, what it carries, and what it would have done. */
import type { NodeId } from '@stormglass/core';
import { Plus, X } from 'lucide-react';
import { ToggleButton, ToggleButtonGroup } from 'react-aria-components';
import { useBackend } from '../../base/backend/backend.ts';
import { focusNode } from '../canvas/focus-node.ts';
import { putOutput } from '../canvas/gestures.ts';
import { interact } from '../canvas/interaction-store.ts';
import { startPicking } from '../canvas/interactions/use-picking-keys.ts';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { edgeKey } from '../../base/document/document.ts';
import { edgesOfOutput, type Output } from '../../base/document/outputs.ts';
import { type OutputKind, outputKindOf } from '../../base/text/conditions.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { outputProblem, typedExpression } from './expression-problem.ts';
import { KeptField } from './KeptField.tsx';
import { WouldHave } from './WouldHave.tsx';
import styles from './Forms.module.css';

interface OutputProps {
  readonly node: NodeId;
  readonly output: Output;
}

const KINDS: readonly (readonly [OutputKind, title: string, meaning: string])[] = [
  ['always', 'Always', 'whenever it succeeds'],
  ['when', 'When', 'if this holds of its result'],
  ['else', 'Else', 'if it succeeds and none of its conditions holds'],
  ['timeout', 'Timed out', 'if nobody answers in time. No other output goes on then'],
  ['error', 'On error', 'if it fails. The failed call leaves no writes'],
];

/** Another condition drops a part that is no longer there: a failed call has no result, and the reverse. */
function withWhen(output: Output, when: string | undefined): Output {
  const next = { ...output, when };
  return outputProblem(next, 'value') === undefined ? next : { when };
}

function Condition({ node, output }: OutputProps) {
  const kind = outputKindOf(output);
  const isWait = useDocument().nodes.some(({ id, wait }) => id === node && wait !== undefined);
  const set = (when: string | undefined) => putOutput(node, output, withWhen(output, when));
  function choose(next: OutputKind) {
    if (next === kind) return;
    if (next === 'when')
      interact({ kind: 'editing-output', node, output, field: 'when', text: 'result.' });
    else set(next === 'always' ? undefined : next);
  }
  return (
    <section className={styles['section']}>
      <h3 className={styles['heading']}>Goes on</h3>
      <ToggleButtonGroup
        aria-label="Goes on"
        selectedKeys={[kind]}
        className={styles['kinds'] ?? ''}
      >
        {KINDS.filter(([id]) => id !== 'timeout' || isWait).map(([id, title]) => (
          <ToggleButton key={id} id={id} onPress={() => choose(id)}>
            {title}
          </ToggleButton>
        ))}
      </ToggleButtonGroup>
      <p>
        After {node}, {KINDS.find(([id]) => id === kind)?.[2]}.
      </p>
      {(kind === 'when' || kind === 'error') && (
        <KeptField
          node={node}
          label="Condition"
          placeholder={kind === 'when' ? 'always' : 'any error'}
          hint={
            kind === 'error'
              ? "error alone catches all; error.name == 'Busy' only some."
              : undefined
          }
          value={output.when}
          check={(when) => outputProblem({ when: typedExpression({}, 'when', when) }, 'when')}
          onKeep={(when) =>
            set(
              (when && typedExpression({}, 'when', when)) ??
                (kind === 'error' ? 'error' : undefined),
            )
          }
        />
      )}
    </section>
  );
}

function Targets({ node, output }: OutputProps) {
  const backend = useBackend();
  const edges = edgesOfOutput(useDocument(), node, output);
  function connect() {
    focusNode(node);
    startPicking(backend, node, output);
  }
  return (
    <section className={styles['section']}>
      <h3 className={styles['heading']}>To</h3>
      {edges.length === 0 && (
        <p className={styles['quiet']}>Nowhere yet. An output without an edge is not published.</p>
      )}
      {edges.map((edge) => {
        const label = `Disconnect ${node} from ${edge.to}`;
        return (
          <div key={edgeKey(edge)} className={styles['target']}>
            <p>
              <strong>{edge.to}</strong>{' '}
              {edge.parameter === undefined ? (
                'runs then'
              ) : (
                <>
                  gets it as <code>{edge.parameter}</code>
                </>
              )}
            </p>
            <IconButton
              label={label}
              onPress={() =>
                performGesture(label, { type: 'remove', nodes: [], edges: [edgeKey(edge)] })
              }
            >
              <X size={16} aria-hidden />
            </IconButton>
          </div>
        );
      })}
      <div className={styles['buttons']}>
        <Button size="small" onPress={connect}>
          <Plus size={14} aria-hidden /> {edges.length === 0 ? 'Connect' : 'Connect to another'}{' '}
          <kbd aria-hidden>C</kbd>
        </Button>
      </div>
    </section>
  );
}

export function OutputForm({ node, output }: OutputProps) {
  const [whole, part] =
    outputKindOf(output) === 'error' ? ['error', 'message'] : ['result', 'items'];
  return (
    <div className={styles['scroll']} data-testid="output-form">
      <Condition node={node} output={output} />
      <Targets node={node} output={output} />
      <section className={styles['section']}>
        <KeptField
          node={node}
          label="It carries"
          placeholder={`the whole ${whole}`}
          hint={
            output.value === undefined ? `${whole}.${part} would carry only that part.` : undefined
          }
          value={output.value}
          check={(value) => outputProblem({ ...output, value }, 'value')}
          onKeep={(value) => putOutput(node, output, { ...output, value })}
        />
      </section>
      <section className={styles['section']}>
        <WouldHave node={node} output={output} />
      </section>
    </div>
  );
}
