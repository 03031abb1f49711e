/** The title, icon and colour of each kind of node. */
import {
  Code,
  Diff,
  Download,
  Globe,
  Hourglass,
  Inbox,
  type LucideIcon,
  Upload,
  Workflow,
} from 'lucide-react';

export interface Look {
  readonly title: string;
  readonly icon: LucideIcon;
  readonly tone: 'key' | 'web' | 'value' | 'flow' | 'code';
}

export const LOOKS = {
  get: { title: 'Get a key', icon: Upload, tone: 'key' },
  put: { title: 'Put a key', icon: Download, tone: 'key' },
  add: { title: 'Add to a number', icon: Diff, tone: 'value' },
  request: { title: 'HTTP request', icon: Globe, tone: 'web' },
  receive: { title: 'Fields of a request', icon: Inbox, tone: 'key' },
  wait: { title: 'Wait', icon: Hourglass, tone: 'flow' },
  function: { title: 'Function', icon: Code, tone: 'code' },
  dag: { title: 'Sub-DAG', icon: Workflow, tone: 'code' },
} as const satisfies Readonly<Record<string, Look>>;
