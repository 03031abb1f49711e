/**
 * The parts of a node in a run, for the editor's canvas and for a run's page. `NodeRunRows` always takes
 * two rows, so a run never resizes a node. `NodeTag` stands at the node's name.
 */
import type { NodeRun, NodeStatus, Timeline } from '@stormglass/contract';
import type { DagEdge, DagNode } from '@stormglass/core';
import { Lock } from 'lucide-react';
import { type MouseEvent, type ReactNode, useMemo, useState } from 'react';
import { conflictKindOf } from '../../backend/run-conflicts.ts';
import { messageText } from '../../text/causes-text.ts';
import { stackOf, triesText } from '../../text/flow-texts.ts';
import { durationText } from '../../text/format-amount.ts';
import { skipReason } from '../../text/phrases.ts';
import { callWord, failureWord } from '../../text/status-words.ts';
import { AccessMarks } from './AccessMarks.tsx';
import { Mark } from '../../ui/Mark.tsx';
import { accessCountsOf, type ConflictOf, leadingAccessOf } from './node-accesses.ts';
import type { ResultWords } from './block-result.ts';
import { conditionFieldsOf, oneValueOf } from './one-value.ts';
import { shapeOf } from './refusal.ts';
import { StateMark } from './StateMark.tsx';
import { ValueDialog } from './ValueDialog.tsx';
import styles from './NodeParts.module.css';

/** The monospaced characters of a value that fit into a node of this width, at a type size in pixels. */
export const roomIn = (width: number, print = 13): number =>
  Math.floor((width - 24 - 1.4 * print) / (0.62 * print));

const NO_KINDS = new Map();
const ownConflictOf: ConflictOf = (access) => conflictKindOf(NO_KINDS, access);

interface NodeRunRowsProps {
  readonly node: DagNode;
  /** The DAG's edges. Their conditions choose the value. */
  readonly edges: readonly DagEdge[];
  readonly run: NodeRun;
  /** From {@link roomIn}. */
  readonly room: number;
  /** Replaces the run's own. */
  readonly status?: NodeStatus | 'suspended' | undefined;
  /** Replaces the word for the status, where there is no result or error. */
  readonly word?: string | undefined;
  /** Replaces the result. */
  readonly words?: ResultWords | undefined;
  /** Replaces the second row. */
  readonly note?: ReactNode;
  readonly timeline?: Timeline | undefined;
  readonly conflictOf?: ConflictOf;
  readonly isInTabOrder?: boolean;
  /** Replaces the dialog with the whole result. */
  readonly onValue?: (json: string) => void;
  readonly onAccesses?: () => void;
}

export function NodeRunRows(props: NodeRunRowsProps) {
  const { run, status = run.status, conflictOf = ownConflictOf, note } = props;
  const { reads, writes } = accessCountsOf(run);
  const lead = leadingAccessOf(run, conflictOf);
  const conflict = lead && conflictOf(lead);
  const reason = run.skipped && skipReason(run.skipped, run.triggeredBy);
  const below = note ?? reason;
  const shape = status === run.status ? shapeOf(props.node, props.edges, run) : status;
  const hasMarks = below === undefined && reads + writes > 0;
  return (
    <div className={styles['rows']} data-state={status}>
      <div className={styles['row']}>
        <p className={styles['state']} data-tall={(!hasMarks && below === undefined) || undefined}>
          {conflict !== undefined && status === 'succeeded' ? (
            <Mark kind={conflict} isSpoken />
          ) : (
            <StateMark status={props.words?.isFailure === true ? 'failed' : shape} />
          )}
          <Outcome {...props} />
        </p>
      </div>
      <div className={styles['row']}>
        {typeof below === 'string' ? (
          <span className={styles['note']} title={below}>
            {below}
          </span>
        ) : (
          below
        )}
        {hasMarks && (
          <AccessMarks
            run={run}
            room={props.room}
            timeline={props.timeline}
            conflictOf={conflictOf}
            isInTabOrder={props.isInTabOrder ?? true}
            onPress={props.onAccesses}
          />
        )}
        {below === undefined &&
          props.node.wait === undefined &&
          (hasMarks || run.error === undefined) && <Workers run={run} />}
      </div>
    </div>
  );
}

/** With less room, the count of a list's items would leave none for the value. */
const ROOM_FOR_BOTH = 18;

