/** A story that belongs to no step, such as the way that breaks a solution. */
import type { ConsistencyLevel } from '@stormglass/core';
import { useMemo, useState } from 'react';
import { EventTable } from './EventTable.tsx';
import { type Script, wholeScript } from './script.ts';
import { ScriptStage } from './ScriptStage.tsx';
import { useScene, type View } from './use-scene.ts';

export interface StoryProps {
  readonly lines: readonly string[];
  readonly level: ConsistencyLevel;
}

export function useWholeScript({ lines, level }: StoryProps): Script {
  const text = lines.join('\n');
  return useMemo(() => wholeScript(text.split('\n'), level), [text, level]);
}

export function StoryTable(props: StoryProps) {
  const { scene, failure } = useScene(useWholeScript(props));
  return scene === undefined ? failure : <EventTable scene={scene} variant="plain" />;
}

export function StoryStage(props: StoryProps) {
  const script = useWholeScript(props);
  const [chosen, setChosen] = useState<{ script: Script; view: View }>();
  const view = chosen?.script === script ? chosen.view : {};
  return (
    <ScriptStage
      script={script}
      view={view}
      anomalies={[]}
      onChange={(change) => setChosen({ script, view: { ...view, ...change } })}
    />
  );
}
