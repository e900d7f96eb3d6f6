package gotourl.link.service;

import static gotourl.concurrent.Blocking.await;

import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import gotourl.link.DocumentStore;
import gotourl.link.Link;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.UnreachableException;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainList;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The part of a share's document that names its link. It has one of the link's codes, because
 * numbers change in an import, and a creation time that tells the link from a later one.
 */
public final class SharedCode {

  public static final String PREFIX = "share/";
  public static final String DOMAIN = "domain";
  public static final String CODE = "shortCode";
  public static final String CREATED = "linkCreatedAt";

  private SharedCode() {}

  /**
   * Returns whether a share with this creation time is for the link that has the shared code. In
   * releases up to 0.4.0, a link that took over its alias got the alias's creation time.
   */
  public static boolean isSameLink(Instant created, Link sharedCode, Link link) {
    return created.equals(link.created()) || created.equals(sharedCode.created());
  }

  /**
   * Moves the shares that name a code to the link's current code, before that code is deleted.
   * Returns the failure if there is one.
   */
  static Optional<Unsaved> follow(LinkStore store, Link code, Link link) {
    DomainList domains = store.domains().current();
    String quoted = JsonTree.write(code.key().code());
    for (Map.Entry<String, String> share : store.documents().withPrefix(PREFIX).entrySet()) {
      if (share.getValue().contains(quoted)) {
        Optional<Unsaved> failure = follow(store.documents(), share.getKey(), domains, code, link);
        if (failure.isPresent()) {
          return failure;
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Unsaved> follow(
      DocumentStore documents, String name, DomainList domains, Link code, Link link) {
    // The share is read only now, so that one that was revoked meanwhile is not saved again.
    Map<String, String> members =
        new LinkedHashMap<>(JsonReader.stringMembers(documents.all().getOrDefault(name, "")));
    if (!code.key().code().equals(members.get(CODE))
        || !domainName(domains, code.key()).equals(members.get(DOMAIN))
        || !isSameLink(Instant.parse(members.getOrDefault(CREATED, "")), code, link)) {
      return Optional.empty();
    }
    members.put(DOMAIN, domainName(domains, link.key()));
    members.put(CODE, link.key().code());
    members.put(CREATED, link.created().toString());
    return switch (await(documents.put(name, JsonTree.write(members)))) {
      case DocumentStore.Done _ -> Optional.empty();
      case DocumentStore.NoRoom _ ->
          Optional.of(new Unsaved(Unsaved.Cause.DOCUMENTS_FULL, Duration.ofHours(1)));
      case Unsaved unsaved -> Optional.of(unsaved);
    };
  }

  private static String domainName(DomainList domains, LinkKey key) {
    return domains
        .of(key.domain())
        .orElseThrow(() ->
            new UnreachableException(
                "domain " + key.domain() + " is not known yet", Duration.ofSeconds(1)))
        .name();
  }
}
