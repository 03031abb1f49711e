/** The options of a run from the editor: its session and its trace, and values for ports that have one. */
import { Link } from 'wouter';
import { dagConcurrentAddress } from '../../../base/address/addresses.ts';
import { useRun } from '../../../base/backend/run-store.ts';
import { changeForm } from '../../../base/document/run-form-store.ts';
import { Check, Fold, Hint, Section } from '../../panel-parts/parts.tsx';
import { PortField } from './Examples.tsx';
import type { StartExample } from './use-start-example.ts';

export function RunOptions({ example }: { readonly example: StartExample }) {
  const { dag, form, others } = example;
  const hasSession = useRun((run) => run.dag === dag.name && run.outcome?.session !== undefined);
  const summary = [
    form.continuesSession ? 'The same session' : 'A new session',
    form.traces ? 'traced' : 'not traced',
  ];
  return (
    <Fold row="options" title="Run" summary={summary.join(', ')}>
      <Check
        isOn={form.continuesSession}
        onChange={(continuesSession) => changeForm(dag.name, { continuesSession })}
      >
        Continue the session
      </Check>
      <Hint>
        {hasSession
          ? 'The next run respects what the shown run saw and wrote.'
          : 'No finished run is shown: the next run starts a new session.'}
      </Hint>
      <Check isOn={form.traces} onChange={(traces) => changeForm(dag.name, { traces })}>
        Record a trace
      </Check>
      <Hint>
        {form.traces
          ? 'Every read, write and trigger is recorded.'
          : 'Nothing but the result is kept of the next run.'}
      </Hint>
      <Hint>
        <Link href={dagConcurrentAddress(dag.name)}>Concurrent runs</Link> plays many concurrent
        runs in the Lab, at two levels side by side.
      </Hint>
      {others.length > 0 && (
        <Section title="In place of a fixed value" note="for this example">
          {others.map((field) => (
            <PortField key={field.id} example={example} field={field} />
          ))}
        </Section>
      )}
    </Fold>
  );
}
