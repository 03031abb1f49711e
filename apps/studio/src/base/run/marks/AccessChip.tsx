/**
 * One read or write on a node's strip: its mark, the key, a short value, the version. Everything about it
 * shows on hover and focus.
 */
import { Button, Tooltip, TooltipTrigger } from 'react-aria-components';
import type { Conflict } from '@stormglass/contract';
import { useRunConflicts } from '../../backend/run-conflicts.ts';
import { withBreaks } from '../../ui/with-breaks.tsx';
import { AccessDetail } from './AccessDetail.tsx';
import type { Access } from './access-chips.ts';
import { AccessVersions } from './AccessVersions.tsx';
import { Mark } from './Mark.tsx';
import { markShapes } from './mark-shapes.ts';
import {
  accessValueText,
  keyParts,
  markOfRead,
  markOfWrite,
  operationWord,
} from './read-outcome.ts';
import styles from './AccessChip.module.css';

interface AccessChipProps {
  readonly access: Access;
  readonly isUncommitted: boolean;
  readonly conflict: Conflict['kind'] | undefined;
  /** Chips of a node that is not selected stay out of the tab order. */
  readonly isInTabOrder: boolean;
  readonly onPress: () => void;
}

/** The characters of a value that a row keeps before it gives the version a place on the same line. */
const VALUE_LENGTH_MIN = 8;

export function AccessChip(props: AccessChipProps) {
  const { access, isUncommitted, conflict, isInTabOrder, onPress } = props;
  const timeline = useRunConflicts((state) => state.timeline);
  const isRead = access.kind === 'cache.read';
  const mark = isRead ? markOfRead(access) : markOfWrite(access, isUncommitted);
  const words = isRead || isUncommitted ? markShapes[mark].words : operationWord[access.operation];
  const { start, end } = keyParts(access.key);
  const value = accessValueText(access);
  const version = JSON.stringify(access.version);
  const testAttributes = isRead
    ? { 'data-testid': 'read-chip', 'data-outcome': access.outcome }
    : { 'data-testid': 'write-chip', 'data-outcome': 'write' };
  return (
    <TooltipTrigger delay={250} closeDelay={60}>
      <Button
        className={`${styles['chip'] ?? ''} nodrag nopan`}
        excludeFromTabOrder={!isInTabOrder}
        onPress={onPress}
        {...testAttributes}
        data-key={access.key}
        data-version={version}
        data-conflict={conflict}
        data-uncommitted={isUncommitted || undefined}
      >
        <span className={styles['key']}>
          <Mark kind={conflict ?? mark} />
          <span aria-hidden className={styles['start']}>
            {withBreaks(start)}
          </span>
          <span aria-hidden>{withBreaks(end)}</span>
          <span className="visually-hidden">
            {`${access.key}, ${words}${conflict === undefined ? '' : `, ${markShapes[conflict].words}`},`}
          </span>
        </span>
        {value !== undefined && (
          <span
            className={styles['value']}
            style={{ flexBasis: `${Math.min(value.length, VALUE_LENGTH_MIN) + 1}ch` }}
          >
            <span aria-hidden>{isRead ? '→' : '←'}</span> {value}
          </span>
        )}
        <AccessVersions access={access} timeline={timeline} />
      </Button>
      <Tooltip className={styles['tooltip'] ?? ''} offset={8} placement="right top">
        <AccessDetail access={access} isUncommitted={isUncommitted} conflict={conflict} />
      </Tooltip>
    </TooltipTrigger>
  );
}
