/** The panel of a node of a past run, read-only, with the code that ran. */
import type { FunctionDetail } from '@stormglass/contract';
import type { DagEdge, DagNode, NodeId } from '@stormglass/core';
import { lazy, type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { loadCodeEditor } from '../../author/editor/load-code-editor.ts';
import { useThrown } from '../../author/editor/use-thrown.ts';
import { CodeButton, PanelHead } from '../../author/panel/PanelFrame.tsx';
import { Hint, PanelBody } from '../../author/panel-parts/parts.tsx';
import { useAskedRow } from '../../author/panel-parts/use-asked-row.ts';
import { workbenchAddress } from '../../base/address/addresses.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import { LOOKS } from '../../base/blocks/looks.ts';
import type { BlockSentence } from '../../base/blocks/sentence.ts';
import { useShownNode } from '../../base/run/marks/use-shown-node.ts';
import { openWaitsOf } from '../../base/run/waits/open-waits.ts';
import { OpenWaits } from '../../base/run/waits/OpenWaits.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { FormRows, ItRan } from '../inspector/ItRan.tsx';
import { EditBlockLink } from './EditBlockLink.tsx';
import panel from '../../author/panel/Panel.module.css';

const CodeEditor = lazy(loadCodeEditor);

function PastCode({ node, ran }: { readonly node: NodeId; readonly ran: FunctionDetail }) {
  const { name, version, source, language } = ran;
  const thrown = useThrown(node, name, version);
  return (
    <div className={panel['code']}>
      <Suspense>
        <CodeEditor
          key={`${name} ${version}`}
          label={`Source of ${name}`}
          source={source}
          language={language}
          problem={thrown}
        />
      </Suspense>
    </div>
  );
}

interface PastNodeProps {
  readonly edges: readonly DagEdge[];
  readonly node: DagNode;
  /** Absent for a sub-DAG and a wait. */
  readonly ran: FunctionDetail | undefined;
  readonly sentence: BlockSentence | undefined;
  readonly box: Card | undefined;
  readonly cause: ReactNode;
}

export function PastNode({ node, ran, edges, sentence, box, cause }: PastNodeProps) {
  const { id, dag, wait } = node;
  const record = useRun((state) => state.outcome);
  const { run } = useShownNode(id);
  const isWaiting = useRun((state) => openWaitsOf(state, id).length > 0);
  const mayChange = useMayChange() && record !== undefined && record.deleted !== true;
  const [chosen, setChosen] = useState<'code' | 'run'>();
  useAskedRow('code', () => setChosen('code'));
  useAskedRow(['ran', 'access'], () => setChosen('run'), 'leave');
  // A function that has failed opens at its line. One that no run shows has only its code.
  const isCodeFirst = sentence === undefined && (run === undefined || run.error !== undefined);
  const isCodeShown = ran !== undefined && (chosen === undefined ? isCodeFirst : chosen === 'code');
  const look =
    sentence?.look ?? (wait ? LOOKS.wait : dag === undefined ? LOOKS.function : LOOKS.dag);
  const version = ran && (ran.version === 0 ? 'draft' : `v${ran.version}`);
  const callee = [ran?.name ?? dag, version].filter((part) => part !== undefined && part !== id);
  const isNamed = sentence === undefined && wait === undefined;
  return (
    <>
      <PanelHead
        look={look}
        title={isNamed ? (box?.id ?? id) : look.title}
        name={isNamed ? callee.join(' ') : (box?.id ?? id)}
      >
        {mayChange && sentence && (
          <EditBlockLink run={record}>Edit with this example</EditBlockLink>
        )}
        {ran && (
          <CodeButton isOn={isCodeShown} onPress={() => setChosen(isCodeShown ? 'run' : 'code')} />
        )}
      </PanelHead>
      {isCodeShown ? (
        <PastCode node={id} ran={ran} />
      ) : (
        <PanelBody>
          {isWaiting && <OpenWaits node={id} />}
          {dag !== undefined && <Hint>This node runs the DAG {dag}.</Hint>}
          {run === undefined && sentence && <FormRows rows={sentence.rows} />}
          {run === undefined && record !== undefined && (
            <Hint>This run has no record of this node.</Hint>
          )}
          <ItRan node={id} edges={edges} sentence={sentence} box={box} cause={cause} isAlone />
        </PanelBody>
      )}
      {mayChange && ran && !sentence && (
        <div className={panel['codeNote']}>
          <Link href={workbenchAddress(record, id)}>Open today’s code with these inputs</Link>
        </div>
      )}
    </>
  );
}
