/** `/runs/:id/why` opens Step with both runs of an anomaly, at the step that missed the other. */
import type { InvocationId } from '@stormglass/core';
import { Redirect } from 'wouter';
import { listedRunAddress } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { sideBySideAddress } from './findings.ts';
import { loadFindings } from './load-findings.ts';

export function WhyScreen({ invocation }: { readonly invocation: InvocationId }) {
  const backend = useBackend();
  const { key, present } = useAddressQuery();
  const { value, problem } = useRequest(['findings', invocation], () =>
    loadFindings(backend, invocation),
  );
  if (value === undefined)
    return (
      <Page title={problem?.title ?? 'Why?'} section="Runs">
        <RetryNotice problem={problem} />
        {problem === undefined && (
          <p role="status">Comparing it with the runs that ran at the same time…</p>
        )}
      </Page>
    );
  const finding = value.findings.find((candidate) => candidate.key === key) ?? value.findings[0];
  const alone = { t: finding?.seq ?? 'live', key: finding?.key ?? key, why: 1, present };
  const address = finding && sideBySideAddress(finding, { present });
  return <Redirect replace to={address ?? listedRunAddress(value.run, alone)} />;
}
