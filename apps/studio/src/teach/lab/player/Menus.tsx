/** The menus *Order* and *Add a run*. */
import type { Experiment } from '@stormglass/contract/lab';
import { scheduleLines } from '@stormglass/contract/lab';
import { ChevronDown, Plus } from 'lucide-react';
import { useStore } from 'zustand';
import { countText } from '../../../base/text/format-amount.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { changeView, labStore, selectInterleaving } from '../lab-store.ts';
import { type Find, findsOf, type LabSearch } from '../search/lab-search.ts';
import { commands } from '../../../base/ui/commands.ts';

interface OrderMenuProps {
  readonly search: LabSearch | undefined;
  readonly onFind: (find: Find) => void;
}

/** Every order that was played, and every find. */
export function OrderMenu({ search, onFind }: OrderMenuProps) {
  const { ways: interleavings = [], wayIndex: interleavingIndex = 0 } =
    useStore(labStore, ({ open }) => open) ?? {};
  const items = [
    ...interleavings.map(({ schedule }, index) => ({
      id: `${index}`,
      title: `Order ${index + 1}`,
      hint:
        countText(scheduleLines(schedule).length, 'step') +
        (search?.opened.has(schedule) ? ', found by the search' : ''),
      run: () => selectInterleaving(index),
    })),
    ...findsOf(search).map((find) => ({
      id: `find ${find.id}`,
      title: find.title,
      hint: 'Play this find',
      run: () => onFind(find),
    })),
  ];
  return (
    <Menu
      label="Orders"
      items={items}
      chosen={`${interleavingIndex}`}
      onChoose={(id) => items.find((item) => item.id === id)?.run()}
    >
      <Button variant="plain">
        Order {interleavingIndex + 1}
        <ChevronDown size={15} aria-hidden />
      </Button>
    </Menu>
  );
}

export function AddRunMenu({
  experiment,
  onAdd,
}: {
  readonly experiment: Experiment;
  readonly onAdd: () => void;
}) {
  const items = [
    { id: 'one', title: 'Another run…', hint: 'The same again, or a rival that writes its keys' },
    {
      id: 'many',
      title: commands['lab-concurrent'].title,
      hint: `Up to 40 runs of ${experiment.dag.name}`,
    },
  ];
  return (
    <Menu
      label="Add a run"
      items={items}
      onChoose={(id) => (id === 'one' ? onAdd() : changeView({ mode: 'concurrent' }))}
    >
      <Button>
        <Plus size={15} aria-hidden />
        Add a run
      </Button>
    </Menu>
  );
}
