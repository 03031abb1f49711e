/** The whole of a value that a node returned or an edge carried. */
import { useRun } from '../../backend/run-store.ts';
import { ValueText } from '../../ui/ValueText.tsx';
import { sinkResultsOf } from '../../text/sink-results.ts';
import { Button } from '../../ui/Button.tsx';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Dialog } from '../../ui/Dialog.tsx';
import { type OpenValue, valueStore } from './value-store.ts';
import styles from './ValueDialog.module.css';

const closeShared = (): void => valueStore.setState({ open: undefined });

/** `undefined` for a text that the trace has cut. */
function indented(json: string): string | undefined {
  try {
    return JSON.stringify(JSON.parse(json), undefined, 2);
  } catch {
    return undefined;
  }
}

export function ValueDialog(props: OpenValue & { readonly onClose?: () => void }) {
  const { title, json, node, onClose: close = closeShared } = props;
  // The answer of a run has the whole results of its sinks.
  const answered = useRun(
    ({ outcome, nodes }) =>
      sinkResultsOf(outcome, nodes).find((sink) => sink.node === node && !sink.isPreview)?.text,
  );
  const whole = indented(json) ?? (node === undefined ? undefined : answered);
  return (
    <Dialog
      isOpen
      title={title}
      onClose={close}
      actions={
        <>
          <CopyButton text={whole ?? json} label="Copy" isLabelShown />
          <Button size="small" onPress={close}>
            Close
          </Button>
        </>
      }
    >
      {whole === undefined && (
        <p>
          The trace has only the first {json.length.toLocaleString('en')} characters of this value.
        </p>
      )}
      <pre className={styles['value']} tabIndex={0} data-testid="whole-value">
        <ValueText json={whole ?? json} />
      </pre>
    </Dialog>
  );
}
