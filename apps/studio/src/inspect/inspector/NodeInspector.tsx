/** Everything about the selected node: its code, what went in and out, what it read and wrote, and why. */
import type { DagEdge, NodeId } from '@stormglass/core';
import type { ReactNode } from 'react';
import { useNodeRun } from '../../base/document/use-node-run.ts';
import { Tabs } from '../../base/ui/Tabs.tsx';
import { accessCountsOf } from '../../base/run/marks/node-accesses.ts';
import { InputsTab } from './InputsTab.tsx';
import { openTab, useInspectorTab } from '../../base/document/inspector-tab-store.ts';
import { ReadsTab } from './ReadsTab.tsx';
import { WhyTab } from './WhyTab.tsx';

interface NodeInspectorProps {
  readonly node: NodeId;
  readonly edges: readonly DagEdge[];
  /** Absent where the workbench has the code. */
  readonly codeTab?: ReactNode;
  /** Absent where the node cannot be changed. */
  readonly optionsTab?: ReactNode;
}

export function NodeInspector({ node, edges, codeTab, optionsTab }: NodeInspectorProps) {
  const tab = useInspectorTab();
  const run = useNodeRun(node);
  const reads = run === undefined ? 0 : accessCountsOf(run).reads;
  const first = codeTab === undefined ? 'inputs' : 'code';
  const isAbsent = tab === 'code' || (tab === 'options' && optionsTab === undefined);
  return (
    <Tabs
      label={`About ${node}`}
      selected={isAbsent ? first : tab}
      onSelect={openTab}
      items={[
        ...(codeTab === undefined
          ? []
          : [{ id: 'code', title: 'Code', content: codeTab } as const]),
        ...(optionsTab === undefined
          ? []
          : [{ id: 'options', title: 'Options', content: optionsTab } as const]),
        {
          id: 'inputs',
          title: 'Inputs',
          content: <InputsTab edges={edges} node={node} run={run} />,
        },
        {
          id: 'reads',
          title: 'Reads',
          badge: reads === 0 ? undefined : reads,
          content: <ReadsTab node={node} run={run} />,
        },
        { id: 'why', title: 'Why', content: <WhyTab edges={edges} node={node} run={run} /> },
      ]}
    />
  );
}
