/** The inspector for a node of a past run, with the code that ran. */
import type { FunctionDetail } from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import { X } from 'lucide-react';
import { lazy, type ReactNode } from 'react';
import { Link } from 'wouter';
import { workbenchAddress } from '../../base/address/addresses.ts';
import { useRun } from '../../base/backend/run-store.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { useThrown } from '../../author/editor/use-thrown.ts';
import { IconButton } from '../../base/ui/Button.tsx';
import { clearSelection } from '../../base/document/selection-store.ts';
import { loadCodeEditor } from '../../author/editor/load-code-editor.ts';
import { NodeInspector } from '../../inspect/inspector/NodeInspector.tsx';
import { Rerun } from '../../base/run/again/Rerun.tsx';
import { OpenWaits } from '../../base/run/waits/OpenWaits.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { BlockIcon } from '../../base/blocks/Sentence.tsx';
import type { BlockSentence } from '../../base/blocks/sentence.ts';
import { EditBlockLink } from './EditBlockLink.tsx';
import editorStyles from '../workspace/Workspace.module.css';
import styles from './Run.module.css';

const CodeEditor = lazy(loadCodeEditor);

function PastCode({ node, ran }: { readonly node: NodeId; readonly ran: FunctionDetail }) {
  const { name, version, source, language } = ran;
  const thrown = useThrown(node, name, version);
  return (
    <div className={styles['code']}>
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
  readonly node: NodeId;
  /** A node has run a function or a sub-DAG, or else it is a wait. */
  readonly ran: FunctionDetail | undefined;
  readonly subDag: string | undefined;
  readonly sentence: BlockSentence | undefined;
  readonly cause: ReactNode;
}

export function PastNode({ node, ran, subDag, edges, sentence, cause }: PastNodeProps) {
  const record = useRun((run) => run.outcome);
  const mayChange = useMayChange();
  const name = ran?.name ?? subDag ?? 'wait';
  const note =
    ran === undefined
      ? 'read-only'
      : `${ran.version === 0 ? 'draft' : `v${ran.version}`}, read-only`;
  const code =
    ran === undefined ? (
      <div className={editorStyles['subDag']}>
        <p>{subDag === undefined ? 'This node is a wait.' : `This node ran the DAG ${subDag}.`}</p>
        <OpenWaits node={node} />
      </div>
    ) : (
      <PastCode node={node} ran={ran} />
    );
  const links = mayChange &&
    record !== undefined &&
    record.deleted !== true &&
    ran !== undefined && (
      <>
        {sentence ? (
          <EditBlockLink run={record}>Edit with this input</EditBlockLink>
        ) : (
          <Link href={workbenchAddress(record, node)}>Open today’s code with these inputs</Link>
        )}
        <Rerun run={record} from={node} />
      </>
    );
  return (
    <>
      <div className={editorStyles['inspectorHead']}>
        {sentence && <BlockIcon look={sentence.look} />}
        <h2 className={editorStyles['inspectorTitle']} title={node}>
          {sentence?.look.title ?? node}
        </h2>
        <span className={editorStyles['inspectorKind']} title={`${name} ${note}`}>
          <code>{sentence ? node : name}</code> {!sentence && <span>{note}</span>}
        </span>
        <IconButton label="Close" onPress={clearSelection}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
      {!sentence && links && <p className={editorStyles['toWorkbench']}>{links}</p>}
      <NodeInspector edges={edges} node={node} codeTab={code} sentence={sentence} cause={cause} />
      {sentence && links && <p className={styles['blockLinks']}>{links}</p>}
    </>
  );
}
