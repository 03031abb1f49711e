/** Loads the experiment of the DAG, function or run that the Lab's address names. */
import { getInvocation } from '@stormglass/client';
import { listedRunAddress, type Subject, subjectAddress } from '../../../base/address/addresses.ts';
import type { AddressQuery } from '../../../base/address/use-address-query.ts';
import type { Backend } from '../../../base/backend/backend.ts';
import { simulator } from '../../../base/backend/simulator/simulator.ts';
import type { OpenLab } from '../lab-store.ts';
import { dagExperiment } from './dag-experiment.ts';
import { replayPair } from './replay-pair.ts';
import { replayRun } from './replay-run.ts';
import { unwrapResponse, sourcesOf } from './sources.ts';
import { withServerData, withServerReplicas } from './with-server-data.ts';

export const subjectIn = ({ dag = '', function: alone }: AddressQuery): Subject =>
  alone === undefined ? { kind: 'dag', name: dag } : { kind: 'function', name: alone };

export async function loadAddressed(
  backend: Backend,
  { run, t, key, find, refused, with: other, ...named }: AddressQuery,
  signal: AbortSignal,
): Promise<Pick<OpenLab, 'experiment' | 'origin'>> {
  // Code from a link may have altered its worker, and must neither choose keys nor see their values.
  simulator.close();
  simulator.prepare();
  const sources = sourcesOf(backend, signal);
  if (run === undefined) {
    const subject = subjectIn(named);
    const withData = await withServerData(sources, await dagExperiment(backend, subject));
    const experiment = await withServerReplicas(sources, withData);
    const view = { mode: (['races', 'concurrent'] as const).find((mode) => mode === find) };
    return { experiment: { ...experiment, view }, origin: { editHref: subjectAddress(subject) } };
  }
  const status = await unwrapResponse(getInvocation(backend, run));
  const { experiment, report } = await (other === undefined || key === undefined
    ? replayRun(sources, status, t === undefined ? undefined : Number(t))
    : replayPair(sources, run, other, key, refused === undefined ? undefined : Number(refused)));
  return {
    experiment: { ...experiment, view: { ...experiment.view, key: experiment.view.key ?? key } },
    origin: {
      editHref: listedRunAddress(status),
      stepHref: listedRunAddress(status, { t: t ?? 'live', key }),
      report,
    },
  };
}
