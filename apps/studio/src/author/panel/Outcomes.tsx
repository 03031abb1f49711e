/** A node's outcomes with their expressions: when each continues, where to, and what it carries. */
import type { DagEdge, NodeId } from '@stormglass/core';
import { ChevronRight, Plus, X } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { getDocument, useDocument } from '../../base/document/document-store.ts';
import { edgeKey } from '../../base/document/document.ts';
import {
  edgesOfOutput,
  nodeIn,
  type Output,
  outputId,
  outputLabel,
  outputOfEdge,
  outputsOf,
  RESULT_PORT,
} from '../../base/document/outputs.ts';
import { selectionStore, selectOutput } from '../../base/document/selection-store.ts';
import { endTyping, typeGesture } from '../../base/document/typed-gesture.ts';
import { type OutputKind, outputKindOf } from '../../base/text/conditions.ts';
import { namesText } from '../../base/text/phrases.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { focusNode } from '../canvas/focus-node.ts';
import { announce } from '../canvas/interaction-store.ts';
import { startPicking } from '../canvas/interactions/use-picking-keys.ts';
import { edit } from '../edits/actions.ts';
import { removeLineCommands } from '../drawing/line-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import {
  type ExpressionProblem,
  isRefusal,
  outputProblem,
  typedExpression,
} from '../flow-forms/expression-problem.ts';
import { ExpressionInput } from '../flow-forms/ExpressionInput.tsx';
import { WouldHave } from '../flow-forms/WouldHave.tsx';
import { useTypedText } from '../panel-parts/LiveField.tsx';
import { AddButton, Hint, Section, Segments } from '../panel-parts/parts.tsx';
import { focusIn, useAskedRow } from '../panel-parts/use-asked-row.ts';
import styles from './Panel.module.css';

const KINDS: readonly { id: OutputKind; label: string; meaning: string }[] = [
  { id: 'when', label: 'When', meaning: 'if this is true for its result' },
  { id: 'else', label: 'Otherwise', meaning: 'if it succeeds and none of its conditions holds' },
  { id: 'error', label: 'Failed', meaning: 'if it fails. The failed call leaves no writes' },
  {
    id: 'timeout',
    label: 'Timed out',
    meaning: 'if nobody answers in time. No other outcome continues then',
  },
  { id: 'always', label: 'Always', meaning: 'whenever it succeeds' },
];

const EXAMPLES = {
  when: { result: 'result.total > 500', error: "error.name == 'Busy'" },
  value: { result: 'result.items', error: 'error.message' },
};

/** Another condition drops a part that is no longer there: a failed call has no result, and the reverse. */
function withWhen(output: Output | undefined, when: string | undefined): Output {
  const next = { ...output, when };
  return outputProblem(next, 'value') === undefined ? next : { when };
}

/** Two outcomes that became equal on the way to another text would have merged their lines. */
function isTaken(node: NodeId, before: Output | undefined, after: Output): boolean {
  const id = outputId(after);
  const isOwn = before !== undefined && outputId(before) === id;
  return !isOwn && outputsOf(getDocument(), node).some((output) => outputId(output) === id);
}

function put(node: NodeId, before: Output | undefined, typed: Output): void {
  const after = before === undefined ? outputOfEdge(nodeIn(getDocument(), node), typed) : typed;
  typeGesture(`Change an outcome of ${node}`, { type: 'set-output', node, before, after });
  selectOutput(node, outputId(after));
}

interface OutcomeProps {
  readonly node: NodeId;
  /** `undefined` until a new one has a valid expression. */
  readonly output: Output | undefined;
}

interface ExpressionProps extends OutcomeProps {
  readonly field: keyof Output;
  readonly kind: OutputKind;
}

function Expression({ node, output, field, kind }: ExpressionProps) {
  const about = kind === 'error' ? 'error' : 'result';
  const isAwaited = field === 'when' && outputKindOf(output ?? {}) !== kind;
  const [text, setText] = useTypedText(isAwaited ? 'result.' : (output?.[field] ?? ''));
  function read(typed: string): { next: Output; problem: ExpressionProblem | undefined } {
    const meant = typedExpression({ ...output }, field, typed);
    const isWhole = field === 'value' && typed.trim() === '';
    const own = isWhole ? undefined : meant.trim();
    const when = kind === 'always' ? undefined : output?.when;
    const next = field === 'when' ? withWhen(output, own) : { when, value: own };
    const problem = isWhole ? undefined : outputProblem({ ...next, [field]: meant }, field);
    const isDouble = !isRefusal(problem) && !isWhole && isTaken(node, output, next);
    return { next, problem: isDouble ? { reason: 'Another outcome has this', at: 0 } : problem };
  }
  return (
    <ExpressionInput
      node={node}
      label={field === 'when' ? 'Condition' : 'It carries'}
      placeholder={field === 'value' ? `the whole ${about}` : undefined}
      example={EXAMPLES[field][about]}
      text={text}
      problem={read(text).problem}
      isCondition={field === 'when'}
      onChange={(typed) => {
        const { next, problem } = read(typed);
        setText(typed);
        if (!isRefusal(problem)) put(node, output, next);
      }}
      onSubmit={() => focusNode(node)}
    />
  );
}

/** The keys of the lines that have these edges. */
const linesWith = ({ drawing }: Sketch, edges: readonly DagEdge[]): ReadonlySet<string> =>
  new Set(
    drawing.lines
      .filter((line) => line.edges.some((edge) => edges.includes(edge)))
      .map(({ key }) => key),
  );

