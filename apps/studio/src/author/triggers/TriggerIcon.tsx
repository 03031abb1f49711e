import { CalendarClock, Webhook } from 'lucide-react';

export function TriggerIcon({ isHttp }: { readonly isHttp: boolean }) {
  const Icon = isHttp ? Webhook : CalendarClock;
  return <Icon size={16} aria-hidden />;
}
