/** The pictures that take the whole stage, and are shown at one level: architecture, laws and composition. */
import { Architecture, Composition, Laws } from './late-parts.tsx';
import type { Scene } from './scene.ts';
import { useTravel } from './use-travel.ts';

export function NamedPicture({ scene }: { readonly scene: Scene }) {
  const { picture, maskIndex } = scene.script;
  const [story] = scene.stories;
  const arrivedCount = useTravel(scene, 0).scene.event;
  if (picture?.name === 'composition') return <Composition part={picture.part} />;
  if (picture?.name === 'laws')
    return (
      <Laws
        key={picture.lineNumber}
        operation={picture.operation}
        waitsForChoice={picture.waitsForChoice === true}
        isAnswerHidden={maskIndex !== undefined}
      />
    );
  if (picture?.name !== 'architecture' || story === undefined) return null;
  return (
    <Architecture
      story={story}
      sentCount={scene.event}
      arrivedCount={arrivedCount}
      hasLabels={picture.hasLabels}
    />
  );
}
