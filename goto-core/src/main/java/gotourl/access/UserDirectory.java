package gotourl.access;

import gotourl.owner.Owner;
import gotourl.owner.OwnerDirectory;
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

  /** The last lookup of a group, because the rows of a bulk request usually name the same one. */
  private volatile GroupLookup lastGroup = new GroupLookup(UserTable.EMPTY, "", false);

  UserDirectory(UserStore store) {
    this.store = store;
  }

  @Override
  public Status status(Owner owner) {
    if (owner.group().isPresent()) {
      return hasGroup(owner.group().get()) ? Status.ACTIVE : Status.UNKNOWN;
    }
    return store
        .table()
        .withId(owner)
        .map(user -> user.profile().isDisabled() ? Status.DISABLED : Status.ACTIVE)
        .orElse(Status.UNKNOWN);
  }

  private boolean hasGroup(String group) {
    UserTable table = store.table();
    GroupLookup lookup = lastGroup;
    if (!lookup.table.equals(table) || !lookup.group.equals(group)) {
      boolean exists = enabled(table).anyMatch(user -> user.groups().contains(group));
      lookup = new GroupLookup(table, group, exists);
      lastGroup = lookup;
    }
    return lookup.exists;
  }

  private static Stream<PackedUser.Head> enabled(UserTable table) {
    return table.after(0).map(PackedUser::head).filter(user -> !user.isDisabled());
  }

  @Override
  public Optional<Owner> withEmail(String email) {
    return store.table().withEmail(email).map(User::id);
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
            if (canBeListed.test(group) && fold(group).contains(wanted) && groups.add(group)) {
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
