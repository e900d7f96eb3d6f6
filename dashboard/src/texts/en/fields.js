// The English texts of the link fields. The history shows turnedOff and turnedOn.

export const fields = {
  fields: {
    shortCode: { label: 'Short code' },
    newDomain: { label: 'Domain' },
    longUrl: { label: 'Destination URL' },
    title: { label: 'Title', hint: 'Shared statistics show the title.' },
    note: { label: 'Note' },
    tags: { label: 'Tags' },
    enabled: { turnedOff: 'Disabled', turnedOn: 'Enabled' },
    validSince: { label: 'Starts' },
    validUntil: { label: 'Expires' },
    forwardQuery: {
      label: 'Forward query parameters',
      hint: 'Parameters on the short link, such as ?color=red, are added to the destination URL.',
      turnedOff: 'Query forwarding turned off',
      turnedOn: 'Query forwarding turned on',
    },
    redirectStatus: { label: 'Redirect type' },
    cacheSeconds: {
      label: 'Browser cache (seconds)',
      hint: 'Cached visits are not counted and miss later edits. Leave empty to disable caching.',
    },
    crawlable: {
      label: 'Allow search engines',
      hint: 'The short code is listed in robots.txt, where anyone can read it.',
      turnedOff: 'Search engines blocked',
      turnedOn: 'Search engines allowed',
    },
    maxVisits: { label: 'Visit limit' },
    rules: { label: 'Rules' },
    labelsVariants: { label: 'Give each variant its own utm_content' },
    password: { label: 'Password' },
    hasPassword: { turnedOff: 'Password removed', turnedOn: 'Password set' },
    ogTitle: { label: 'Preview title' },
    ogDescription: { label: 'Preview description' },
    ogImage: {
      label: 'Preview image URL',
      hint: 'The image must be public. The recommended size is 1200 × 630 pixels.',
    },
    extraPath: { label: 'Path forwarding' },
    template: { label: 'URL template', hint: 'Use {1} to {9} for the parts of the path, or {path} for all of it.' },
    owner: { label: 'Owner' },
    private: { label: 'Private: visitors must sign in', turnedOff: 'Made public', turnedOn: 'Made private' },
    archived: { turnedOff: 'Unarchived', turnedOn: 'Archived' },
    confirmVisit: {
      label: 'Ask visitors to confirm (stops email scanners)',
      turnedOff: 'Confirmation turned off',
      turnedOn: 'Confirmation turned on',
    },
    expiredUrl: { label: 'Destination after expiry or limit' },
  },
};
