/** The words that a slide takes from its picture. */
import type { PictureBlock } from '@stormglass/lessons';
import { CompositionHeadline } from '../stage/late-parts.tsx';

/** Says where the picture comes from. */
export function originOf(picture: PictureBlock | undefined): string {
  if (picture?.name === 'laws') return 'The store’s own join';
  if (picture?.name !== 'composition') return 'Simulation';
  return picture.part === 'all' ? 'Measured' : 'Published';
}

/** A headline that is computed from the picture's figures, so that the two cannot disagree. */
export const headlineOfPicture = (picture: PictureBlock | undefined) =>
  picture?.name === 'composition' ? <CompositionHeadline part={picture.part} /> : undefined;
