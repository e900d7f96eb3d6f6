package gotourl.store.cassandra;

import gotourl.link.Link;
import gotourl.link.domain.NamedDomain;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a server needs to redirect without the cluster. It has no API keys, sessions or visitor
 * salts: keys and sessions may have been revoked since, and salts must never reach the disk.
 *
 * @param shareSalt the salt for percentage splits, in hexadecimal
 * @param domains all domains, the default one first
 * @param certificates the certificate files by name
 */
record RedirectSnapshot(
    String shareSalt,
    long domainsRevision,
    List<NamedDomain> domains,
    Map<String, String> certificates,
    List<SavedLink> links) {

  /** A link and the numbers of its tags. The tags in the link's own metadata are not saved. */
  record SavedLink(Link link, Set<Integer> tags) {}
}
