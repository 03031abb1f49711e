/** A story that belongs to no step, such as the interleaving that breaks a solution. */
import type { ConsistencyLevel } from '@stormglass/core';
import { useMemo, useState } from 'react';
import { type Script, wholeScript } from './script.ts';
import { Reasons } from './Reasons.tsx';
import { ScriptStage, StageTools } from './ScriptStage.tsx';
import { useScene, type View } from './use-scene.ts';

export interface StoryProps {
  readonly lines: readonly string[];
  readonly level: ConsistencyLevel;
}

export function useWholeScript({ lines, level }: StoryProps): Script {
  const text = lines.join('\n');
  return useMemo(() => wholeScript(text.split('\n'), level), [text, level]);
}

export function StoryStage(props: StoryProps) {
  const script = useWholeScript(props);
  const [chosen, setChosen] = useState<{ script: Script; view: View }>();
  const view = chosen?.script === script ? chosen.view : {};
  const controls = {
    script,
    view,
    onChange: (change: View) => setChosen({ script, view: { ...view, ...change } }),
  };
  const { scene } = useScene(script, view);
  return (
    <ScriptStage {...controls} anomalies={[]}>
      <StageTools {...controls} />
      {scene && <Reasons scene={scene} view={view} onChange={controls.onChange} />}
    </ScriptStage>
  );
}
