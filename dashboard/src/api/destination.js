/** Returns where a link's visitors go now, apart from its rules. */
export const currentDestination = (/** @type {Api.Link} */ { state, longUrl, expiredUrl, blockedTargets }) =>
  expiredUrl && (state === 'expired' || state === 'used-up') && !blockedTargets?.includes(expiredUrl)
    ? expiredUrl
    : longUrl;
