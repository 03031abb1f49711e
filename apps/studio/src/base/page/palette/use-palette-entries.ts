/**
 * The entries of the palette for the screen as it is now.
 */
import { getCluster, listDags } from '@stormglass/client';
import type { DagName, WorkerId } from '@stormglass/core';
import { use, useEffect, useMemo, useState } from 'react';
import { useLocation } from 'wouter';
import { withBase } from '../../address/base-path.ts';
import { BackendContext } from '../../backend/backend.ts';
import { chooseTheme, themeChoices } from '../../design/theme.ts';
import {
  dagAddress,
  NODES_ADDRESS,
  runsAddress,
  SCALING_ADDRESS,
  SETTINGS_ADDRESS,
  workerAddress,
} from '../../address/addresses.ts';
import { type CommandId, commandIds, commands, offeredCommands } from '../../ui/commands.ts';
import type { PaletteEntry, ScreenEntries } from './palette-entries.ts';

/** Commands that make sense only as key presses; the palette omits them. */
const STEPS: ReadonlySet<CommandId> = new Set<CommandId>([
  'palette',
  'downstream',
  'upstream',
  'above',
  'below',
  'nudge-right',
  'nudge-left',
  'nudge-up',
  'nudge-down',
  'next-region',
  'previous-region',
  'escape',
  'choose',
]);

const themeTitles = { system: 'Theme as the system', light: 'Light theme', dark: 'Dark theme' };

const commandEntries = (): readonly PaletteEntry[] =>
  commandIds.flatMap((id) => {
    const run = offeredCommands().get(id);
    if (run === undefined || STEPS.has(id)) return [];
    return [{ kind: 'command', title: commands[id].title, keys: commands[id].keys[0], run }];
  });

const themeEntries: readonly PaletteEntry[] = themeChoices.map((choice) => ({
  kind: 'theme' as const,
  title: themeTitles[choice],
  run: () => chooseTheme(choice),
}));

const markedRuns = {
  stale: 'Runs with a stale read',
  siblings: 'Runs with siblings',
  restarted: 'Runs with a restart',
};

/** The names of all DAGs and workers, asked for when the palette opens. */
function useNames() {
  const backend = use(BackendContext);
  const [names, setNames] = useState<readonly DagName[]>([]);
  const [workers, setWorkers] = useState<readonly WorkerId[]>([]);
  useEffect(() => {
    if (backend === undefined) return;
    void listDags(backend).then((response) => {
      if (response.ok) setNames(response.value.map(({ name }) => name));
    });
    void getCluster(backend).then((response) => {
      if (response.ok) setWorkers(response.value.workers.map(({ id }) => id));
    });
  }, [backend]);
  return { names, workers };
}

export function usePaletteEntries(entries: ScreenEntries | undefined): readonly PaletteEntry[] {
  const [path, navigate] = useLocation();
  const { names, workers } = useNames();
  const hasServer = use(BackendContext) !== undefined;
  return useMemo(
    () => [
      ...commandEntries(),
      ...(entries?.() ?? []),
      ...(hasServer
        ? [
            { kind: 'place' as const, title: 'All functions', run: () => navigate('/functions') },
            { kind: 'place' as const, title: 'Manual', run: () => navigate('/manual') },
            { kind: 'place' as const, title: 'All runs', run: () => navigate('/runs') },
            { kind: 'place' as const, title: 'All keys', run: () => navigate('/keys') },
            { kind: 'place' as const, title: 'All triggers', run: () => navigate('/triggers') },
            {
              kind: 'place' as const,
              title: 'Settings: outbound hosts, secrets and API keys',
              run: () => navigate(SETTINGS_ADDRESS),
            },
            { kind: 'place' as const, title: 'Cluster: nodes', run: () => navigate(NODES_ADDRESS) },
            {
              kind: 'place' as const,
              title: 'Cluster: scaling',
              run: () => navigate(SCALING_ADDRESS),
            },
            { kind: 'place' as const, title: 'Lab', run: () => navigate('/lab') },
            {
              kind: 'place' as const,
              title: 'Lessons',
              run: () => location.assign(withBase('/learn')),
            },
            ...Object.entries(markedRuns).map(([mark, title]) => ({
              kind: 'place' as const,
              title,
              run: () => navigate(runsAddress({ [mark]: true })),
            })),
            ...workers.map((id) => ({
              kind: 'place' as const,
              title: `Worker ${id} and its cache`,
              run: () => navigate(workerAddress(id)),
            })),
            { kind: 'DAG' as const, title: 'All DAGs', run: () => navigate('/') },
          ]
        : []),
      ...names
        .filter((name) => dagAddress(name) !== path)
        .map((name) => ({
          kind: 'DAG' as const,
          title: `Open ${name}`,
          run: () => navigate(dagAddress(name)),
        })),
      ...themeEntries,
    ],
    [entries, hasServer, names, navigate, path, workers],
  );
}
