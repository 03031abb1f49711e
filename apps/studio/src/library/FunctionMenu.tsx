/** A function's menu: versions and rename. */
import type { FunctionName } from '@stormglass/core';
import { Ellipsis } from 'lucide-react';
import { useState } from 'react';
import { navigate } from 'wouter/use-browser-location';
import { ActionDialog } from '../design/primitives/ActionDialog.tsx';
import { IconButton } from '../design/primitives/Button.tsx';
import { Field } from '../design/primitives/Field.tsx';
import { Menu } from '../design/primitives/Menu.tsx';
import { documentStore } from '../document/document-store.ts';
import { versionsAddress } from '../versions/versions-address.ts';
import { useFunctions } from './function-store.ts';
import { renameFunction } from '../api/functions.ts';
import { isConflict, type Seen } from '../api/precondition.ts';
import { catchUp } from '../saving/catch-up.ts';
import { followFunctionRename } from '../document/follow-function-rename.ts';
import { inTurn } from '../saving/in-turn.ts';

const items = [
  { id: 'versions', title: 'Versions' },
  { id: 'rename', title: 'Rename the function…' },
] as const;

async function rename(
  from: FunctionName,
  to: FunctionName,
  seen: Seen,
): Promise<string | undefined> {
  if (to === from) return undefined;
  const answer = await renameFunction(from, to, seen);
  if (answer.ok) followFunctionRename(from, to);
  await catchUp();
  if (isConflict(answer)) return `Somebody else has just changed ${from}. Rename it all the same?`;
  return answer.ok ? undefined : answer.problem.detail;
}

export function FunctionMenu({ name }: { readonly name: FunctionName }) {
  const summary = useFunctions((state) => state.functions?.get(name));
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
          perform={() => inTurn(() => rename(name, wanted.trim(), summary))}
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
