/** Chooses the item of a *For each* whose values the panels show. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import { IconButton } from '../../base/ui/Button.tsx';
import { showItem, useCardPreview } from '../example/example-store.ts';
import { stayingOf } from '../example/shown-item.ts';
import styles from './BlockPanels.module.css';

export function Pager({ box }: { readonly box: string }) {
  const { items, shown = 0 } = useCardPreview(box) ?? {};
  const count = stayingOf(items).length;
  const place = Math.min(shown, count - 1);
  if (count < 2) return null;
  return (
    <span className={styles['pager']}>
      <IconButton
        label="The item before"
        onPress={() => showItem(box, (place + count - 1) % count)}
      >
        <ChevronLeft size={16} aria-hidden />
      </IconButton>
      <span role="status">
        {place + 1} of {count}
      </span>
      <IconButton label="The next item" onPress={() => showItem(box, (place + 1) % count)}>
        <ChevronRight size={16} aria-hidden />
      </IconButton>
    </span>
  );
}
