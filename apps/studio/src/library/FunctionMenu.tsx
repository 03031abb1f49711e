/** What can be done with a function besides editing its code: its versions, and renaming it. */
import type { FunctionName } from '@stormglass/core';
import { Ellipsis } from 'lucide-react';
import { useState } from 'react';
import { navigate } from 'wouter/use-browser-location';
import { placeNodes } from '../canvas/tidy.ts';
import { ActionDialog } from '../design/primitives/ActionDialog.tsx';
import { IconButton } from '../design/primitives/Button.tsx';
import { Field } from '../design/primitives/Field.tsx';
import { Menu } from '../design/primitives/Menu.tsx';
import { documentStore } from '../document/document-store.ts';
import { followFunctionRename } from '../document/follow-function-rename.ts';
import { openDocument } from '../document/open-document.ts';
import { selectFunction } from '../document/selection-store.ts';
import { versionsAddress } from '../versions/versions-address.ts';
import { moveFunction } from './function-store.ts';

const items = [
  { id: 'versions', title: 'Versions' },
  { id: 'rename', title: 'Rename the function…' },
] as const;

async function rename(from: FunctionName, to: FunctionName): Promise<string | undefined> {
  if (to === from) return undefined;
  const answer = await moveFunction(from, to);
  if (!answer.ok) return answer.problem.detail;
  followFunctionRename(from, to);
  await openDocument(documentStore.getState().name, placeNodes);
  selectFunction(to);
  return undefined;
}

export function FunctionMenu({ name }: { readonly name: FunctionName }) {
  const [wanted, setWanted] = useState<string>();
  return (
    <>
      <Menu
        label={`Function ${name}`}
        items={items}
        onChoose={(id) => {
          if (id === 'rename') setWanted(name);
          else navigate(versionsAddress('function', name, { dag: documentStore.getState().name }));
        }}
      >
        <IconButton label="Versions and name" data-testid="function-menu">
          <Ellipsis size={16} aria-hidden />
        </IconButton>
      </Menu>
      {wanted !== undefined && (
        <ActionDialog
          title={`Rename ${name}`}
          action="Rename"
          perform={() => rename(name, wanted.trim())}
          onClose={() => setWanted(undefined)}
        >
          <Field
            label="New name"
            autoFocus
            isMono
            value={wanted}
            onChange={setWanted}
            hint="Its versions and runs go along, and the DAGs that call it are updated."
          />
        </ActionDialog>
      )}
    </>
  );
}