function Targets({ node, output }: { readonly node: NodeId; readonly output: Output }) {
  const backend = useBackend();
  const edges = edgesOfOutput(useDocument(), node, output);
  function connect() {
    focusNode(node);
    startPicking(backend, node, output);
  }
  function remove() {
    const label = `Delete the outcome ${outputLabel(getDocument(), node, output)} of ${node}`;
    edit(backend, label, (sketch) => [
      ...removeLineCommands(sketch, linesWith(sketch, edges)),
      { type: 'set-output', node, before: output },
    ]);
    selectOutput(node, undefined);
    announce(label);
  }
  return (
    <>
      {edges.length === 0 && <Hint>It leads nowhere yet, so it will not be published.</Hint>}
      {edges.map((edge) => {
        const label = `Disconnect ${node} from ${edge.to}`;
        return (
          <div key={edgeKey(edge)} className={styles['spread']}>
            <p>
              <b>{edge.to}</b>{' '}
              {edge.parameter === undefined ? 'runs then' : `gets it as ${edge.parameter}`}
            </p>
            <IconButton
              label={label}
              onPress={() =>
                edit(backend, label, (sketch) =>
                  removeLineCommands(sketch, linesWith(sketch, [edge])),
                )
              }
            >
              <X size={14} aria-hidden />
            </IconButton>
          </div>
        );
      })}
      <div className={styles['spread']}>
        <Button size="small" onPress={connect}>
          <Plus size={14} aria-hidden /> {edges.length === 0 ? 'Connect' : 'Connect to another'}
        </Button>
        <Button size="small" variant="plain" onPress={remove}>
          Delete this outcome
        </Button>
      </div>
    </>
  );
}

function OutcomeForm({ node, output }: OutcomeProps) {
  const isWait = nodeIn(useDocument(), node)?.wait !== undefined;
  // These two have nothing to store until their expression is typed.
  const [wanted, setWanted] = useState<OutputKind | undefined>(output ? undefined : 'when');
  const stored = output && outputKindOf(output);
  if (wanted !== undefined && wanted === stored) setWanted(undefined);
  const kind = wanted ?? stored ?? 'when';
  function choose(next: OutputKind) {
    const after = withWhen(output, next === 'always' ? undefined : next);
    const isTyped = next === 'when' || (next === 'always' && output === undefined);
    setWanted(isTyped ? next : undefined);
    if (isTyped) return;
    endTyping();
    put(node, output, after);
    endTyping();
  }
  return (
    <div className={styles['outcome']} data-testid="output-form">
      <Segments
        label="Continues"
        choices={KINDS.filter(({ id }) => id !== 'timeout' || isWait)}
        value={kind}
        onChange={choose}
      />
      <Hint>
        It continues after {node}, {KINDS.find(({ id }) => id === kind)?.meaning}.
      </Hint>
      {(kind === 'when' || kind === 'error') && (
        <Expression node={node} output={output} field="when" kind={kind} />
      )}
      {(kind === stored || kind === 'always') && (
        <Expression node={node} output={output} field="value" kind={kind} />
      )}
      {output && <WouldHave node={node} output={output} />}
      {output && <Targets node={node} output={output} />}
    </div>
  );
}

interface OutcomesProps {
  readonly node: NodeId;
  readonly title: string;
  /** The row of the whole result. */
  readonly children?: ReactNode;
}

export function Outcomes({ node, title, children }: OutcomesProps) {
  const document = useDocument();
  const outputs = outputsOf(document, node).filter((output) => outputId(output) !== RESULT_PORT);
  const selected = useStore(selectionStore, ({ output }) => output);
  const open = outputs.find((output) => outputId(output) === selected);
  const [isAdding, setAdding] = useState(false);
  // One form follows its outcome while that is typed, and gets a new id with each key.
  const [formKey, setFormKey] = useState(0);
  const form = useRef<HTMLDivElement>(null);
  if (isAdding && open !== undefined) setAdding(false);
  function show(id: string | undefined, isNew = false) {
    endTyping();
    selectOutput(node, id);
    setAdding(isNew);
    setFormKey(formKey + 1);
  }
  const enter = () => requestAnimationFrame(() => focusIn(form, 'end'));
  function add() {
    show(undefined, true);
    enter();
  }
  useAskedRow('new-outcome', add);
  useAskedRow(
    outputs.map((output) => `outcome:${outputId(output)}`),
    (row) => {
      show(row.slice('outcome:'.length));
      enter();
    },
  );
  const editor = (
    <div key={formKey} ref={form}>
      <OutcomeForm node={node} output={open} />
    </div>
  );
  return (
    <Section title={title} action={<AddButton onPress={add}>Outcome</AddButton>}>
      {children}
      {[
        ...outputs.flatMap((output) => {
          const id = outputId(output);
          const targets = [...new Set(edgesOfOutput(document, node, output).map(({ to }) => to))];
          const row = (
            <button
              key={id}
              type="button"
              className={styles['outcomeRow']}
              aria-expanded={output === open}
              onClick={() => show(output === open ? undefined : id)}
            >
              <b>{outputLabel(document, node, output).replace(/^else\b/u, 'otherwise')}</b>{' '}
              <span>{targets.length === 0 ? 'has no line' : `to ${namesText(targets)}`}</span>
              <ChevronRight size={16} aria-hidden />
            </button>
          );
          return output === open ? [row, editor] : [row];
        }),
        ...(isAdding && open === undefined ? [editor] : []),
      ]}
    </Section>
  );
}
