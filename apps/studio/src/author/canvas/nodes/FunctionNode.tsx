/**
 * A function, a sub-DAG or a wait on the canvas: its name, when it runs, one port for each parameter on the
 * left, its outputs on the right, its options and its run below.
 */
import { calleeOf } from '@stormglass/core';
import { type NodeProps, useUpdateNodeInternals, useViewportStore } from '@xyflow/react';
import {
  Database,
  Hourglass,
  Repeat,
  RotateCw,
  Timer,
  TriangleAlert,
  Workflow,
} from 'lucide-react';
import { memo, useEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { documentStore, getDocument } from '../../../base/document/document-store.ts';
import { openTab } from '../../../base/document/inspector-tab-store.ts';
import { mockId, runFormStore } from '../../../base/document/run-form-store.ts';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { passesQuestion } from '../../../base/text/wait-outcomes.ts';
import { lazyComponent } from '../../../base/ui/lazy-component.ts';
import { Suspense } from '../../../base/ui/Suspense.tsx';
import { openMark } from '../../paths/mark-store.ts';
import { withCode } from '../../paths/Words.tsx';
import { dropHintStore } from '../interactions/dragged-link.ts';
import { blockOf, hasBlockName } from '../../../base/picture/block-look.ts';
import { BlockIcon, Sentence } from '../../../base/blocks/Sentence.tsx';
import { sentenceOf } from '../../../base/blocks/sentence.ts';
import { useBlockSources } from '../../../base/blocks/use-block-functions.ts';
import { NodeIcon } from '../../../base/picture/NodeCard.tsx';
import { deferredModule } from '../../../base/ui/deferred-module.ts';
import type { FlowNode } from '../flow-model.ts';
import { interact, useInteraction } from '../interaction-store.ts';
import { NODE_WIDTH, nodeHeight } from '../../../base/graph/node-geometry.ts';
import { openSubDag } from '../sub-dag-navigation.ts';
import { printAt } from '../viewport.ts';
import { NodeName } from './NodeName.tsx';
import { AddOutput, OutputRow } from './OutputRow.tsx';
import { PortRow } from './PortRow.tsx';
import { SentenceRow } from './SentenceRow.tsx';
import { withBreaks } from '../../../base/ui/with-breaks.tsx';
import styles from './FunctionNode.module.css';

const useRunBody = deferredModule(() => import('../../../base/run/marks/NodeRunBody.tsx'));

const FieldList = lazyComponent(async () => (await import('./FieldList.tsx')).FieldList);

const OPTION_ICONS = { retry: RotateCw, time: Timer, repeat: Repeat, wait: Hourglass };

/** Ten characters and an ellipsis. Less of a name tells nothing. */
const NAME_LENGTH_MIN = 11;

/** The characters that one line of a name has from afar. */
const END_LENGTH = 10;

function NodeMarks({ data: { node, usesCloud, problem, mark } }: Pick<FlowNode, 'data'>) {
  const title = mark?.title.replaceAll('`', '');
  return (
    <>
      {usesCloud && blockOf(node) === undefined ? (
        <Database size={14} className={styles['cloud']} aria-label="Uses keys of the store" />
      ) : null}
      {problem === undefined && mark !== undefined && (
        <button
          type="button"
          tabIndex={-1}
          className={`nodrag ${styles['problem'] ?? ''}`}
          aria-label={title}
          title={title}
          onClick={(event) => {
            // The inspector would open, and move the node away.
            event.stopPropagation();
            openMark(mark);
          }}
        >
          <TriangleAlert size={14} aria-hidden />
        </button>
      )}
      {problem === undefined ? null : (
        <span className={styles['problem']} title={problem}>
          <TriangleAlert size={14} aria-hidden />
        </span>
      )}
    </>
  );
}

function NodeTitle({ data }: Pick<FlowNode, 'data'>) {
  const { node } = data;
  const { id } = node;
  const callee = calleeOf(node);
  const functions = useBlockSources();
  const block = blockOf(node);
  const program = { nodes: getDocument().nodes, edges: data.inputs, functions };
  const said = block && sentenceOf(node, program);
  const isBlock = said !== undefined;
  // A name that the user has chosen stays.
  const brief = block && block !== 'receive' && hasBlockName(node, block) ? said?.brief : undefined;
  const isRenaming = useInteraction(
    ({ interaction }) => interaction.kind === 'renaming' && interaction.node === id,
  );
  return (
    <div
      className={styles['header']}
      data-title
      onDoubleClick={() => interact({ kind: 'renaming', node: id })}
    >
      {node.dag === undefined ? (
        said && node.each === undefined ? (
          <BlockIcon look={said.look} />
        ) : (
          <NodeIcon node={node} />
        )
      ) : (
        <button
          type="button"
          tabIndex={-1}
          className={styles['open']}
          aria-label={`Open the DAG ${callee}`}
          title={`Open the DAG ${callee}`}
          onClick={() => openSubDag(node)}
        >
          <Workflow size={14} aria-hidden />
        </button>
      )}
      {isRenaming ? (
        <NodeName node={id} />
      ) : brief ? (
        <Sentence parts={brief} className={styles['said']} />
      ) : (
        <span
          className={styles['name']}
          title={id}
          data-long={id.length >= NAME_LENGTH_MIN - 1}
          data-end={id.length > 2 * END_LENGTH ? id.slice(-END_LENGTH) : undefined}
          data-wraps={id.length > NAME_LENGTH_MIN}
        >
          {withBreaks(id)}
        </span>
      )}
      {callee === id || isBlock || node.wait !== undefined || isRenaming ? null : (
        <span
          className={styles['function']}
          title={`${node.dag === undefined ? 'Function' : 'DAG'} ${callee}`}
        >
          <span
            className="ellipsis"
            style={{ flexBasis: `${Math.min(callee.length, NAME_LENGTH_MIN)}ch` }}
          >
            {callee}
          </span>
        </span>
      )}
      <NodeMarks data={data} />
    </div>
  );
}

/** React Flow measures handles only when a node's size changes, and an output may change without that. */
function useMeasuredHandles(id: string, { outputs }: FlowNode['data']): void {
  const measure = useUpdateNodeInternals();
  const handles = outputs.map((output) => `${output.row}${output.id}`).join();
  const measured = useRef(handles);
  useEffect(() => {
    if (measured.current !== handles) measure(id);
    measured.current = handles;
  }, [id, handles, measure]);
}

function Foot({ data: { node, outgoing, isSink } }: Pick<FlowNode, 'data'>) {
  const body = useRunBody();
  const print = useViewportStore(({ transform }) => printAt(transform[2]));
  const size = { width: NODE_WIDTH, print };
  return body && <body.NodeRunBody node={node} edges={outgoing} isSink={isSink} {...size} />;
}

function FunctionNodeView({ id, data, selected }: NodeProps<FlowNode>) {
  const isLinkSource = useInteraction(
    ({ interaction }) =>
      (interaction.kind === 'picking-target' && interaction.from === id) ||
      (interaction.kind === 'dragging-link' && interaction.from.node === id),
  );
  const isMocked = useStore(runFormStore, (forms) =>
    forms.get(documentStore.getState().name)?.mocks.has(mockId(id)),
  );
  useMeasuredHandles(id, data);
  const hint = useStore(dropHintStore, (now) => (now?.node === id ? now.text : undefined));
  const isAlone = useStore(selectionStore, ({ nodes }) => nodes.size === 1 && nodes.has(id));
  const { node, ports, outputs, options, rows, top, portRows, problem, mark } = data;
  const isAsking = passesQuestion(node);
  return (
    <div
      className={styles['node']}
      style={{ height: nodeHeight(rows) }}
      data-testid={`node-${id}`}
      data-selected={selected}
      data-problem={problem !== undefined || mark?.node === id}
      data-marked={mark?.node === id || undefined}
      data-asking={isAsking || undefined}
      data-source={isLinkSource}
      data-each={node.each !== undefined || undefined}
    >
      {isMocked === true && <span className={styles['mock']}>mocked</span>}
      {hint !== undefined && (
        <p className={styles['hint']} data-testid="link-hint">
          {withCode(hint)}
        </p>
      )}
      <NodeTitle data={data} />
      <SentenceRow data={data} isSelected={isAlone} />
      <div>
        {Array.from({ length: portRows }, (_, at) => {
          const row = top + at;
          const [port, output] = [ports[at], outputs.find((one) => one.row === row)];
          const isAside = isAsking && port?.name === 'until';
          return (
            <div key={at} className={styles['row']} data-row={isAside ? undefined : port?.name}>
              {port && (
                <PortRow
                  key={port.name}
                  node={id}
                  port={port}
                  row={row}
                  hasOutput={output !== undefined}
                  isAside={isAside}
                />
              )}
              {output && <OutputRow key={output.id} node={id} model={output} />}
            </div>
          );
        })}
        {options.map(({ kind, text }) => {
          const Icon = OPTION_ICONS[kind];
          return (
            <button
              key={text}
              type="button"
              tabIndex={-1}
              className={styles['option']}
              title={text}
              onClick={() => openTab('options')}
            >
              <Icon size={12} aria-hidden />
              <span className="ellipsis">{text}</span>
            </button>
          );
        })}
        <AddOutput node={id} />
      </div>
      <Foot data={data} />
      <Suspense>{isAlone && !isAsking && <FieldList node={id} />}</Suspense>
    </div>
  );
}

/** React Flow also passes the place, which changes in every frame of a drag. */
export const FunctionNode = memo(
  FunctionNodeView,
  (a, b) => a.data === b.data && a.selected === b.selected,
);
