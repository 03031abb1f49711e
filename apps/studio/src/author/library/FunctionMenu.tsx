/** A function's menu: versions, triggers, rename and delete. A new function has only its name to change. */
import { ifUnchanged, isConflict, renameFunction, type Seen } from '@stormglass/client';
import type { FunctionName } from '@stormglass/core';
import { Ellipsis } from 'lucide-react';
import { useState } from 'react';
import { navigate } from 'wouter/use-browser-location';
import { inThisSpace, withoutSpace } from '../../base/address/space-address.ts';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { IconButton } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { documentStore } from '../../base/document/document-store.ts';
import { functionAddress, triggersAddress, versionsAddress } from '../../base/address/addresses.ts';
import {
  forgetFunction,
  functionStoreOf,
  setDraft,
  unpublishedOf,
  useFunctions,
} from '../../base/document/function-store.ts';
import { catchUp } from '../saving/catch-up.ts';
import { followFunctionRename } from '../../base/document/follow-function-rename.ts';
import { draftOf } from '../saving/function-drafts.ts';
import { serialize } from '../saving/serialize.ts';
import { nameErrorOf } from './create-function.ts';
import { DeleteFunction } from './DeleteFunction.tsx';

const items = [
  { id: 'versions', title: 'Versions' },
  { id: 'triggers', title: 'Triggers' },
  { id: 'rename', title: 'Rename the function…' },
  { id: 'delete', title: 'Delete the function…' },
] as const;

function renameUnpublished(backend: Backend, from: FunctionName, to: FunctionName) {
  const draft = draftOf(backend, from);
  if (to === from || draft?.unpublished === undefined) return undefined;
  const error = nameErrorOf(backend, to);
  if (error !== undefined) return error;
  setDraft(backend, to, { ...draft, unpublished: { ...draft.unpublished, name: to } });
  followFunctionRename(backend, from, to);
  if (withoutSpace(location.pathname) === functionAddress(from))
    navigate(inThisSpace(functionAddress(to)), { replace: true });
  forgetFunction(backend, from);
  return undefined;
}

async function rename(
  backend: Backend,
  from: FunctionName,
  to: FunctionName,
  seen: Seen,
): Promise<string | undefined> {
  if (unpublishedOf(functionStoreOf(backend).getState(), from) !== undefined)
    return renameUnpublished(backend, from, to);
  if (to === from) return undefined;
  const response = await renameFunction(backend, from, to, ifUnchanged(seen));
  if (response.ok) followFunctionRename(backend, from, to);
  await catchUp(backend);
  if (isConflict(response)) return `Somebody else just changed ${from}. Rename it anyway?`;
  return response.ok ? undefined : response.problem.detail;
}

export function FunctionMenu({ name }: { readonly name: FunctionName }) {
  const backend = useBackend();
  const summary = useFunctions((state) => state.functions?.get(name));
  const [wanted, setWanted] = useState<string>();
  const [isDeleting, setDeleting] = useState(false);
  const isNew = useFunctions((state) => unpublishedOf(state, name) !== undefined);
  return (
    <>
      <Menu
        label={`Function ${name}`}
        items={items.filter(({ id }) => !isNew || id === 'rename')}
        onChoose={(id) => {
          const isBesideDag = withoutSpace(location.pathname).startsWith('/d/');
          const query = isBesideDag ? { dag: documentStore.getState().name } : {};
          if (id === 'rename') setWanted(name);
          else if (id === 'delete') setDeleting(true);
          else if (id === 'versions')
            navigate(inThisSpace(versionsAddress('function', name, query)));
          else navigate(inThisSpace(triggersAddress({ kind: 'function', name }, query)));
        }}
      >
        <IconButton label="Versions and name" data-testid="function-menu">
          <Ellipsis size={16} aria-hidden />
        </IconButton>
      </Menu>
      {isDeleting && summary && (
        <DeleteFunction summary={summary} onClose={() => setDeleting(false)} />
      )}
      {wanted !== undefined && (
        <ActionDialog
          title={`Rename ${name}`}
          action="Rename"
          perform={() => serialize(() => rename(backend, name, wanted.trim(), summary))}
          onClose={() => setWanted(undefined)}
        >
          <Field
            label="New name"
            autoFocus
            isSelectedAtFirst
            isMono
            value={wanted}
            onChange={setWanted}
            hint={
              isNew
                ? 'The nodes that call it are updated.'
                : 'It keeps its versions and runs, and the DAGs that call it are updated.'
            }
          />
        </ActionDialog>
      )}
    </>
  );
}
