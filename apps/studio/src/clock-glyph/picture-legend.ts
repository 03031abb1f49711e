/** The sentences that explain a picture of versions. Pure. */
import { legendOf } from './clock-entries.ts';
import { type GraphWrite, isTagged } from './version-graph.ts';

export function pictureLegend(writes: readonly GraphWrite[]): string {
  const vectors = writes.map(({ version }) => version).filter((version) => !isTagged(version));
  return vectors.length === 0
    ? 'An arrow leads from the value that a run read to its write. A tag with @ names one write, and the latest wins.'
    : `An arrow leads to a write that saw the one before. Each worker counts its writes, and a write’s own count is strong. ${legendOf(vectors)}`;
}
