/** The source that a node ran, as it was at the time of the run. */
import type { Graph } from '../graph/load-graph.ts';
import type { Scene } from '../scene.ts';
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

export function NodeCode({
  graph,
  node,
}: {
  readonly graph: Graph;
  readonly node: string | undefined;
}) {
  const name = graph.nodes.find(({ id }) => id === node)?.function;
  const ran = graph.functions?.find((one) => one.name === name);
  if (ran === undefined) return null;
  return (
    <section className={styles['code']} data-testid="step-code">
      <h2>
        <code>{ran.name}</code> v{ran.version}, as it ran
      </h2>
      <pre key={name} tabIndex={0}>
        {ran.source.split(/^/mu).map((line, index) => (
          <span key={index} data-comment={line.trimStart().startsWith('//') || undefined}>
            {line}
          </span>
        ))}
      </pre>
    </section>
  );
}
