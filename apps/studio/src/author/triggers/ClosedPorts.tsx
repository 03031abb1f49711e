/** The ports of a trigger's DAG that callers cannot fill. */
import { useMayChange } from '../../base/backend/use-rights.ts';
import { type OpenPort, sourceOf } from './open-ports.ts';
import { Row } from './Row.tsx';
import { bodyOf } from './trigger-form.ts';
import type { FieldsProps } from './TriggerFields.tsx';
import styles from './Triggers.module.css';

type Props = FieldsProps & { readonly ports: readonly OpenPort[] };

/** The ports that are closed unless the trigger opens them. */
function closableIn({ form, ports }: Props): OpenPort[] {
  const body = { ...bodyOf(form, true), open: '*' as const };
  return ports.filter(
    (port) =>
      form.target?.kind === 'dag' && port.hasValue === true && sourceOf(port, body) === 'caller',
  );
}

const nameOf = ({ node, name }: OpenPort): string => `${node}.${name}`;

export function ClosedPorts(props: Props) {
  const { form, change } = props;
  const mayChange = useMayChange();
  const ports = closableIn(props);
  if (ports.length === 0) return null;
  const body = bodyOf(form, true);
  const closable = ports.map(nameOf);
  const opened = ports.filter((port) => sourceOf(port, body) === 'caller').map(nameOf);
  const toggle = (port: string, isClosed: boolean) =>
    change({ open: isClosed ? opened.filter((one) => one !== port) : [...opened, port] });
  return (
    <Row title="Closed ports">
      <div role="group" aria-label="Closed ports">
        {closable.map((port) => (
          <label key={port} className={styles['option']}>
            <input
              type="checkbox"
              checked={!opened.includes(port)}
              disabled={!mayChange}
              onChange={({ target }) => toggle(port, target.checked)}
            />
            <code>{port}</code>
          </label>
        ))}
      </div>
      <p>A closed port keeps its value, whatever a caller sends.</p>
    </Row>
  );
}
