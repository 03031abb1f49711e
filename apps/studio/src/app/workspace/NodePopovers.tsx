/** Loads the popovers of outputs, ports and loops when the first of them opens. */
import { useInteraction } from '../../author/canvas/interaction-store.ts';
import { TypeAhead } from '../../base/ui/TypeAhead.tsx';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';

const OpenPopover = lazyComponent(
  async () => (await import('../../author/flow-forms/OpenPopover.tsx')).OpenPopover,
);

const GroupDialog = lazyComponent(
  async () => (await import('../../author/flow-forms/GroupDialog.tsx')).GroupDialog,
);

const TriggerDialog = lazyComponent(
  async () => (await import('../../author/triggers/TriggerDialog.tsx')).TriggerDialog,
);

export function NodePopovers() {
  const interaction = useInteraction((state) => state.interaction);
  if (interaction.kind === 'grouping')
    return (
      <Suspense fallback={<TypeAhead />}>
        <GroupDialog ids={interaction.ids} />
      </Suspense>
    );
  if (interaction.kind === 'adding-trigger' || interaction.kind === 'editing-trigger')
    return (
      <Suspense fallback={<TypeAhead />}>
        <TriggerDialog about={interaction} />
      </Suspense>
    );
  if (!('node' in interaction) || interaction.kind === 'renaming') return null;
  return (
    <Suspense fallback={<TypeAhead />}>
      <OpenPopover interaction={interaction} />
    </Suspense>
  );
}
