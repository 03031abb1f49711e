/**
 * The dialog that shows and changes every field of an experiment. Nothing is saved to a server. A tab's
 * changes join the draft when another tab is chosen, so each tab starts from what the others have made.
 */
import type { Experiment, PlayResult } from '@stormglass/contract/lab';
import { useState } from 'react';
import { ActionDialog } from '../../../base/ui/ActionDialog.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { Tabs } from '../../../base/ui/Tabs.tsx';
import { parseExperiment } from '../link/parse-experiment.ts';
import { useSpace } from '../open/use-space.ts';
import { ReplicasPart } from './ReplicasPart.tsx';
import { applyChange } from './apply-change.ts';
import { CachesPart } from './CachesPart.tsx';
import { ClusterPart } from './ClusterPart.tsx';
import { DataPart, WritesPart } from './DataPart.tsx';
import { GraphPart } from './GraphPart.tsx';
import { RunsPart } from './RunsPart.tsx';
import { Sources } from './Sources.tsx';
import { type PartChange, type PartProps, usePart } from './use-part.ts';
import styles from './Setup.module.css';

function CodePart({ experiment, onChange }: PartProps) {
  const [{ functions }, edit] = usePart(
    () => ({ functions: experiment.functions }),
    (form) => form,
    onChange,
  );
  return (
    <Sources
      modules={functions}
      onChange={(index, source) =>
        edit({ functions: functions.map((fn, at) => (at === index ? { ...fn, source } : fn)) })
      }
    />
  );
}

function JsonPart({ experiment, onChange }: PartProps) {
  const [{ text }, edit] = usePart(
    () => ({ text: JSON.stringify(experiment, undefined, 2) }),
    (form) => {
      const parsed = parseExperiment(form.text, 'The text');
      if (!parsed.ok) throw new Error(parsed.reason);
      const removed = Object.keys(experiment).map((field) => [field, undefined] as const);
      return { ...Object.fromEntries(removed), ...parsed.value };
    },
    onChange,
  );
  return (
    <Field
      label="The whole experiment, as in its file"
      isMono
      rows={14}
      value={text}
      onChange={(changed) => edit({ text: changed })}
    />
  );
}

interface SetupDialogProps {
  readonly experiment: Experiment;
  readonly signatures: PlayResult['signatures'] | undefined;
  readonly onClose: () => void;
}

export function SetupDialog({ experiment, signatures, onClose }: SetupDialogProps) {
  const space = useSpace();
  const [tab, setTab] = useState('code');
  const [draft, setDraft] = useState(experiment);
  const [change, setChange] = useState<PartChange>({});
  const [refusal, setRefusal] = useState<string>();
  const [isChanged, setChanged] = useState(false);
  const onChange = (next: PartChange) => {
    setChange(next);
    setChanged(true);
    setRefusal(undefined);
  };
  function select(id: string) {
    if (typeof change === 'string') return setRefusal(change);
    setDraft({ ...draft, ...change });
    setChange({});
    return setTab(id);
  }
  const apply = async () =>
    typeof change === 'string' ? change : applyChange(experiment, { ...draft, ...change }, space);
  const part = { experiment: draft, onChange };
  const { data, writes } = typeof change === 'string' ? draft : { ...draft, ...change };
  return (
    <ActionDialog
      title="Code, inputs and data"
      action="Apply"
      isWide
      isChanged={isChanged}
      perform={apply}
      onClose={onClose}
    >
      <p>Changes stay in this Lab. The same steps are played again with them.</p>
      <div className={styles['tabs']}>
        <Tabs
          label="Parts of the experiment"
          selected={tab}
          onSelect={select}
          items={[
            { id: 'code', title: 'Code', content: <CodePart {...part} /> },
            { id: 'graph', title: 'Graph', content: <GraphPart {...part} /> },
            {
              id: 'inputs',
              title: 'Inputs',
              content: <RunsPart {...part} signatures={signatures} />,
            },
            { id: 'data', title: 'Data', badge: data.length, content: <DataPart {...part} /> },
            {
              id: 'writes',
              title: 'Outside writes',
              badge: writes.length,
              content: <WritesPart {...part} />,
            },
            { id: 'caches', title: 'Caches', content: <CachesPart {...part} /> },
            { id: 'replicas', title: 'Replicas', content: <ReplicasPart {...part} /> },
            { id: 'cluster', title: 'Cluster', content: <ClusterPart {...part} /> },
            { id: 'json', title: 'JSON', content: <JsonPart {...part} /> },
          ]}
        />
      </div>
      {refusal !== undefined && <Notice tone="danger">{refusal}</Notice>}
    </ActionDialog>
  );
}
