/** The question before traffic to a draft. Only the editor's code can tell whether the draft needs one. */
import { createContext, use } from 'react';

/** Resolves to whether the open draft may be called. */
type Consent = () => Promise<boolean>;

export const DraftConsentContext = createContext<Consent>(() => Promise.resolve(true));

export const useDraftConsent = (): Consent => use(DraftConsentContext);
