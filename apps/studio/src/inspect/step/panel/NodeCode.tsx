/** The source that a node ran, as it was at the time of the run, at the line of the current event. */
import { causalPastOf, type Moment } from '@stormglass/contract';
import { TouchButton } from '../../../base/ui/TouchButton.tsx';
import type { Graph } from '../graph/load-graph.ts';
import type { Scene } from '../scene.ts';
import { linesOfEvent, signatureLine } from './event-lines.ts';
import styles from './Panel.module.css';

/** The node of the current event, or else of the latest event that has one. */
export function currentNode({ timeline, head }: Scene): string | undefined {
  const record = [...timeline.moments, head].findLast(
    (moment) => moment.isOwn && moment.step <= head.step && 'node' in moment.record,
  )?.record;
  return (
    (record !== undefined && 'node' in record ? record.node : undefined) ?? timeline.calls[0]?.node
  );
}

/** Only the start of a nested call names its function. It is among the causes of the call's events. */
function functionAt(head: Moment, path: string | undefined): string | undefined {
  for (const { record } of [head, ...causalPastOf(head)])
    if (record.kind === 'function.started' && record.node === path)
      return record.dag === undefined ? record.function : undefined;
  return undefined;
}

/** The lines that a projector shows on each side of the marked ones. */
const CONTEXT_LINES = 1;

const scrollToMiddle = (line: HTMLElement | null): void => {
  const box = line?.parentElement;
  if (!line || !box) return;
  box.scrollTop = line.offsetTop - (box.clientHeight - line.offsetHeight) / 2;
  box.scrollIntoView({ block: 'nearest' });
};

interface NodeCodeProps {
  readonly graph: Graph;
  readonly node: string | undefined;
  readonly head: Moment;
  /** Shows only the lines around the marked ones, since nobody scrolls on a projector. */
  readonly isExcerpt: boolean;
}

export function NodeCode({ graph, node, head, isExcerpt }: NodeCodeProps) {
  const { record, isOwn } = head;
  const name = graph.nodes.find(({ id }) => id === node)?.function ?? functionAt(head, node);
  const ran = graph.functions?.find((one) => one.name === name);
  if (ran === undefined) return null;
  const isOfNode = isOwn && 'node' in record && record.node === node;
  const marked = isOfNode ? linesOfEvent(ran.source, record) : [];
  const first = marked[0] ?? signatureLine(ran.source);
  const isShown = (line: number) =>
    !isExcerpt ||
    (marked.length === 0
      ? line >= first
      : marked.some((one) => Math.abs(one - line) <= CONTEXT_LINES));
  return (
    <section className={styles['code']} data-testid="step-code">
      <h2>
        <code>{ran.name}</code> {ran.version === 0 ? 'draft' : `v${ran.version}`}, as it ran
        {marked.length > 1 && ': one of the marked lines'}
      </h2>
      <pre key={`${name} ${first}`} tabIndex={0}>
        {ran.source.split(/^/mu).map(
          (text, index) =>
            isShown(index + 1) && (
              <span
                key={index}
                ref={index + 1 === first ? scrollToMiddle : undefined}
                data-line={index + 1}
                data-comment={/^\s*(?:\/\/|# )/u.test(text) || undefined}
                aria-current={marked.includes(index + 1) || undefined}
              >
                {text}
              </span>
            ),
        )}
      </pre>
    </section>
  );
}

interface CodeButtonProps {
  readonly isShown: boolean;
  readonly onPress: () => void;
}

export function CodeButton({ isShown, onPress }: CodeButtonProps) {
  return (
    <section>
      <TouchButton onClick={onPress}>{isShown ? 'Hide' : 'Show'} the code</TouchButton>
    </section>
  );
}
