package gotourl.reference;

import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What an action does to the things that depend on its subject. A dry run shows this list, and the
 * action saves its {@link #changes}. Not thread-safe.
 */
public final class Effects {

  /** The limit on the named items of one kind. A domain can have 100,000 users. */
  private static final int MAX_ITEMS = 1_000;

  /** The kinds of effects, starting with the most serious. */
  public enum Kind {
    SHARE_REVOKED,
    SHARE_LOSES_DOMAIN,
    SHARE_STOPS,
    KEY_REVOKED,
    KEY_LOSES_LINKS,
    WEBHOOK_LOSES_EVENTS,
    USER_LOSES_DOMAIN,
    REDIRECTS_STOP,
    SHARE_HANDED_OVER,
    SHARE_STAYS_PUBLIC,
    KEY_STAYS_VALID,
    WEBHOOK_STAYS_ACTIVE,
    KEY_CREATOR_UNKNOWN,
    WEBHOOK_CREATOR_UNKNOWN;

    /** Returns the name in the API. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the effect remains if the subject is added or enabled again. */
    public boolean isPermanent() {
      return this == SHARE_REVOKED || this == SHARE_LOSES_DOMAIN || this == KEY_REVOKED;
    }
  }

  /** A share, API key, webhook, user or domain. */
  public record Item(String id, String name) {}

  /** The effects of one kind. The count includes the items that are not shown. */
  public record Effect(Kind kind, int count, List<Item> items) {}

  /** A name is looked up only when it is shown, so that the lookup cannot fail the action. */
  private record Entry(String id, Supplier<String> name, Optional<Share> share) {}

  private final Map<Kind, List<Entry>> entries = new EnumMap<>(Kind.class);
  private final List<Shares.Change> changes;

  Effects(List<Shares.Change> changes) {
    this.changes = changes;
  }

  void add(Kind kind, Object id, String name) {
    add(kind, new Entry(id.toString(), () -> name, Optional.empty()));
  }

  void addShare(Kind kind, Share share, Supplier<String> name) {
    add(kind, new Entry(share.id(), name, Optional.of(share)));
  }

  private void add(Kind kind, Entry entry) {
    entries.computeIfAbsent(kind, _ -> new ArrayList<>()).add(entry);
  }

  List<Shares.Change> changes() {
    return changes;
  }

  public boolean has(Kind kind) {
    return entries.containsKey(kind);
  }

  Set<Share> shares() {
    return entries.values().stream()
        .flatMap(List::stream)
        .flatMap(entry -> entry.share.stream())
        .collect(Collectors.toSet());
  }

  /** Lists the effects for one caller. Only admins may see anything but shares. */
  public List<Effect> shownTo(boolean isAdmin, Predicate<Share> isVisible) {
    List<Effect> shown = new ArrayList<>();
    entries.forEach((kind, all) -> {
      List<Item> items =
          all.stream()
              .filter(entry -> entry.share.map(isVisible::test).orElse(isAdmin))
              .limit(MAX_ITEMS)
              .map(entry -> new Item(entry.id, entry.name.get()))
              .toList();
      shown.add(new Effect(kind, all.size(), items));
    });
    return shown;
  }
}
