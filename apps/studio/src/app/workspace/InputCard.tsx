/** The card *Input* on the canvas: what the next run starts with, and lines to the ports that it fills. */
import { useNodes, ViewportPortal } from '@xyflow/react';
import { ChevronDown } from 'lucide-react';
import type { FlowNode } from '../../author/canvas/flow-model.ts';
import { inputCornerOf } from '../../author/canvas/input-geometry.ts';
import { NODE_WIDTH, portMiddle } from '../../base/graph/node-geometry.ts';
import { savedNameOf } from '../../author/inputs/saved-name.ts';
import { openPortsOf } from '../../author/triggers/open-ports.ts';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { NativeMenu } from '../../base/ui/NativeMenu.tsx';
import { useDags } from '../../base/document/callee-store.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { changeForm } from '../../base/document/run-form-store.ts';
import { inputRowsOf } from '../../base/run/form/input-rows.ts';
import { useInput } from '../../base/run/form/use-input.ts';
import menuStyles from '../../base/ui/Menu.module.css';
import styles from './InputCard.module.css';

const ROWS_MAX = 3;
/** The lines leave the card this far above its foot, and run this far left of the nodes. */
const REACH = 20;

export function InputCard() {
  const { dag, functions, form, onCard } = useInput();
  const document = useDocument();
  const dags = useDags(document.nodes.some((node) => node.dag !== undefined));
  const places = new Map(
    useNodes<FlowNode>().map(({ id, position, data }) => [id, { ...position, top: data.top }]),
  );
  if (onCard.length === 0 || places.size === 0) return null;
  const { x, y } = inputCornerOf([...places.values()], document.notes ?? []);
  const ports = openPortsOf(
    document,
    (name) => functions.get(name),
    (name) => dags?.get(name),
  );
  const lines = ports.flatMap(({ node, name, row }) => {
    const isListed = onCard.some((one) => one.node === node && one.parameter === name);
    const place = isListed ? places.get(node) : undefined;
    // A line to a node further right would pass behind others.
    return place === undefined || place.x >= x + NODE_WIDTH / 2
      ? []
      : `M${x} ${y - REACH}h${8 - REACH}q-8 0-8 8V${place.y + portMiddle(place.top + row) - 8}q0 8 8 8H${place.x - 6}`;
  });
  const rows = inputRowsOf(onCard, form.texts);
  const current = savedNameOf(form.saved, form.texts);
  return (
    <ViewportPortal>
      <svg aria-hidden className={styles['lines']}>
        <path d={lines.join('')} />
      </svg>
      <div
        className={`${styles['card']} nopan nodrag`}
        style={{ left: x, top: y, width: NODE_WIDTH }}
        onClick={(event) => event.stopPropagation()}
      >
        <button
          type="button"
          className={styles['edit']}
          data-testid="input-card"
          onClick={() => changeQuery({ open: 'input' })}
        >
          <span>
            <b>Input</b>{' '}
            {rows.length > ROWS_MAX && form.saved.size === 0 && `${rows.length - ROWS_MAX} more`}
          </span>
          {rows.slice(0, ROWS_MAX).map(({ name, value }) => (
            <span key={name} className={styles['row']} title={`${name}: ${value ?? 'missing'}`}>
              <span className="ellipsis">{name}</span>{' '}
              {value === undefined ? <em>fill in</em> : <code className="ellipsis">{value}</code>}
            </span>
          ))}
        </button>
        {form.saved.size > 0 && (
          <NativeMenu
            label="Saved inputs"
            title={current}
            className={styles['saved']}
            data-testid="saved-inputs"
            face={
              <>
                <span className="ellipsis">{current ?? 'Saved inputs'}</span>
                <ChevronDown size={14} aria-hidden />
              </>
            }
          >
            {[...form.saved].map(([name, texts]) => (
              <button
                key={name}
                type="button"
                role="menuitemradio"
                aria-checked={name === current}
                className={menuStyles['item']}
                onClick={() => changeForm(dag.name, { texts })}
              >
                {name}
              </button>
            ))}
          </NativeMenu>
        )}
      </div>
    </ViewportPortal>
  );
}
