/** The title, icon and colour of each kind of node. */
import {
  Code,
  Diff,
  Download,
  Globe,
  Hourglass,
  Braces,
  Clock,
  Copy,
  Link,
  Lock,
  Reply,
  Split,
  StepForward,
  Zap,
  type LucideIcon,
  Upload,
  Workflow,
} from 'lucide-react';

export interface Look {
  readonly title: string;
  readonly icon: LucideIcon;
  readonly tone: 'start' | 'key' | 'web' | 'value' | 'flow' | 'code';
}

const EACH = { title: 'For each', icon: Copy, tone: 'flow' } as const;
const REQUEST = { title: 'Fields of a request', icon: Zap, tone: 'key' } as const;

export const LOOKS = {
  get: { title: 'Get a key', icon: Upload, tone: 'key' },
  put: { title: 'Put a key', icon: Download, tone: 'key' },
  add: { title: 'Add to a number', icon: Diff, tone: 'value' },
  request: { title: 'HTTP request', icon: Globe, tone: 'web' },
  make: { title: 'Make a value', icon: Braces, tone: 'value' },
  if: { title: 'If', icon: Split, tone: 'flow' },
  each: EACH,
  row: EACH,
  count: EACH,
  respond: { title: 'Respond', icon: Reply, tone: 'start' },
  resume: { title: 'Resume a run', icon: StepForward, tone: 'flow' },
  receive: REQUEST,
  parts: REQUEST,
  run: { title: 'This run', icon: Clock, tone: 'code' },
  secret: { title: 'Secret', icon: Lock, tone: 'code' },
  link: { title: 'Link', icon: Link, tone: 'flow' },
  wait: { title: 'Wait', icon: Hourglass, tone: 'flow' },
  function: { title: 'Function', icon: Code, tone: 'code' },
  dag: { title: 'Sub-DAG', icon: Workflow, tone: 'code' },
} as const satisfies Readonly<Record<string, Look>>;
