/** Every read and write of a node, in order. The chosen one unfolds its reason. */
import type { NodeRun } from '@stormglass/contract';
import { ChevronUp } from 'lucide-react';
import { useRef, useState } from 'react';
import { Hint } from '../../author/panel-parts/parts.tsx';
import { useAskedRow } from '../../author/panel-parts/use-asked-row.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { conflictKindOf, useRunConflicts } from '../../base/backend/run-conflicts.ts';
import { runStoreOf, useRun } from '../../base/backend/run-store.ts';
import { versionsOfAccess } from '../../base/run/marks/access-versions.ts';
import { AccessPreview } from '../../base/run/marks/AccessPreview.tsx';
import { InlineVector } from '../../base/run/marks/AccessVersions.tsx';
import { KeyLink } from '../../base/run/marks/KeyLink.tsx';
import { Mark } from '../../base/ui/Mark.tsx';
import type { Access } from '../../base/run/marks/node-accesses.ts';
import {
  accessPreview,
  accessValueText,
  markOfAccess,
  operationWord,
  sourceWords,
} from '../../base/run/marks/read-outcome.ts';
import { omittedWords, outcomeWord } from '../../base/text/event-words.ts';
import { bytesText, countText, durationText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { useDrawnText } from '../../base/blocks/drawn-names.ts';
import { KeyValue } from './KeyValue.tsx';
import styles from './Inspector.module.css';

const Explanation = lazyComponent(async () => (await import('./Explanation.tsx')).Explanation);

/** More would make the panel slow; the events table has them all. */
const ROWS_MAX = 200;

const VERBS = { put: 'put', delete: 'deleted', merge: 'merged into' };

export function Accesses({ run }: { readonly run: NodeRun }) {
  const selectedSeq = useRun((state) => state.selectedSeq);
  const accesses: readonly Access[] = [...run.reads, ...run.writes].toSorted(
    (a, b) => a.seq - b.seq,
  );
  const shown = accesses.filter(({ seq }, at) => at < ROWS_MAX || seq === selectedSeq);
  return (
    <>
      {shown.length > 0 && (
        <ol className={styles['accesses']} aria-label={`Reads and writes of ${run.node}`}>
          {shown.map((access) => (
            <AccessRow
              key={access.seq}
              access={access}
              run={run}
              isSelected={access.seq === selectedSeq}
            />
          ))}
        </ol>
      )}
      {accesses.length > shown.length && (
        <Hint>
          {shown.length} of {accesses.length} shown; the events table has all of them.
        </Hint>
      )}
      {run.omitted !== undefined && <Hint>{omittedWords(run.omitted)}.</Hint>}
    </>
  );
}

interface AccessRowProps {
  readonly access: Access;
  readonly run: NodeRun;
  readonly isSelected: boolean;
}

function AccessRow({ access, run, isSelected }: AccessRowProps) {
  const backend = useBackend();
  const isUncommitted = run.uncommitted?.has(access);
  const conflict = useRunConflicts(({ kinds }) => conflictKindOf(kinds, access));
  const timeline = useRunConflicts((state) => state.timeline);
  const [isValueShown, setIsValueShown] = useState(false);
  const why = useRef<HTMLButtonElement>(null);
  useAskedRow(isSelected ? 'access' : undefined, () => {
    why.current?.focus({ preventScroll: true });
    why.current?.closest('li')?.scrollIntoView({ block: 'start' });
  });
  const drawn = useDrawnText();
  const words = [
    ...(access.node === run.node ? [] : [drawn(access.node ?? '')]),
    ...accessWords(access, isUncommitted),
  ];
  return (
    <li className={styles['access']} data-testid="access" aria-current={isSelected || undefined}>
      <div className={styles['operation']}>
        <Mark kind={markOfAccess(access, isUncommitted)} size={13} isSpoken />
        {conflict !== undefined && <Mark kind={conflict} size={13} isSpoken />}
        <span className={styles['key']}>
          {access.kind === 'cache.read' ? 'got' : VERBS[access.operation]}{' '}
          <code>
            <KeyLink access={access} />
          </code>
        </span>
        <span className={styles['held']}>
          <b title={accessPreview(access)}>{accessValueText(access)}</b>
          {versionsOfAccess(access, timeline).map((shown, at) => (
            <InlineVector key={at} {...shown} />
          ))}
          <button
            ref={why}
            type="button"
            aria-expanded={isSelected}
            onClick={() => runStoreOf(backend).selectRecord(isSelected ? undefined : access.seq)}
          >
            Why? {isSelected && <ChevronUp size={13} aria-hidden />}
          </button>
        </span>
      </div>
      {isSelected && (
        <>
          <Suspense>
            <Explanation access={access} />
          </Suspense>
          <Hint>
            {words.join(' · ')}.{' '}
            <Button
              variant="link"
              aria-expanded={isValueShown}
              onPress={() => setIsValueShown(!isValueShown)}
            >
              The whole value
            </Button>
          </Hint>
          {isValueShown && <AccessPreview access={access} />}
          {isValueShown && <KeyValue keyName={access.key} version={access.version} />}
        </>
      )}
    </li>
  );
}

function accessWords(access: Access, isUncommitted = false): readonly string[] {
  if (access.kind === 'cache.read') {
    return [
      `${outcomeWord(access)} ${sourceWords(access)}`,
      durationText(access.durationUs),
      bytesText(access.bytes),
      ...(access.siblings > 1 ? [countText(access.siblings, 'concurrent value')] : []),
    ];
  }
  const dependencies = access.dependencyCount ?? Object.keys(access.dependencies).length;
  return [
    `${operationWord[access.operation]} by ${access.executor ?? access.worker}`,
    bytesText(access.bytes),
    ...(isUncommitted ? ['not committed'] : []),
    ...(dependencies > 0 ? [`depends on ${countText(dependencies, 'key')}`] : []),
  ];
}
