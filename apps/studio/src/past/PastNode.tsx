/** The inspector for a node of a past run, with the code that ran. */
import type { FunctionDetail } from '@stormglass/contract';
import type { DagEdge, NodeId } from '@stormglass/core';
import { X } from 'lucide-react';
import { lazy, Suspense } from 'react';
import { useThrown } from '../editor/use-thrown.ts';
import { IconButton } from '../ui/Button.tsx';
import { clearSelection } from '../document/selection-store.ts';
import { loadCodeEditor } from '../editor/load-code-editor.ts';
import { NodeInspector } from '../inspector/NodeInspector.tsx';
import editorStyles from '../workspace/Workspace.module.css';
import styles from './Past.module.css';

const CodeEditor = lazy(loadCodeEditor);

export function PastNode({
  node,
  ran,
  edges,
}: {
  readonly edges: readonly DagEdge[];
  readonly node: NodeId;
  readonly ran: FunctionDetail;
}) {
  const { name, version, source, language } = ran;
  const thrown = useThrown(node, name, version);
  const code = (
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
  return (
    <>
      <div className={editorStyles['inspectorHead']}>
        <h2 className={editorStyles['inspectorTitle']} title={node}>
          {node}
        </h2>
        <span className={editorStyles['inspectorKind']} title={`${name} v${version}, read-only`}>
          <code>{name}</code> <span>v{version}, read-only</span>
        </span>
        <IconButton label="Close" onPress={clearSelection}>
          <X size={16} aria-hidden />
        </IconButton>
      </div>
      <NodeInspector edges={edges} node={node} codeTab={code} />
    </>
  );
}
