/** The names of a node's ports. */
import { type DagNode, portsNamedBy } from '@stormglass/core';
import { useCallees } from '../../base/document/callee-store.ts';
import { calleeKey } from '../../base/document/callees.ts';
import { offeredPorts } from '../../base/document/forms.ts';

/** With the ports that only an option still names, so that the option can be taken away. */
export function usePorts(node: DagNode): readonly string[] {
  const declared = useCallees()?.get(calleeKey(node))?.parameters ?? [];
  return offeredPorts([...new Set([...declared, ...portsNamedBy(node).map(([, port]) => port)])]);
}
