// The types of translations. They are independent of the English texts, so that a change to those never fails here.

/** The forms of a phrase by plural category, with # in place of the count. */
type PluralForms = Partial<Record<Intl.LDMLPluralRule, string>> & { other: string };

interface Translation {
  [key: string]: string | string[] | ((...values: any[]) => string | undefined) | Translation;
}

/** The index.js of a language's folder. */
interface TranslationModule {
  texts: Translation;
  loadViews?: () => Promise<{ views: Translation }>;
}
