/**
 * Asks before a DAG, its functions and its triggers go back to an earlier publish, and says what that
 * changes.
 */
import {
  type ApiResult,
  getPublish,
  isConflict,
  listDags,
  restorePublish,
} from '@stormglass/client';
import { functionsCalledBy } from '@stormglass/core';
import { changeQuery } from '../../base/address/use-address-query.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useSnapshot } from '../../base/backend/queries.ts';
import { closeDocument } from '../../base/document/document-store.ts';
import { loadFunctions } from '../../base/document/function-store.ts';
import { namesText } from '../../base/text/phrases.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { WarningList } from '../../base/ui/WarningList.tsx';
import { type ForgottenItems, loadForgottenItems } from '../saving/forgotten-items.ts';
import { ForgottenNotices } from '../saving/ForgottenNotices.tsx';
import type { BundleImported } from '@stormglass/contract';
import styles from './Versions.module.css';

interface RestorePlan extends Pick<BundleImported, 'breaks' | 'dagWarnings'> {
  readonly lines: readonly string[];
  readonly forgotten: readonly ForgottenItems[];
}

async function loadPlan(
  backend: Backend,
  name: string,
  id: string,
): Promise<ApiResult<RestorePlan>> {
  const [preview, publish, dags] = await Promise.all([
    restorePublish(backend, name, id, { dryRun: true }),
    getPublish(backend, name, id),
    listDags(backend),
  ]);
  if (!preview.ok) return preview;
  if (!publish.ok) return publish;
  if (!dags.ok) return dags;
  const today = dags.value.find((dag) => dag.name === name) ?? publish.value.dag;
  const forgotten = await loadForgottenItems(backend, today, publish.value.dag);
  if (!forgotten.ok) return forgotten;
  const lineOf = (change: string) => (path: string) => {
    const [list, part = ''] = path.split('/');
    if (list === 'dags') return `The drawing ${change}.`;
    if (list === 'triggers') return `The trigger ${part} ${change}.`;
    const others = dags.value.filter(
      (dag) => dag.name !== name && functionsCalledBy(dag).includes(part),
    );
    const reach =
      others.length === 0 ? '' : `, also for ${namesText(others.map((dag) => dag.name))}`;
    return `The function ${part} ${change}${reach}.`;
  };
  const { updated, created, deleted = [], breaks, dagWarnings } = preview.value;
  const lines = [
    ...updated.map(lineOf('goes back')),
    ...created.map(lineOf('is created again')),
    ...deleted.map(lineOf('is deleted')),
  ];
  return { ok: true, value: { lines, breaks, dagWarnings, forgotten: forgotten.value } };
}

interface RestorePublishProps {
  readonly name: string;
  readonly id: string;
  /** The newest publish that the screen shows. */
  readonly newest: string;
  readonly onClose: () => void;
}

export function RestorePublish({ name, id, newest, onClose }: RestorePublishProps) {
  const backend = useBackend();
  const { value: plan, problem } = useSnapshot(['restore', name, id], () =>
    loadPlan(backend, name, id),
  );
  // The dialog opens with its list, so that nobody confirms what is not shown yet.
  if (plan === undefined && problem === undefined) return null;
  const { lines = [], forgotten = [], breaks = [], dagWarnings } = plan ?? {};
  const isHarmful = breaks.length + forgotten.length > 0;
  async function restore(): Promise<string | undefined> {
    const response = plan && (await restorePublish(backend, name, id, { newest }));
    if (response?.ok === true) {
      onClose();
      closeDocument();
      changeQuery({ from: undefined, to: undefined });
      await loadFunctions(backend);
    }
    await reloadQueries(backend);
    if (response === undefined) return 'Nothing has been restored.';
    if (response.ok) return undefined;
    return isConflict(response)
      ? 'Somebody else has published meanwhile, so nothing was restored. Check the list again.'
      : response.problem.detail;
  }
  return (
    <ActionDialog
      title={`Restore version ${id} of ${name}?`}
      action={isHarmful ? 'Restore anyway' : 'Restore'}
      variant={isHarmful ? 'danger' : 'primary'}
      perform={restore}
      onClose={onClose}
    >
      {problem !== undefined && <Notice tone="warning">{problem.detail}</Notice>}
      <ForgottenNotices forgotten={forgotten} />
      {plan !== undefined && lines.length === 0 && (
        <p>It equals what is published, so nothing changes.</p>
      )}
      {lines.length > 0 && (
        <>
          <ul className={styles['restored']} aria-label="What the restore changes">
            {lines.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
          <p>
            All of that is published together. The other versions, sub-DAGs, keys and your draft
            stay, and a paused trigger stays paused.
          </p>
        </>
      )}
      {breaks.length > 0 && (
        <Notice tone="warning">The parameters of that time do not fit {namesText(breaks)}.</Notice>
      )}
      {dagWarnings && <WarningList title="A DAG may not run as drawn" warnings={dagWarnings} />}
    </ActionDialog>
  );
}
