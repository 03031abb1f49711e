/** The setting *At most N*, which *Find keys*, pages and *Only new items* share. */
import type { Limit } from '../../document/forms.ts';

// Call it on finding more than the limit. It fails the block, unless that is to stop with the field hasMore.
export function failUnlessStopping({ atMost, thenStop }: Limit, plural: string): void {
  if (thenStop !== true)
    throw new RangeError(
      `There are more ${plural} than the limit of ${atMost}. Raise “At most”, or choose “then stop”.`,
    );
  // The list of runs looks for this line.
  console.warn(`Stopped at the limit of ${atMost} ${plural}.`);
}
