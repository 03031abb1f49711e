/** Everything about the selected node: its code, what went in and out, what it read and wrote, and why. */
import type { DagEdge, NodeId } from '@stormglass/core';
import { type ReactNode, useState } from 'react';
import { useRun } from '../../base/backend/run-store.ts';
import { useShownNode } from '../../base/run/marks/use-shown-node.ts';
import { openWaitsOf } from '../../base/run/waits/open-waits.ts';
import { OpenWaits } from '../../base/run/waits/OpenWaits.tsx';
import { Tabs } from '../../base/ui/Tabs.tsx';
import { accessCountsOf } from '../../base/run/marks/node-accesses.ts';
import { InputsTab } from './InputsTab.tsx';
import { openTab, useInspectorTab } from '../../base/document/inspector-tab-store.ts';
import { ReadsTab } from './ReadsTab.tsx';
import { WhyTab } from './WhyTab.tsx';
import type { BlockSentence } from '../../base/blocks/sentence.ts';
import { RanTab } from './RanTab.tsx';
import styles from './Inspector.module.css';

interface NodeInspectorProps {
  readonly node: NodeId;
  readonly edges: readonly DagEdge[];
  /** A block's, with the values of the shown run. */
  readonly sentence?: BlockSentence | undefined;
  /** Why the node ran. */
  readonly cause?: ReactNode;
  /** Absent where the workbench has the code. */
  readonly codeTab?: ReactNode;
  /** Absent where the node cannot be changed. */
  readonly optionsTab?: ReactNode;
}

export const NodeInspector = (props: NodeInspectorProps) => (
  <NodeTabs key={props.node} {...props} />
);

function NodeTabs({ node, edges, sentence, cause, codeTab, optionsTab }: NodeInspectorProps) {
  const tab = useInspectorTab();
  const { run, isEarlier } = useShownNode(node);
  const isWaiting = useRun((state) => openWaitsOf(state, run?.node ?? node).length > 0);
  // A waiting node opens at its form, until another tab is asked for.
  const [tabBehindForm, setTabBehindForm] = useState<string | undefined>(tab);
  const form = (
    <div className={styles['tab']}>
      <OpenWaits node={run?.node ?? node} />
    </div>
  );
  const shown = isWaiting && (tab === 'answer' || tab === tabBehindForm) ? 'answer' : undefined;
  const reads = run === undefined ? 0 : accessCountsOf(run).reads;
  const requests = run?.requests.length ?? 0;
  const hasRan = requests > 0 || (sentence !== undefined && (run ?? codeTab) !== undefined);
  const usual = codeTab === undefined ? 'inputs' : 'code';
  // A function that has failed opens at its line.
  const first = hasRan && (sentence !== undefined || run?.error === undefined) ? 'ran' : usual;
  const isAbsent =
    tab === 'first' ||
    tab === 'answer' ||
    (tab === 'ran' && !hasRan) ||
    (tab === 'code' && codeTab === undefined) ||
    (tab === 'options' && optionsTab === undefined);
  const ran = {
    id: 'ran',
    title: sentence === undefined ? 'Requests' : run === undefined ? 'Form' : 'It ran',
    badge: requests > 1 ? requests : undefined,
    content: <RanTab run={run} sentence={sentence} cause={cause} />,
  } as const;
  return (
    <Tabs
      label={`About ${node}`}
      selected={shown ?? (isAbsent ? first : tab)}
      onSelect={(id) => {
        setTabBehindForm(undefined);
        openTab(id === first && id !== 'inputs' ? 'first' : id);
      }}
      items={[
        ...(isWaiting ? [{ id: 'answer', title: 'Answer', content: form } as const] : []),
        ...(hasRan ? [ran] : []),
        ...(codeTab === undefined
          ? []
          : [{ id: 'code', title: 'Code', content: codeTab } as const]),
        ...(optionsTab === undefined
          ? []
          : [{ id: 'options', title: 'Options', content: optionsTab } as const]),
        {
          id: 'inputs',
          title: 'Inputs',
          content: <InputsTab edges={edges} node={node} run={run} isEarlier={isEarlier} />,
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
