/**
 * `GET /api/v1/usage/functions`: the calls and the time of each function, added up over all machines.
 */
import { getFunctionUsageRoute } from '@stormglass/contract';
import { compareTexts } from '@stormglass/core';
import { sumOfUses } from '@stormglass/node';
import { askAllMachines, LIST_USE, machineIdsOf } from '../../adapters/cluster/machine-calls.ts';
import { json } from '../../http/answer.ts';
import { type Endpoint, endpoint } from '../../http/endpoint.ts';
import type { ServerContext } from './server-context.ts';

export const functionUsageRoute = ({ cluster }: ServerContext): Endpoint =>
  endpoint({
    ...getFunctionUsageRoute,
    tokenNeeds: 'read',
    tag: 'Functions',
    summary: 'The calls, attempts and seconds of each function',
    description:
      'Every call counts, whether or not its run is traced, including calls in DAGs, drafts ' +
      'and dry runs. The figures are kept in memory, so they are reset when a machine starts.',
    answers: { 200: { description: 'The totals.' } },
    problems: [],
    handle: async () => {
      const answers = await askAllMachines(cluster, LIST_USE, cluster.space);
      const silentMachines = machineIdsOf(cluster).filter((id) => !answers.has(id));
      const reports = [...answers.values()];
      const byName = Map.groupBy(
        reports.flatMap(({ functions }) => functions),
        ({ name }) => name,
      );
      const functions = Array.from(byName.values(), (uses) => uses.reduce(sumOfUses))
        .toSorted((a, b) => b.computingUs - a.computingUs || compareTexts(a.name, b.name))
        .map(({ name, calls, attempts, computingUs, storageUs, outsideUs }) => ({
          name,
          calls,
          attempts,
          computingSeconds: computingUs / 1e6,
          storageSeconds: storageUs / 1e6,
          outsideSeconds: outsideUs / 1e6,
        }));
      return json(200, {
        since: new Date(Math.min(...reports.map(({ sinceMs }) => sinceMs))).toISOString(),
        functions,
        ...(silentMachines.length > 0 && { silentMachines }),
      });
    },
  });
