/** The picture of a lecture's own slide. Its story is shown at its end. */
import type { TextSlide } from '@stormglass/lessons';
import { useMemo } from 'react';
import { SlidePictures } from '../present/StorySlide.tsx';
import { NamedPicture } from '../stage/NamedPicture.tsx';
import { hasNamedPicture, slideScriptOf } from '../stage/script.ts';
import { StoryPicture } from '../stage/StoryPicture.tsx';
import { useScene } from '../stage/use-scene.ts';

interface SlidePictureProps {
  readonly slide: TextSlide;
  readonly isAnswerHidden: boolean;
  readonly isOnPhone?: boolean;
}

export function SlidePicture({ slide, isAnswerHidden, isOnPhone = false }: SlidePictureProps) {
  const script = useMemo(() => slideScriptOf(slide, isAnswerHidden), [slide, isAnswerHidden]);
  const { scene, failure } = useScene(script);
  if (failure !== undefined) return <p role="alert">This story cannot be played. {failure}</p>;
  if (scene === undefined) return <span aria-busy="true" />;
  if (!isOnPhone) return <SlidePictures scene={scene} />;
  const [story] = scene.stories;
  return (
    <div>
      {hasNamedPicture(scene.script) || story === undefined ? (
        <NamedPicture scene={scene} />
      ) : (
        <StoryPicture scene={scene} story={story} side={0} anomalies={[]} showsCut={false} />
      )}
    </div>
  );
}
