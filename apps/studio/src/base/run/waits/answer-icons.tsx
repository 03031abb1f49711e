/** The icons of a wait's answers, by label. */
import { Check, X } from 'lucide-react';

export const ANSWER_ICONS = new Map([
  ['Yes', <Check key="yes" size={16} aria-hidden />],
  ['No', <X key="no" size={16} aria-hidden />],
]);
