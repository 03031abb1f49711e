/** Copies a saved DAG with its functions, inputs and optionally its keys, and opens the copy. */
import { previewCopy, takeCopy } from '@stormglass/client';
import type { CopyMade, PersonDetail, SpaceDetail } from '@stormglass/contract';
import { useState } from 'react';
import { dagAddress } from '../address/addresses.ts';
import { useBackend } from '../backend/backend.ts';
import { useRequest } from '../backend/queries.ts';
import { useMayChange } from '../backend/use-rights.ts';
import { hasDraft } from '../document/open-document.ts';
import { formOf, openForm, storeForm } from '../document/run-form-store.ts';
import { typedTexts } from '../run/form/invocation-form.ts';
import { draftStorageOf } from '../storage/draft-storage.ts';
import { countText } from '../text/format-amount.ts';
import { ActionDialog } from '../ui/ActionDialog.tsx';
import { Button } from '../ui/Button.tsx';
import { Dialog } from '../ui/Dialog.tsx';
import { Notice } from '../ui/Notice.tsx';
import { Select } from '../ui/Select.tsx';
import { addressIn, sizeText, spaceTitle } from './space-texts.ts';
import { useSpaces } from './use-spaces.ts';
import styles from './Spaces.module.css';

interface CopyDialogProps {
  readonly dag: string;
  readonly onClose: () => void;
}

interface CopyFormProps extends CopyDialogProps {
  readonly source: string;
  readonly targets: readonly [SpaceDetail, ...SpaceDetail[]];
  readonly person: PersonDetail | undefined;
}

/** The copy gets the inputs typed in this browser, or else those of the original's newest run. */
function copyInputs(dag: string, target: string, copy: CopyMade): void {
  openForm(dag);
  const form = formOf(dag);
  const texts = form.texts.size > 0 ? form.texts : typedTexts(copy.arguments ?? {});
  storeForm(
    draftStorageOf(() => target),
    copy.dag,
    { ...form, texts },
  );
}

function CopyForm({ dag, source, targets, person, onClose }: CopyFormProps) {
  const backend = useBackend();
  const [target, setTarget] = useState(targets[0].space);
  const [hasData, setHasData] = useState(false);
  const isUnsaved = useMayChange() && hasDraft(dag);
  const from = { space: source, dag };
  const { value: preview, problem } = useRequest(['copy', target, dag], () =>
    previewCopy(backend, target, { from, data: true }),
  );
  const staying = preview?.changedKeys?.length ?? 0;
  async function copy() {
    const response = await takeCopy(backend, target, { from, data: hasData });
    if (!response.ok) return response.problem.detail;
    copyInputs(dag, target, response.value);
    location.assign(addressIn(target, person, dagAddress(response.value.dag)));
    return undefined;
  }
  return (
    <ActionDialog
      title={`Take a copy of ${dag}`}
      action="Take a copy"
      perform={copy}
      onClose={onClose}
    >
      <p>
        Its functions and inputs come along
        {targets.length === 1 && target === person?.space && ' to your space'}.
        {preview !== undefined && preview.dag !== dag && ` The copy is called ${preview.dag}.`}
      </p>
      {(targets.length > 1 || target !== person?.space) && (
        <Select
          label="Into"
          choices={targets.map((space) => ({ id: space.space, label: spaceTitle(space, person) }))}
          value={target}
          onChange={setTarget}
        />
      )}
      {preview?.keys === 0 && staying > 0 ? (
        <Notice tone="info">
          Its data is not copied: that space already has its {countText(staying, 'key')}, and
          nothing is overwritten.
        </Notice>
      ) : preview?.keys === 0 ? (
        <p>There are no keys to copy.</p>
      ) : (
        <label className={styles['option']}>
          <input
            type="checkbox"
            checked={hasData}
            onChange={(event) => setHasData(event.target.checked)}
          />
          with its data
          {preview && ` (${countText(preview.keys, 'key')}, ${sizeText(preview.bytes)})`}
        </label>
      )}
      {hasData && staying > 0 && preview?.keys !== 0 && (
        <Notice tone="info">
          Nothing is overwritten: that space already has {countText(staying, 'key')} with a
          different value.
        </Notice>
      )}
      {isUnsaved && <Notice tone="warning">Your draft is not copied. Publish it first.</Notice>}
      {problem !== undefined && <Notice tone="warning">{problem.detail}</Notice>}
    </ActionDialog>
  );
}

export function CopyDialog({ dag, onClose }: CopyDialogProps) {
  const { person, spaces, current, problem } = useSpaces();
  const [first, ...others] = spaces.filter((space) => space.mayChange && space !== current);
  if (current !== undefined && first !== undefined) {
    return (
      <CopyForm
        dag={dag}
        source={current.space}
        targets={[first, ...others]}
        person={person}
        onClose={onClose}
      />
    );
  }
  return (
    <Dialog
      title="No copy can be taken now"
      isOpen={problem !== undefined || spaces.length > 0}
      onClose={onClose}
      actions={<Button onPress={onClose}>Close</Button>}
    >
      {problem?.detail ?? 'You have no other space that you may change.'}
    </Dialog>
  );
}
