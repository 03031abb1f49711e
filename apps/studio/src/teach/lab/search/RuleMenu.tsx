/** The menu *Rule*: what *Try to break it* looks for, and what it varies. */
import { type Experiment, offeredRules } from '@stormglass/contract/lab';
import { Check, ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { changeExperiment } from '../lab-store.ts';
import styles from '../Lab.module.css';

type Rule = NonNullable<Experiment['rule']>;

export const isOffered = ({ source }: Rule): boolean =>
  offeredRules.some((rule) => rule.source === source);

interface RuleMenuProps {
  readonly experiment: Experiment;
  /** The rule is *Both levels agree*, which is no part of the experiment. */
  readonly isAgreement: boolean;
  readonly onAgreement: (isChosen: boolean) => void;
  readonly onWrite: () => void;
}

export function RuleMenu({
  experiment: { rule, grain, mayCrash },
  isAgreement,
  onAgreement,
  onWrite,
}: RuleMenuProps) {
  // The user's own rule stays on offer while another is chosen.
  const [own, setOwn] = useState<Rule>();
  if (rule !== undefined && rule !== own && !isOffered(rule)) setOwn(rule);
  const pick = (picked: Rule | undefined) => () => {
    onAgreement(false);
    if (picked?.source !== rule?.source) changeExperiment({ rule: picked });
  };
  const ofRule = (offered: Rule) => ({
    id: offered.source,
    title: offered.title || 'The rule',
    run: pick(offered),
  });
  const option = (title: string, isOn: boolean, change: Partial<Experiment>) => ({
    id: title,
    title,
    icon: isOn && <Check size={14} aria-label="on" />,
    run: () => changeExperiment(change),
  });
  const items = [
    {
      id: 'anomaly',
      title: 'No anomaly',
      hint: 'Also tries a second run, and the other writers of its keys',
      run: pick(undefined),
    },
    ...(own ? [ofRule(own)] : []),
    ...offeredRules.map(ofRule),
    { id: 'agreement', title: 'Both levels agree', run: () => onAgreement(true) },
    { id: 'write', title: rule ? 'Edit the rule…' : 'Write a rule…', run: onWrite },
    option('Search only whole calls', grain === 'call', {
      grain: grain === 'call' ? undefined : 'call',
    }),
    option('Search only single accesses', grain === 'access', {
      grain: grain === 'access' ? undefined : 'access',
    }),
    option('Let one worker crash', mayCrash === true, { mayCrash: mayCrash !== true }),
  ];
  const chosen = isAgreement ? 'agreement' : (rule?.source ?? 'anomaly');
  const title = items.find(({ id }) => id === chosen)?.title;
  return (
    <Menu
      label="Rule"
      items={items}
      chosen={chosen}
      onChoose={(id) => items.find((item) => item.id === id)?.run()}
    >
      <Button size="large">
        <span className={styles['soft']}>Rule</span>{' '}
        <span className="ellipsis" title={title}>
          {title}
        </span>
        <ChevronDown size={15} aria-hidden />
      </Button>
    </Menu>
  );
}