function Outcome(props: NodeRunRowsProps) {
  const { run, status = run.status, word, room } = props;
  // The words of a box have its counts.
  const stack = props.words === undefined ? stackOf(run)?.text : undefined;
  const calls = stack !== undefined && (
    <small className={styles['aside']} data-testid={`node-${run.node}-flow`}>
      {stack}
    </small>
  );
  if (run.error !== undefined && status === 'failed') {
    const message = messageText(run.error);
    return (
      <b className={styles['error']} title={`${failureWord(run)}: ${message}`}>
        <span className="visually-hidden">{failureWord(run)} </span>
        {message === '' ? failureWord(run) : message}
      </b>
    );
  }
  const text = word ?? (status === 'suspended' ? 'waits for an answer' : callWord(run));
  if (run.result === undefined || run.timedOut === true || status !== 'succeeded')
    return (
      <span className={styles['fit']}>
        <span className={styles['word']} title={text}>
          {text}
        </span>
        {calls}
      </span>
    );
  const taken = stack !== undefined && room >= ROOM_FOR_BOTH ? Math.min(8, stack.length) : 0;
  return (
    <span className={styles['fit']}>
      <span className="visually-hidden">{callWord(run)} </span>
      <Value {...props} json={run.result} room={room - taken} aside={calls} />
    </span>
  );
}

function Value(props: NodeRunRowsProps & { readonly json: string; readonly aside: ReactNode }) {
  const { node, edges, json, room, aside, words, isInTabOrder = true, onValue } = props;
  const [isOpen, setOpen] = useState(false);
  const value = useMemo(() => {
    const fields = conditionFieldsOf(node, edges);
    return oneValueOf(json, { room, fields, isWait: node.wait !== undefined });
  }, [node, edges, json, room]);
  const { text, more }: typeof value = words ?? value;
  const open = ({ shiftKey, ctrlKey, metaKey }: MouseEvent) => {
    if (!shiftKey && !ctrlKey && !metaKey) (onValue ?? (() => setOpen(true)))(json);
  };
  const title = `Result of ${node.id}`;
  return (
    <>
      <button
        type="button"
        tabIndex={isInTabOrder ? 0 : -1}
        className={styles['value']}
        data-testid={`value-of-${node.id}`}
        data-words={words !== undefined || undefined}
        title={`${text}\nShow the whole result`}
        onClick={open}
      >
        {text}
      </button>
      {aside === false ? more && <small className={styles['aside']}>{more}</small> : aside}
      {isOpen && <ValueDialog title={title} json={json} onClose={() => setOpen(false)} />}
    </>
  );
}

function Workers({ run }: { readonly run: NodeRun }) {
  const { executor, durationUs, nested, status } = run;
  if (executor === undefined || status === 'skipped') return null;
  const workers = new Set([run, ...(nested?.values() ?? [])].flatMap(({ worker }) => worker ?? []));
  const time = durationUs === undefined ? '' : `${durationText(durationUs)} `;
  return (
    <small className={styles['aside']} title={`${time}on executor ${executor}`}>
      <span aria-hidden hidden={status === 'waiting'}>
        {workers.size > 2 ? `${workers.size} workers` : [...workers].toSorted().join(' ')}
      </span>
      <span className="visually-hidden">
        {' '}
        {time}on executor {executor}
      </span>
    </small>
  );
}

interface NodeTagProps {
  readonly node: DagNode;
  readonly run: NodeRun;
  /** A checkpoint of this run or of an earlier one has committed the node's writes. */
  readonly isCommitted?: boolean;
  /** The nodes that its error went to. */
  readonly handlers?: string;
  /** The node's row says how many items have failed. */
  readonly hasItemWords?: boolean;
}

/** The unusual about a node's run: `committed`, `2 of 3 tries`, `1 failed`, `handled`, `attempt 2`. */
export function NodeTag({
  node,
  run,
  isCommitted = false,
  handlers = '',
  hasItemWords = false,
}: NodeTagProps) {
  const failed = stackOf(run)?.failed ?? 0;
  const texts = [
    isCommitted && 'committed',
    run.retries !== undefined && triesText(run, node.retry),
    failed > 0 && !hasItemWords && `${failed} failed`,
    handlers !== '' && 'handled',
    run.attempt > 1 && `attempt ${run.attempt}`,
  ].filter((text) => text !== false);
  if (texts.length === 0) return null;
  const details = [handlers !== '' && `Its error went to ${handlers}.`, run.cause];
  return (
    <small
      className={styles['tag']}
      data-testid={`node-${node.id}-tag`}
      title={[texts.join(', '), ...details].filter(Boolean).join('\n')}
    >
      {isCommitted && <Lock aria-hidden />}
      <span className="ellipsis">{texts.join(', ')}</span>
    </small>
  );
}
