/** The popover of a port: a default, and `each`. */
import { type DagNode, FLOW_LIMITS } from '@stormglass/core';
import { type KeyboardEvent, useState } from 'react';
import { announce, interact, stopInteraction } from '../canvas/interaction-store.ts';
import { performGesture } from '../../base/document/document-store.ts';
import { Field } from '../../base/ui/Field.tsx';
import { Choices } from './Choices.tsx';
import { NodePopover } from './NodePopover.tsx';
import { PopoverFoot } from './PopoverFoot.tsx';
import { portErrorsOf, type PortForm, portFormOf, withPortForm } from './port-form.ts';
import { usePorts } from './use-ports.ts';
import styles from './Forms.module.css';

interface EachFieldsProps {
  readonly node: DagNode;
  readonly form: PortForm;
  readonly errors: ReturnType<typeof portErrorsOf>;
  readonly onChange: (change: Partial<PortForm>) => void;
}

function EachFields({ node, form, errors, onChange }: EachFieldsProps) {
  return (
    <>
      <label className={styles['check']}>
        <input
          type="checkbox"
          checked={form.isEach}
          disabled={node.repeat !== undefined}
          onChange={({ target }) => onChange({ isEach: target.checked })}
        />
        Run for each item of a list
      </label>
      <p className={styles['quiet']}>
        {node.repeat === undefined
          ? 'The port gets one item at a time. The result is the list of results.'
          : 'A node that repeats cannot also go through a list. Put it into a sub-DAG.'}
      </p>
      {form.isEach && (
        <>
          <Field
            label="Concurrency: items side by side"
            inputMode="numeric"
            placeholder={String(FLOW_LIMITS.concurrencyDefault)}
            value={form.concurrency}
            error={errors.concurrency}
            onChange={(concurrency) => onChange({ concurrency })}
          />
          <Field
            label="Field that names an item"
            isMono
            placeholder="its position"
            hint="Such as id. The item then keeps its idempotency key if the list changes."
            value={form.eachKey}
            error={errors.eachKey}
            onChange={(eachKey) => onChange({ eachKey })}
          />
          <label className={styles['check']}>
            <input
              type="checkbox"
              checked={form.continueOnError}
              onChange={({ target }) => onChange({ continueOnError: target.checked })}
            />
            Continue when an item fails
          </label>
        </>
      )}
    </>
  );
}

function PortFields({ node, port }: { readonly node: DagNode; readonly port: string }) {
  const [form, setForm] = useState(() => portFormOf(node, port));
  const change = (part: Partial<PortForm>) => setForm({ ...form, ...part });
  const errors = portErrorsOf(node, port, form);
  const isInvalid = (errors.fixed ?? errors.eachKey ?? errors.concurrency) !== undefined;
  function keep() {
    if (isInvalid) return;
    stopInteraction();
    const options = withPortForm(node, port, form);
    performGesture(`Change ${port} of ${node.id}`, { type: 'set-options', id: node.id, options });
    announce(`Kept ${port} of ${node.id}.`);
  }
  function keepOnEnter(event: KeyboardEvent) {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    keep();
  }
  return (
    <NodePopover node={node.id} label={`Port ${port} of ${node.id}`} onLeave={keep}>
      <div className={styles['fields']} onKeyDownCapture={keepOnEnter}>
        <Field
          label={`Default of ${port}`}
          autoFocus
          isMono
          isSelectedAtFirst
          placeholder="JSON or text"
          hint="It counts unless an edge or the caller gives one."
          value={form.fixed}
          error={errors.fixed}
          onChange={(fixed) => change({ fixed })}
        />
        <hr />
        <EachFields node={node} form={form} errors={errors} onChange={change} />
      </div>
      <PopoverFoot action="Keep" isDisabled={isInvalid} onPress={keep} />
    </NodePopover>
  );
}

export function PortPopover({
  node,
  parameter,
}: {
  readonly node: DagNode;
  readonly parameter: string | undefined;
}) {
  const ports = usePorts(node);
  const port = parameter ?? (ports.length === 1 ? ports[0] : undefined);
  if (port !== undefined) return <PortFields key={port} node={node} port={port} />;
  const choices = ports.map((title) => ({
    title,
    choose: () => interact({ kind: 'editing-port', node: node.id, parameter: title }),
  }));
  return (
    <NodePopover node={node.id} label={`Ports of ${node.id}`}>
      {ports.length === 0 ? (
        <p>{node.id} has no parameters.</p>
      ) : (
        <Choices label="Ports" choices={choices} />
      )}
    </NodePopover>
  );
}
