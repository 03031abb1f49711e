/** The start: its triggers or *By hand*, the examples with their fields, and what the caller gets. */
import type { NodeProps } from '@xyflow/react';
import { Play, Plus } from 'lucide-react';
import { Fragment, memo, type MouseEvent } from 'react';
import { useStore } from 'zustand';
import { START } from '../../../base/blocks/drawing.ts';
import { LOOKS } from '../../../base/blocks/looks.ts';
import { partsText } from '../../../base/blocks/parts.ts';
import { BlockIcon, Sentence } from '../../../base/blocks/Sentence.tsx';
import { openPanel } from '../../../base/document/panel-store.ts';
import { selectNode } from '../../../base/document/selection-store.ts';
import { useDrawing } from '../../drawing/use-drawing.ts';
import { useIsPointed } from '../../example/pointed-store.ts';
import { useExamples } from '../../example/examples.ts';
import { dragField } from '../../example/field-drag.ts';
import { TRIGGER_LOOKS } from '../../triggers/TriggerIcon.tsx';
import type { FlowNode } from '../flow-model.ts';
import { sceneStore } from '../scene-store.ts';
import { usePrint } from './CardTitle.tsx';
import { ExitDot, Next } from './Exits.tsx';
import { MEASURES, WIDE_MIN } from '../measure/card-geometry.ts';
import { LinkEnds } from './link-state.tsx';
import {
  footRowsOf,
  START_MEASURES,
  type StartField,
  titleHeightOf,
} from '../measure/start-rows.ts';
import { useTriggeredRun } from './use-triggered-run.ts';
import card from './Card.module.css';
import styles from './Start.module.css';

const BY_HAND_LOOK = { title: 'By hand', icon: Play, tone: 'start' } as const;

/** With more examples than these, the tabs leave out the earlier ones. The start's panel has all. */
const tabsIn = (width: number): number => (width > 400 ? 3 : width >= WIDE_MIN ? 2 : 1);

const opening = (row: string) => (event: MouseEvent) => {
  event.stopPropagation();
  openPanel(START, row);
};

function Examples({ width, isSelected }: { readonly width: number; readonly isSelected: boolean }) {
  const { examples, current, choose } = useExamples();
  const at = examples.findIndex(({ name }) => name === current);
  const first = Math.max(0, Math.min(at, examples.length - tabsIn(width)));
  const isAlone = examples.length === 1 && examples[0]?.isNamed !== true && width < WIDE_MIN;
  return (
    <div className={styles['examples']} style={{ height: START_MEASURES.examples }}>
      {!isAlone && (
        <span className={styles['tabs']} role="group" aria-label="Examples">
          {examples.slice(first, first + tabsIn(width)).map(({ name, label }) => (
            <button
              key={name}
              type="button"
              className="nodrag ellipsis"
              tabIndex={isSelected ? 0 : -1}
              title={label}
              aria-pressed={name === current}
              onClick={(event) => {
                // The open panel stays, and shows this example.
                event.stopPropagation();
                if (name === current) openPanel(START, 'example');
                else choose(name);
              }}
            >
              {label}
            </button>
          ))}
        </span>
      )}
      <button
        type="button"
        tabIndex={-1}
        className={`nodrag ${styles['add'] ?? ''}`}
        aria-label="Add an example"
        onClick={opening('new-example')}
      >
        <Plus aria-hidden />
        {(isAlone || width >= WIDE_MIN) && 'Example'}
      </button>
    </div>
  );
}

const RunSource = ({ trigger }: { readonly trigger: string }) => (
  <p className={styles['examples']} style={{ height: START_MEASURES.examples }}>
    <span className={`ellipsis ${styles['source'] ?? ''}`}>
      A real run, from <b>{trigger}</b>
    </span>
  </p>
);

