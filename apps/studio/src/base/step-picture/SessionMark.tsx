/** The small case that stands for a session. */
import { Briefcase } from 'lucide-react';

export const SessionMark = () => <Briefcase size="1em" style={{ flex: 'none' }} aria-hidden />;
