/** The values that a trigger gives to the open ports of its target. */
import { ArrowRight } from 'lucide-react';
import { Notice } from '../../base/ui/Notice.tsx';
import { type OpenPort, type PortSource, sourceOf } from './open-ports.ts';
import { Row } from './Row.tsx';
import { bodyOf, type TriggerForm } from './trigger-form.ts';
import styles from './Triggers.module.css';

const PORTS_SHOWN_MAX = 12;

const SOURCE_WORDS: Readonly<Record<Exclude<PortSource, 'none'>, (name: string) => string>> = {
  fixed: () => 'a fixed argument',
  event: () => "API Gateway's event",
  request: () => 'the whole request',
  path: (name) => `{${name}} in the path`,
  caller: (name) => `${name} in the body or query`,
  time: () => 'the due time',
  change: () => 'the key and its value',
  failure: () => 'the run, its error, a count and a link',
};

interface GivesProps {
  readonly form: TriggerForm;
  readonly ports: readonly OpenPort[];
  /** The server's, while the form is as it was saved. */
  readonly warning: string | undefined;
}

export function Gives({ form, ports, warning }: GivesProps) {
  const body = bodyOf(form, true);
  const sourced = ports.map((port) => ({ port, source: sourceOf(port, body) }));
  const given = sourced.flatMap(({ port, source }) =>
    source === 'none'
      ? []
      : { id: `${port.node}.${port.name}`, from: SOURCE_WORDS[source](port.name) },
  );
  const missing = sourced.find(({ port, source }) => source === 'none' && port.isRequired)?.port;
  return (
    <Row title="Gives">
      {given.length === 0 ? (
        <p>no values</p>
      ) : (
        <ul className={styles['gives']}>
          {given.slice(0, PORTS_SHOWN_MAX).map(({ id, from }) => (
            <li key={id}>
              {from} <ArrowRight size={14} role="img" aria-label="to" /> <code>{id}</code>
            </li>
          ))}
          {given.length > PORTS_SHOWN_MAX && <li>and {given.length - PORTS_SHOWN_MAX} more</li>}
        </ul>
      )}
      {warning?.split('\n').map((line) => (
        <Notice key={line} tone="warning" data-testid="trigger-warning">
          {line}
        </Notice>
      ))}
      {missing && warning === undefined && (
        <Notice tone="warning">
          {missing.node} needs a value for {missing.name}. Add it to the fixed arguments, or nothing
          will run.
        </Notice>
      )}
    </Row>
  );
}
