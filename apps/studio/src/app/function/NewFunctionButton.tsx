/** Asks for a name, creates the function, and opens its page. */
import { useState } from 'react';
import { useLocation } from 'wouter';
import { createFunction } from '../../author/library/create-function.ts';
import { functionAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';

export function NewFunctionButton({ isPrimary = false }: { readonly isPrimary?: boolean }) {
  const backend = useBackend();
  const [, navigate] = useLocation();
  const [typed, setTyped] = useState<string>();
  async function create(name: string) {
    const refusal = await createFunction(backend, name);
    if (refusal === undefined) navigate(functionAddress(name));
    return refusal;
  }
  return (
    <>
      <Button variant={isPrimary ? 'primary' : 'outline'} onPress={() => setTyped('')}>
        New function
      </Button>
      {typed !== undefined && (
        <ActionDialog
          title="New function"
          action="Create"
          perform={() => create(typed.trim())}
          onClose={() => setTyped(undefined)}
        >
          <Field
            label="Name"
            placeholder="square"
            isMono
            autoFocus
            value={typed}
            onChange={setTyped}
          />
        </ActionDialog>
      )}
    </>
  );
}
