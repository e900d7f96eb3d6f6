package gotourl.access;

import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Looks up owners in the {@link UserTable}. Searches and groups have no index, which would take as
 * much heap as the users themselves. They read the start of each packed user instead.
 */
final class UserDirectory implements OwnerDirectory {

  private static final Comparator<Entry> BY_NAME =
      Comparator.comparing(Entry::name, String.CASE_INSENSITIVE_ORDER)
          .thenComparing(entry -> entry.owner().text());

  private record GroupLookup(UserTable table, String group, boolean exists) {}

  private final UserStore store;

  /** The domains whose people this directory has, or empty for all domains. */
  private final Set<String> domains;

  /** The last lookup of a group, because the rows of a bulk request usually name the same one. */
  private volatile GroupLookup lastGroup = new GroupLookup(UserTable.EMPTY, "", false);

  UserDirectory(UserStore store, Set<String> domains) {
    this.store = store;
    this.domains = domains;
  }

  @Override
  public OwnerDirectory within(Set<String> others) {
    return new UserDirectory(store, others);
  }

  @Override
  public Set<String> domainsOf(Owner user) {
    return store.table().withId(user).map(found -> found.profile().domains()).orElse(Set.of());
  }

  @Override
  public boolean changesOthersLinks(Owner user) {
    return store
        .table()
        .withId(user)
        .filter(found -> found.profile().role().compareTo(Role.EDITOR) >= 0)
        .isPresent();
  }

  @Override
  public Set<Owner> withGroups(Owner user) {
    Set<Owner> owners = new HashSet<>(Set.of(user));
    store
        .table()
        .withId(user)
        .ifPresent(
            found -> found.profile().groups().forEach(group -> owners.add(Owner.ofGroup(group))));
    return owners;
  }

  /** Returns whether a user with this limit can work in one of the directory's domains. */
  private boolean includes(Set<String> limit) {
    return domains.isEmpty() || limit.isEmpty() || !Collections.disjoint(domains, limit);
  }

  private Optional<User> visible(Optional<User> user) {
    return user.filter(found -> includes(found.profile().domains()));
  }

  /**
   * Returns the groups whose limited users all work in other domains. Such a group stays hidden
   * even if it also has a user without a limit, such as an agency's contact person.
   */
  private Set<String> foreignGroups(UserTable table) {
    Set<String> foreign = new HashSet<>();
    Set<String> own = new HashSet<>();
    if (!domains.isEmpty()) {
      table
          .after(0)
          .map(PackedUser::head)
          .filter(user -> !user.domains().isEmpty())
          .forEach(user -> (includes(user.domains()) ? own : foreign).addAll(user.groups()));
    }
    foreign.removeAll(own);
    return foreign;
  }

  @Override
  public Status status(Owner owner) {
    if (owner.group().isPresent()) {
      return hasGroup(owner.group().get()) ? Status.ACTIVE : Status.UNKNOWN;
    }
    return visible(store.table().withId(owner))
        .map(user -> user.profile().isDisabled() ? Status.DISABLED : Status.ACTIVE)
        .orElse(Status.UNKNOWN);
  }

  private boolean hasGroup(String group) {
    UserTable table = store.table();
    GroupLookup lookup = lastGroup;
    if (!lookup.table.equals(table) || !lookup.group.equals(group)) {
      boolean exists =
          enabled(table).anyMatch(user -> user.groups().contains(group))
              && !foreignGroups(table).contains(group);
      lookup = new GroupLookup(table, group, exists);
      lastGroup = lookup;
    }
    return lookup.exists;
  }

  private Stream<PackedUser.Head> enabled(UserTable table) {
    return table
        .after(0)
        .map(PackedUser::head)
        .filter(user -> !user.isDisabled() && includes(user.domains()));
  }

  @Override
  public Optional<Owner> withEmail(String email) {
    return visible(store.table().withEmail(email)).map(User::id);
  }

  @Override
  public Optional<String> name(Owner owner) {
    return owner.isUser()
        ? store.table().withId(owner).map(user -> user.profile().name())
        : owner.group();
  }

  @Override
  public Optional<String> authorName(int number) {
    return store.table().packed(number).map(user -> user.head().name());
  }

  @Override
  public List<Entry> search(String text, int limit) {
    String wanted = fold(text.strip());
    NavigableSet<Entry> first = new TreeSet<>(BY_NAME);
    Set<String> groups = new HashSet<>();
    Set<String> foreign = foreignGroups(store.table());
    // Comparing with the last result rules out most names before they are searched.
    Predicate<String> canBeListed =
        name -> first.size() < limit || name.compareToIgnoreCase(first.getLast().name()) <= 0;
    enabled(store.table())
        .forEach(user -> {
          if (canBeListed.test(user.name())
              && (fold(user.name()).contains(wanted) || fold(user.email()).contains(wanted))) {
            first.add(new Entry(new Owner(user.id()), user.name(), user.email()));
          }
          for (String group : user.groups()) {
            if (canBeListed.test(group)
                && fold(group).contains(wanted)
                && !foreign.contains(group)
                && groups.add(group)) {
              first.add(new Entry(Owner.ofGroup(group), group, ""));
            }
          }
          while (first.size() > limit) {
            first.removeLast().owner().group().ifPresent(groups::remove);
          }
        });
    return List.copyOf(first);
  }

  private static String fold(String text) {
    return text.toLowerCase(Locale.ROOT);
  }
}