const FieldRow = memo(function FieldRow({
  field: { name, value, chip },
}: {
  readonly field: StartField;
}) {
  return (
    <button
      type="button"
      tabIndex={-1}
      className={`nodrag nopan ${styles['field'] ?? ''}`}
      title={`${name}: ${value ?? 'no value yet'}`}
      data-lit={useIsPointed(chip) || undefined}
      data-testid={`start-field-${name}`}
      {...(chip && dragField(chip))}
      onClick={opening('example')}
    >
      <Sentence
        parts={[
          { kind: 'field', text: name, source: undefined, look: LOOKS.receive, isInText: false },
        ]}
      />
      <code
        data-value
        data-missing={value === undefined || undefined}
        style={{ flexBasis: `${Math.min((value ?? 'fill in').length, 12)}ch` }}
      >
        {value ?? 'fill in'}
      </code>
    </button>
  );
});

export const StartView = memo(({ data: { placed }, selected }: NodeProps<FlowNode>) => {
  const { width, height } = placed;
  const rows = useStore(sceneStore, ({ scene }) => scene.input.start);
  const { titles, hasExamples, more } = rows;
  // The rows stay the example's, so that the card keeps its size from run to run.
  const run = useTriggeredRun();
  const fields = run
    ? rows.fields.map((field) => ({ ...field, value: run.valueOf(field) }))
    : rows.fields;
  const foot = run && rows.hasAnswer === true ? rows.foot.slice(0, -1) : rows.foot;
  const isLast = useDrawing().lines.every(({ from }) => from !== START);
  const { cramped, line, print } = usePrint();
  return (
    <div
      className={`${card['card'] ?? ''} ${styles['start'] ?? ''}`}
      style={{ width, height }}
      data-testid="start"
      data-tight={(width < WIDE_MIN && print > 15) || undefined}
      data-selected={selected}
      data-wide={width >= WIDE_MIN || undefined}
    >
      <LinkEnds node={START} />
      {titles.map((title) => {
        const { trigger, kind, parts, note } = title;
        const own = titleHeightOf(title, width);
        const room = cramped ? Math.min(height / titles.length, 2 * own) : own;
        return (
          <Fragment key={trigger ?? ''}>
            <button
              type="button"
              tabIndex={-1}
              className={`${card['title'] ?? ''} ${styles['trigger'] ?? ''}`}
              style={{ height: room }}
              data-testid={trigger && `trigger-${trigger}-on-start`}
              onClick={titles.length > 1 ? opening(`trigger:${trigger}`) : () => selectNode(START)}
            >
              <BlockIcon look={kind ? TRIGGER_LOOKS[kind] : BY_HAND_LOOK} />
              <span
                className={card['says']}
                style={{ WebkitLineClamp: Math.max(1, Math.floor(room / line - 0.2)) }}
                title={partsText(parts)}
              >
                <Sentence parts={parts} />
              </span>
            </button>
            {note !== '' && (
              <p
                className={`ellipsis ${styles['note'] ?? ''}`}
                style={{ height: START_MEASURES.note }}
                title={note}
              >
                {note}
              </p>
            )}
          </Fragment>
        );
      })}
      {hasExamples &&
        (run ? (
          <RunSource trigger={run.trigger} />
        ) : (
          <Examples width={width} isSelected={selected} />
        ))}
      {fields.length > 0 && (
        <div className={styles['fields']} role="group" aria-label="Fields of the start">
          {fields.map((field) => (
            <FieldRow key={field.name} field={field} />
          ))}
          {more > 0 && (
            <button
              type="button"
              tabIndex={-1}
              className={`nodrag ${styles['field'] ?? ''}`}
              onClick={opening('example')}
            >
              <small>{more} more</small>
            </button>
          )}
        </div>
      )}
      {foot.length > 0 && (
        <p className={styles['foot']} data-stacked={footRowsOf(rows, width) > 1 || undefined}>
          {foot.map((parts) => (
            <Sentence key={partsText(parts)} parts={parts} className="ellipsis" />
          ))}
        </p>
      )}
      {isLast && (
        <Next
          to={{ link: { kind: 'result', node: START } }}
          label="Add a node after the start"
          testId="add-first"
          at={{ x: MEASURES.rail, y: height + 20, stem: 20 }}
        />
      )}
      <span className={card['below']} style={{ left: MEASURES.rail, top: height }}>
        <ExitDot source={{ node: START }} name="result" />
      </span>
    </div>
  );
});
