/** The edges into a node, each with whether the node needs it, and the warning that publishing would give. */
import { type DagEdge, edgeWarningsOf, type NodeId, signaturesOf } from '@stormglass/core';
import { useMemo } from 'react';
import { useCallees } from '../../base/document/callee-store.ts';
import { signatureIn, withCalleeKeys } from '../../base/document/callees.ts';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { edgeKey } from '../../base/document/document.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { type Choice, Select } from '../../base/ui/Select.tsx';
import styles from './Forms.module.css';

const CHOICES: readonly Choice<'true' | 'undefined' | 'false'>[] = [
  { id: 'true', label: 'Required', description: 'The node is skipped without this edge.' },
  {
    id: 'undefined',
    label: 'Not set',
    description: 'Another edge may be enough. Publishing warns of that.',
  },
  { id: 'false', label: 'Not required', description: 'Another edge may be enough, as meant.' },
];

const labelOf = ({ from, parameter, when }: DagEdge): string =>
  [
    parameter === undefined ? `After ${from}` : `${parameter} from ${from}`,
    ...(when === undefined ? [] : [when]),
  ].join(', ');

function setRequired(edge: DagEdge, choice: string): void {
  performGesture(`Change the edge from ${edge.from} to ${edge.to}`, {
    type: 'set-required',
    edge: edgeKey(edge),
    required: choice === 'undefined' ? undefined : choice === 'true',
  });
}

export function IncomingEdges({ node }: { readonly node: NodeId }) {
  const { nodes, edges } = useDocument();
  const callees = useCallees();
  const warnings = useMemo(
    () => edgeWarningsOf(withCalleeKeys({ nodes, edges }), signaturesOf(signatureIn(callees))),
    [nodes, edges, callees],
  );
  const incoming = edges.filter(({ to }) => to === node);
  // A node needs its only edge anyway.
  if (incoming.length < 2 && incoming[0]?.required === undefined) return null;
  const warning = warnings.find((one) => one.node === node);
  return (
    <section className={styles['section']} data-testid="incoming-edges">
      <h3 className={styles['heading']}>Edges into it</h3>
      {warning && <Notice tone="warning">{warning.detail}</Notice>}
      {incoming.map((edge) => (
        <Select
          key={edgeKey(edge)}
          label={labelOf(edge)}
          choices={CHOICES}
          value={`${edge.required}`}
          onChange={(choice) => setRequired(edge, choice)}
        />
      ))}
    </section>
  );
}
