/** All functions of the space, with their users and their health. */
import { Link } from 'wouter';
import { functionAddress } from '../../base/address/addresses.ts';
import { useFunctions } from '../../base/document/function-store.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { FilterField } from '../../base/page/FilterField.tsx';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { FunctionTable } from '../../inspect/health/FunctionTable.tsx';
import { HealthNotice } from '../../inspect/health/HealthNotice.tsx';
import { Panel, PanelNote } from '../../inspect/health/Panel.tsx';
import { useDefinitions } from '../../inspect/health/use-definitions.ts';
import { useUsage } from '../../inspect/health/use-usage.ts';
import { useHealth } from '../../base/backend/use-health.ts';
import { NewFunctionButton } from './NewFunctionButton.tsx';
import { blockOfSource } from '../../base/document/block-versions.ts';
import page from '../../base/page/Page.module.css';

export function FunctionsScreen() {
  const [definitions, health] = [useDefinitions(), useHealth()];
  const usage = useUsage();
  const mayChange = useMayChange();
  const { find = '' } = useAddressQuery();
  const found = definitions.functions?.filter(({ name }) =>
    name.toLowerCase().includes(find.toLowerCase()),
  );
  const unpublished = [...useFunctions(({ drafts }) => drafts).values()]
    .flatMap(
      (draft) => (blockOfSource(draft.source) === undefined && draft.unpublished?.name) || [],
    )
    .filter((name) => definitions.functions?.every((fn) => fn.name !== name));
  return (
    <Page
      title="Functions"
      section="Functions"
      hasOwnHeading
      actions={mayChange && <NewFunctionButton isPrimary />}
    >
      <h1 className={page['title']}>Functions</h1>
      <RetryNotice problem={definitions.problem} />
      <HealthNotice health={health} />
      {found && (
        <Panel
          title={countText(found.length, 'function')}
          aside={
            <FilterField
              label="Find a function"
              placeholder="Find a function"
              isLabelHidden
              value={find}
              parse={(text) => ({ find: text.trim() || undefined })}
            />
          }
        >
          {unpublished.map((name) => (
            <PanelNote key={name}>
              <Link href={functionAddress(name)}>{name}</Link> is a draft in this browser, and not
              published yet.
            </PanelNote>
          ))}
          {found.length > 0 ? (
            <>
              <FunctionTable
                functions={found}
                definitions={definitions}
                health={health}
                usage={usage}
              />
              {usage.note !== undefined && <PanelNote>{usage.note}</PanelNote>}
            </>
          ) : (
            <PanelNote>
              {find === ''
                ? 'A function runs alone, as a node of a DAG, or behind an endpoint.'
                : 'No function name contains this.'}
            </PanelNote>
          )}
        </Panel>
      )}
    </Page>
  );
}
