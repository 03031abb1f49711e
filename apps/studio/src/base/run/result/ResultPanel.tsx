/** The results of a run that has succeeded, one for each sink. */
import type { InvocationStatus } from '@stormglass/contract';
import { useRun } from '../../backend/run-store.ts';
import { type SinkResult, sinkResultsOf } from '../../text/sink-results.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { ValueText } from '../../ui/ValueText.tsx';
import styles from './ResultPanel.module.css';

const SHORT_LENGTH_MAX = 60;

/** Such a result fits into a headline, and needs no panel. */
export const isShortResult = ({ result, results }: InvocationStatus): boolean =>
  results === undefined && (JSON.stringify(result) ?? '').length <= SHORT_LENGTH_MAX;

export function ResultPanel({ run }: { readonly run: InvocationStatus }) {
  const nodes = useRun((state) => state.nodes);
  return sinkResultsOf(run, nodes).map((result) => (
    <Result key={result.node ?? ''} result={result} />
  ));
}

function Result({ result }: { readonly result: SinkResult }) {
  const { node, text } = result;
  return (
    <figure className={styles['result']}>
      <figcaption className={styles['node']}>
        <span>{node === undefined ? 'Returned' : `${node} returned`}</span>
        {text !== undefined && <CopyButton text={text} label="Copy the result" />}
      </figcaption>
      <pre data-testid="result-value" data-node={node} tabIndex={0} className={styles['value']}>
        <ValueText json={text ?? 'nothing'} />
      </pre>
    </figure>
  );
}
