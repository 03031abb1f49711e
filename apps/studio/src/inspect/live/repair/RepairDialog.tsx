/** The repairs of a lost update in a dialog, for a screen that shows one run of any age. */
import { getDag } from '@stormglass/client';
import type { DagDetail, InvocationStatus } from '@stormglass/contract';
import type { Repair } from '@stormglass/functions/repair';
import { useEffect } from 'react';
import { useLocation } from 'wouter';
import { editAddress, functionAddress, liveAddress } from '../../../base/address/addresses.ts';
import { useBackend } from '../../../base/backend/backend.ts';
import { useRequest } from '../../../base/backend/queries.ts';
import { useMayChange } from '../../../base/backend/use-rights.ts';
import {
  documentStore,
  useDocument,
  useOpenDocument,
} from '../../../base/document/document-store.ts';
import { fromDagBody, toDagDetail } from '../../../base/document/document.ts';
import { openDocument } from '../../../base/document/open-document.ts';
import { lostUpdateRemedy } from '../../../base/text/levels.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import { placeNodes } from '../use-draft.ts';
import { RepairList } from './RepairList.tsx';
import { useRepairs } from './use-repairs.ts';
import { commands } from '../../../base/ui/commands.ts';

interface RepairDialogProps {
  readonly run: InvocationStatus;
  readonly lostKey: string;
  /** The node whose put has missed the other run's. */
  readonly node: string;
  readonly onClose: () => void;
}

const NOTES: Readonly<Partial<Record<Repair['kind'], string>>> = {
  serializable: `The draft is now Serializable: of two such runs, one restarts. Try ${commands['run-two'].title}.`,
  update: `The draft now uses cloud.update: of two such runs, one restarts. Try ${commands['run-two'].title}.`,
};

const COUNT_NOTE = `The draft now counts: the store adds up what all runs merge. Try ${commands['run-two'].title}.`;

function Repairs({ run, lostKey, node, dag }: RepairDialogProps & { readonly dag: DagDetail }) {
  const [, navigate] = useLocation();
  const { offer, problem } = useRepairs(dag, { key: lostKey, node });
  if (offer === undefined) return <p>{problem?.detail ?? 'Reading the code…'}</p>;
  function show(repair: Repair | 'count') {
    if (repair === 'count') return navigate(editAddress(dag.name), { state: COUNT_NOTE });
    const { kind, draft } = repair;
    // A repair by hand is a link.
    if (draft === undefined) return;
    if (run.function !== undefined) navigate(functionAddress(run.function));
    // Live compares a draft with the published runs.
    else if (run.isDraft === true) navigate(editAddress(dag.name), { state: NOTES[kind] ?? '' });
    else navigate(liveAddress(dag.name));
  }
  if (run.function === undefined)
    return <RepairList dag={dag.name} offer={offer} lostKey={lostKey} onApplied={show} />;
  const repairs = offer.repairs.filter(({ kind }) => kind !== 'serializable');
  return (
    <>
      <RepairList
        dag=""
        offer={{ ...offer, repairs, node: undefined }}
        lostKey={lostKey}
        onApplied={show}
      />
      <p>
        Or run it at Serializable. A function has no level of its own: its caller or its trigger
        names one.
      </p>
    </>
  );
}

/** A repair changes the editor's draft, so the DAG is opened first. */
function RepairsOfDag({ name, ...props }: RepairDialogProps & { readonly name: string }) {
  const backend = useBackend();
  const status = useOpenDocument((open) => (open.name === name ? open.phase.status : 'closed'));
  const isPublished = useOpenDocument((open) => open.saved !== undefined);
  const document = useDocument();
  useEffect(() => {
    const open = documentStore.getState();
    if (open.name !== name || open.phase.status !== 'open')
      void openDocument(backend, name, placeNodes);
  }, [backend, name]);
  const isAsked = status === 'open' && isPublished;
  const { value: published, problem } = useRequest<DagDetail | null>(
    ['repaired DAG', name, isAsked],
    async () => (isAsked ? getDag(backend, name) : { ok: true, value: null }),
  );
  if (status === 'missing' || status === 'moved' || status === 'unreachable')
    return <p>{name} cannot be opened: it is gone, or is a draft in another browser.</p>;
  if (status !== 'open' || published === undefined)
    return <p>{problem?.detail ?? 'Reading the code…'}</p>;
  const dag =
    published ?? toDagDetail({ ...document, consistency: props.run.consistency }, name, 0);
  return <Repairs {...props} dag={dag} />;
}

export function RepairDialog(props: RepairDialogProps) {
  const { run, lostKey, node, onClose } = props;
  const alone = fromDagBody({ nodes: [{ id: node, function: run.function ?? node }] });
  const repairs =
    run.dag === undefined ? (
      <Repairs {...props} dag={toDagDetail(alone, '', 0)} />
    ) : (
      <RepairsOfDag {...props} name={run.dag} />
    );
  return (
    <Dialog
      title={`Repair the updates of ${lostKey}`}
      isOpen
      onClose={onClose}
      actions={<Button onPress={onClose}>Close</Button>}
    >
      {useMayChange() ? repairs : <p>{lostUpdateRemedy}</p>}
    </Dialog>
  );
}
