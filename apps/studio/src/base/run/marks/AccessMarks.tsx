/** A node's hits, misses and writes in one row. Pointing at it, or the focus, opens their table. */
import { useState } from 'react';
import { Button, Tooltip, TooltipTrigger } from 'react-aria-components';
import { AccessTable, type AccessTableProps, outcomeOf } from './AccessTable.tsx';
import { AccessVersions } from './AccessVersions.tsx';
import { Mark } from '../../ui/Mark.tsx';
import { markShapes } from '../../ui/mark-shapes.ts';
import {
  accessCountsOf,
  accessTextsOf,
  firstAccessesOf,
  leadingAccessOf,
  MARKS_MAX,
  readSharesOf,
} from './node-accesses.ts';
import { accessValueText, markOfAccess } from './read-outcome.ts';
import { ReadBar } from './ReadBar.tsx';
import styles from './NodeParts.module.css';

interface AccessMarksProps extends AccessTableProps {
  /** The monospaced characters that fit into a row. */
  readonly room: number;
  readonly isInTabOrder?: boolean;
  /** Without it a press opens the table, for a finger. */
  readonly onPress?: (() => void) | undefined;
}

/** In monospaced characters. */
const WIDTH = { letter: 0.86, mark: 1.6, bar: 5.5, indent: 2 };

export function AccessMarks({ room, isInTabOrder = true, onPress, ...table }: AccessMarksProps) {
  const { run, conflictOf } = table;
  const [isOpen, setOpen] = useState(false);
  const hasBar = accessCountsOf(run).reads > MARKS_MAX;
  const marked = hasBar ? [] : firstAccessesOf(run, MARKS_MAX, conflictOf);
  const left = room + WIDTH.indent - (hasBar ? WIDTH.bar : marked.length * WIDTH.mark);
  const texts = accessTextsOf(run);
  const lead = leadingAccessOf(run, conflictOf);
  const conflict = lead && conflictOf(lead);
  const hasSiblings = lead?.kind === 'cache.read' && lead.siblings > 1;
  const leadText = conflict === 'stale' ? 'stale' : hasSiblings ? accessValueText(lead) : undefined;
  const words = conflict && `, ${markShapes[conflict].words} of ${lead.key}`;
  const [whole = ''] = texts;
  const short = texts.find(({ length }) => length * WIDTH.letter <= left) ?? '';
  // A button's name must hold the text that it shows. A version's text is known only to the version.
  const name = `${run.node}: ${whole.includes(short) ? '' : `${short}, `}${whole}${words ?? ''}`;
  return (
    <TooltipTrigger delay={150} closeDelay={100} isOpen={isOpen} onOpenChange={setOpen}>
      <Button
        className={`${styles['marks'] ?? ''} nodrag nopan`}
        {...(lead === undefined && { 'aria-label': name })}
        excludeFromTabOrder={!isInTabOrder}
        data-testid="access-marks"
        data-conflict={conflict}
        data-key={lead?.key}
        onPress={onPress ?? (() => setOpen(true))}
      >
        <span className={styles['shapes']}>
          {hasBar && <ReadBar shares={readSharesOf(run, conflictOf)} />}
          {marked.map((access) => (
            <span
              key={access.seq}
              data-testid={access.kind === 'cache.read' ? 'read-chip' : 'write-chip'}
              data-outcome={outcomeOf(access)}
              data-key={access.key}
              data-version={JSON.stringify(access.version)}
              data-uncommitted={run.uncommitted?.has(access) === true || undefined}
            >
              <Mark
                kind={conflictOf(access) ?? markOfAccess(access, run.uncommitted?.has(access))}
              />
            </span>
          ))}
        </span>
        {lead === undefined ? (
          <span>{short}</span>
        ) : (
          <>
            <span className="visually-hidden">{name}: </span>
            {lead.key.length + 8 <= left && <code>{lead.key}</code>}
            {leadText ?? <AccessVersions access={lead} />}
          </>
        )}
      </Button>
      <Tooltip className={styles['table'] ?? ''} offset={10} placement="bottom start">
        <AccessTable {...table} />
      </Tooltip>
    </TooltipTrigger>
  );
}
