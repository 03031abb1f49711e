/** Draws each list, query and count as one line from its call through all storage lanes. */
import { isScan } from '@stormglass/contract';
import { eventSentence, sentenceText } from '../../../base/text/event-sentence.ts';
import { type Drawing, MarkAt } from './Marks.tsx';
import styles from './Lanes.module.css';

export function Scans({ scene, layout, view }: Drawing) {
  const stores = layout.lanes.filter(({ kind }) => kind === 'storage');
  return scene.timeline.steps
    .slice(Math.max(0, view.first - 1), view.first + view.shown + 1)
    .filter(([{ record }]) => isScan(record))
    .map(([moment]) => {
      const [x, from] = [view.xOf(moment.step), layout.yOf(moment)];
      return (
        <g key={moment.index} className={styles['scan']} data-testid="scan">
          <title>{sentenceText(eventSentence(moment.record, moment.isOwn))}</title>
          <line x1={x} x2={x} y1={from} y2={stores.at(-1)?.y ?? from} />
          {stores.map(({ label, y }) => (
            <MarkAt key={label} kind="miss" x={x} y={y} size={10} />
          ))}
        </g>
      );
    });
}
