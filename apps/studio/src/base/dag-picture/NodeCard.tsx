/** A node where a DAG is only shown: its name or sentence, its time, and if there is room some rows. */
import { calleeOf, type DagNode } from '@stormglass/core';
import { Code, Copy, Hourglass, Repeat, Workflow } from 'lucide-react';
import type { ReactNode } from 'react';
import { withBreaks } from '../ui/with-breaks.tsx';
import { hasRows, type NodeForm } from './arrange.ts';
import { BlockIcon, Sentence } from '../blocks/Sentence.tsx';
import type { BlockSentence } from '../blocks/sentence.ts';
import { cardNameOf } from '../document/invoked-calls.ts';
import styles from './NodeCard.module.css';

export interface NodeLook {
  readonly time?: ReactNode;
  /** `on` is the current or selected node, and `off` one that did not run. */
  readonly tone?: 'good' | 'bad' | 'warn' | 'on' | 'off' | undefined;
  /** A few words on the node's upper border, in its tone. */
  readonly badge?: ReactNode;
  /** Stand below the name, if the node's form has rows. */
  readonly rows?: ReactNode;
  /** Stands beside the time, if the node's form has no rows. */
  readonly mark?: ReactNode;
  readonly testId?: string | undefined;
}

function NodeIcon({ node }: { readonly node: DagNode }) {
  const kinds = [
    [node.wait, Hourglass],
    [node.each, Copy],
    [node.repeat, Repeat],
    [node.dag, Workflow],
  ] as const;
  const [, Icon = Code] = kinds.find(([option]) => option !== undefined) ?? [];
  return (
    <span className={styles['icon']} data-icon>
      <Icon size={15} aria-hidden />
    </span>
  );
}

interface NodeCardProps extends NodeLook {
  readonly node: DagNode;
  readonly form: NodeForm;
  readonly sentence: BlockSentence | undefined;
}

export function NodeCard(props: NodeCardProps) {
  const { node, form, sentence, time, tone, badge, rows, mark, testId } = props;
  const { id } = node;
  const callee = node.wait === undefined ? calleeOf(node) : id;
  return (
    <div
      className={styles['card']}
      data-node={id}
      data-form={form}
      data-tone={tone}
      data-each={node.each !== undefined || undefined}
      data-testid={testId}
    >
      <div className={styles['head']}>
        {sentence === undefined ? (
          <>
            {(form === 'full' || form === 'row') && <NodeIcon node={node} />}
            <b title={callee === id ? id : `${id}: ${callee}`}>{withBreaks(cardNameOf(id))}</b>
          </>
        ) : (
          <>
            {form !== 'stack' && <BlockIcon look={sentence.look} />}
            <Sentence parts={hasRows(form) || form === 'row' ? sentence.parts : sentence.brief} />
          </>
        )}
        <small data-part="time">
          {!hasRows(form) && mark}
          {time}
        </small>
      </div>
      {hasRows(form) && rows}
      {Boolean(badge) && <span className={styles['badge']}>{badge}</span>}
    </div>
  );
}
