/** A trigger's edition, and the ports of its DAG that callers cannot fill. */
import { settingOf, traitsOfTrigger } from '@stormglass/core';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { EditionField } from '../objective/EditionField.tsx';
import { type OpenPort, sourceOf } from './open-ports.ts';
import { Row } from './Row.tsx';
import { bodyOf } from './trigger-form.ts';
import type { FieldsProps } from './TriggerFields.tsx';
import styles from './Triggers.module.css';

type Props = FieldsProps & { readonly ports: readonly OpenPort[] };

/** The ports that are closed unless the trigger opens them, as `open` names them. */
function closableIn({ form, ports }: Props): string[] {
  const body = { ...bodyOf(form, true), open: '*' as const };
  return ports
    .filter(
      (port) =>
        form.target?.kind === 'dag' && port.hasValue === true && sourceOf(port, body) === 'caller',
    )
    .map(({ node, name }) => `${node}.${name}`);
}

export function ClosedPorts(props: Props) {
  const { form, change } = props;
  const mayChange = useMayChange();
  const [closable, opened] = [closableIn(props), settingOf(form, 'open')];
  if (opened === '*' || closable.length === 0) return null;
  const toggle = (port: string, isClosed: boolean) => {
    const open = isClosed ? opened.filter((one) => one !== port) : [...opened, port];
    change({ open: open.length === 0 && form.edition !== undefined ? undefined : open });
  };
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

export function EditionRow(props: Props) {
  const { form, saved, change } = props;
  return (
    <Row title="Edition">
      <EditionField
        traits={traitsOfTrigger(bodyOf(form, true), closableIn(props).length > 0)}
        settings={form}
        before={saved === undefined ? form.edition : saved.edition}
        isDisabled={!useMayChange()}
        onChange={(edition) => change({ edition })}
      />
    </Row>
  );
}
