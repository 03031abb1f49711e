/** The title and the icon of each kind of trigger. */
import { BellRing, Clock, Database, Zap } from 'lucide-react';
import type { TriggerKind } from './trigger-texts.ts';

export const TRIGGER_LOOKS = {
  http: { title: 'Endpoint', icon: Zap, tone: 'start' },
  schedule: { title: 'Schedule', icon: Clock, tone: 'start' },
  key: { title: 'Key trigger', icon: Database, tone: 'start' },
  failure: { title: 'Failure trigger', icon: BellRing, tone: 'start' },
} as const;

export function TriggerIcon({ kind }: { readonly kind: TriggerKind }) {
  const Icon = TRIGGER_LOOKS[kind].icon;
  return <Icon size={16} aria-hidden />;
}

/** The items of a menu that adds a trigger. */
export const TRIGGER_KINDS = (['http', 'schedule', 'key', 'failure'] as const).map((id) => ({
  id,
  title: id === 'http' ? 'HTTP endpoint' : TRIGGER_LOOKS[id].title,
  icon: <TriggerIcon kind={id} />,
}));
