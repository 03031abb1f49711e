/** The headline and the warnings of a search. Pure. */
import { blindSpotsText, searchCaveats, searchText } from '@stormglass/contract/lab';
import { blindSpotsOf, racesHeadline } from '@stormglass/lab/races';
import { countText } from '../../../base/text/format-amount.ts';
import type { LabSearch } from './lab-search.ts';

export function searchHeadline({
  kind,
  status,
  experiment,
  levels,
  report,
  tried = 0,
  problem,
}: LabSearch): string {
  const stopped = status === 'stopped' ? 'Stopped. ' : '';
  if (problem !== undefined) return 'The search could not continue.';
  if (report !== undefined) {
    const sum = report.trials.reduce((all, { result }) => all + (result?.tried ?? 0), 0);
    const isLooking = status === 'searching' && report.races.length === 0 && sum > 0;
    return isLooking
      ? `${countText(sum, 'order')} tried. No anomaly so far.`
      : racesHeadline(report);
  }
  if (kind === 'levels')
    return `${stopped}The levels agree in ${countText(tried, 'order')} drawn at random${status === 'searching' ? ' so far' : ', which may not be all'}.`;
  const result = levels[experiment.level];
  if (result === undefined)
    return status === 'stopped' ? 'Stopped before the first order.' : 'Trying the first order…';
  return (result.status === 'searching' ? stopped : '') + searchText(result);
}

export function warningsOf({ experiment, levels, report, problem }: LabSearch): string[] {
  const own = levels[experiment.level];
  const blindSpots = report ? blindSpotsOf(report) : [];
  const ofTrials = (report?.trials ?? []).flatMap((trial) => [
    ...(trial.problem === undefined ? [] : [trial.problem]),
    ...(trial.result?.isConcurrent === true
      ? searchCaveats({ ...trial.result, blindSpots: undefined })
      : []),
  ]);
  return [
    ...new Set([
      ...(problem === undefined ? [] : [problem]),
      ...(own ? searchCaveats(own) : []),
      ...(blindSpots.length > 0 ? [blindSpotsText(blindSpots)] : []),
      ...ofTrials,
      ...(report?.omissions ?? []),
    ]),
  ];
}
