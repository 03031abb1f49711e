import { BellRing, CalendarClock, Database, Webhook } from 'lucide-react';
import type { TriggerKind } from './trigger-texts.ts';

const ICONS = { http: Webhook, schedule: CalendarClock, key: Database, failure: BellRing };

export function TriggerIcon({ kind }: { readonly kind: TriggerKind }) {
  const Icon = ICONS[kind];
  return <Icon size={16} aria-hidden />;
}
