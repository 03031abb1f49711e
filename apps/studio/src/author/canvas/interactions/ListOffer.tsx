/** Offers `each` after a list was connected to a port, until the next edit. */
import { X } from 'lucide-react';
import { useState } from 'react';
import {
  performGesture,
  useDocument,
  useOpenDocument,
} from '../../../base/document/document-store.ts';
import { shortExpression } from '../../../base/text/conditions.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { useKnownResult } from '../../fields/use-known-result.ts';
import { bringsList, eachCommand } from '../lists.ts';
import styles from './LibraryDrop.module.css';

export function ListOffer() {
  const document = useDocument();
  const last = useOpenDocument(({ history }) =>
    history.gestures[history.done] === undefined ? history.gestures.at(-1) : undefined,
  );
  const [dismissed, dismiss] = useState(last);
  const command = last === dismissed ? undefined : last?.commands.at(-1);
  const edge = command?.type === 'connect' ? command.edge : undefined;
  const result = useKnownResult(edge?.from);
  const node = document.nodes.find(({ id }) => id === edge?.to);
  if (edge?.parameter === undefined || !node || !bringsList(document, edge, result)) return null;
  const { from, parameter, value } = edge;
  return (
    <div className={`nodrag nopan ${styles['offer'] ?? ''}`} role="status" data-testid="list-offer">
      <span>
        {value === undefined ? `The result of ${from}` : shortExpression(value)} is a list. Run{' '}
        {node.id} once per item?
      </span>
      <Button
        size="small"
        onPress={() => performGesture(`Run ${node.id} for each item`, eachCommand(node, parameter))}
      >
        For each
      </Button>
      <IconButton label="Pass the whole list" onPress={() => dismiss(last)}>
        <X size={16} aria-hidden />
      </IconButton>
    </div>
  );
}
