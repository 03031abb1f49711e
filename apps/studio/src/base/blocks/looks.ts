/** The title, icon and colour of the nodes and chips that are no entry in the table of blocks. */
import { Code, Hourglass, Clock, Link, Lock, Zap, type LucideIcon, Workflow } from 'lucide-react';

export interface Look {
  readonly title: string;
  readonly icon: LucideIcon;
  readonly tone: 'start' | 'key' | 'web' | 'value' | 'flow' | 'code';
}

const REQUEST = { title: 'Fields of a request', icon: Zap, tone: 'key' } as const;

export const LOOKS = {
  receive: REQUEST,
  parts: REQUEST,
  run: { title: 'This run', icon: Clock, tone: 'code' },
  secret: { title: 'Secret', icon: Lock, tone: 'code' },
  link: { title: 'Link', icon: Link, tone: 'flow' },
  wait: { title: 'Wait', icon: Hourglass, tone: 'flow' },
  function: { title: 'Function', icon: Code, tone: 'code' },
  dag: { title: 'Sub-DAG', icon: Workflow, tone: 'code' },
} as const satisfies Readonly<Record<string, Look>>;
