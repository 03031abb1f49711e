/**
 * Why the draft was refused or is at risk, and what to do about it.
 */
import type { Problem } from '@stormglass/contract';
import { useStore } from 'zustand';
import { Button } from '../base/ui/Button.tsx';
import { Notice } from '../base/ui/Notice.tsx';
import {
  documentStore,
  hasUnsavedChanges,
  keepMine,
  takeNewer,
  useDocument,
  useOpenDocument,
} from '../base/document/document-store.ts';
import { useFunctions } from '../base/document/function-store.ts';
import { selectFunction, selectNode } from '../base/document/selection-store.ts';
import { draftStorage } from '../base/storage/draft-storage.ts';
import { compareWithNewer } from '../author/saving/publish.ts';
import styles from './workspace/Workspace.module.css';

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' ? value : undefined;

/** The problem of the last run or publishing. One in a function's source goes once that is edited. */
function useSaveProblem(): Problem | undefined {
  const problem = useOpenDocument((open) => open.saveProblem);
  const refused = useFunctions((state) => state.problems);
  const isSource = problem?.['line'] !== undefined;
  return isSource && !refused.has(textOf(problem['function']) ?? '') ? undefined : problem;
}

function SaveProblem({ problem }: { readonly problem: Problem }) {
  const { nodes } = useDocument();
  const functionName = textOf(problem['function']);
  // The detail of such a problem names fields of the DAG's JSON.
  const reason = problem.type === 'invalid-condition' ? textOf(problem['reason']) : undefined;
  const node = nodes.find(
    ({ id, function: used }) =>
      id === textOf(problem['node']) || (used !== undefined && used === functionName),
  );
  const show =
    node === undefined
      ? functionName === undefined
        ? undefined
        : () => selectFunction(functionName)
      : () => selectNode(node.id);
  return (
    <Notice
      tone="danger"
      data-testid="save-problem"
      actions={
        <>
          {show === undefined ? null : (
            <Button size="small" onPress={show}>
              Show {node?.id ?? functionName}
            </Button>
          )}
          <Button
            size="small"
            variant="plain"
            onPress={() => documentStore.setState({ saveProblem: undefined })}
          >
            Dismiss
          </Button>
        </>
      }
    >
      <strong>The draft is refused.</strong> {functionName === undefined ? '' : `${functionName}: `}
      {reason === undefined ? problem.detail : `A condition is invalid. ${reason}.`}
    </Notice>
  );
}

function NewerOnServer() {
  const newer = useOpenDocument((open) => open.newer);
  const isUnsaved = useOpenDocument(hasUnsavedChanges);
  if (newer === undefined) return null;
  return (
    <Notice
      tone="warning"
      data-testid="newer-on-server"
      actions={
        <>
          <Button size="small" onPress={() => void compareWithNewer()}>
            Compare
          </Button>
          <Button size="small" onPress={keepMine}>
            Keep mine
          </Button>
          <Button size="small" onPress={takeNewer}>
            Take the server’s
          </Button>
        </>
      }
    >
      <strong>Changed elsewhere.</strong> The server has version {newer.version}, published after
      you began.{isUnsaved && ' Your changes are still here.'}
    </Notice>
  );
}

export function SaveNotices() {
  const problem = useSaveProblem();
  const isNewer = useOpenDocument((open) => open.newer !== undefined);
  const isAtRisk = useStore(draftStorage.atRisk, (keys) => keys.length > 0);
  if (problem === undefined && !isNewer && !isAtRisk) return null;
  return (
    <div className={styles['notices']}>
      {isAtRisk && (
        <Notice tone="danger" data-testid="storage-problem">
          <strong>Your changes are not kept in this browser.</strong> Its storage is full or
          forbidden. Publish before you close or reload this tab.
        </Notice>
      )}
      <NewerOnServer />
      {problem === undefined ? null : <SaveProblem problem={problem} />}
    </div>
  );
}
