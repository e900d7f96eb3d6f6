package gotourl.cli.apply;

import gotourl.cli.apply.ObservedLinks.Observed;
import gotourl.json.JsonTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A file of links that gets random edits. Its codes are written as CODE or DOMAIN:CODE. */
final class RandomFile {
  static final String DOMAIN = "shop.example";

  /** The value of a field that keeps its value on the server, because the entry omits it. */
  static final String OMITTED = "(omitted)";

  record Entry(String code, List<String> aliases, Map<String, @Nullable Object> fields) {

    /** Returns a value in the form of {@link Observed#value}. */
    String value(String field) {
      return switch (field) {
        case "shortCode" -> code;
        case "binned" -> "false";
        case "enabled" -> String.valueOf(fields.getOrDefault(field, true));
        case "private", "password" -> String.valueOf(fields.getOrDefault(field, OMITTED));
        default -> String.valueOf(fields.get(field));
      };
    }

    private Entry with(String field, @Nullable Object value) {
      Map<String, @Nullable Object> copy = new HashMap<>(fields);
      copy.put(field, value);
      copy.remove(field, OMITTED);
      return new Entry(code, aliases, copy);
    }

    /** Returns a copy with these codes, and puts the aliases into the domain of the code. */
    private Entry withCodes(String other, Stream<String> others) {
      return new Entry(other, others.map(alias -> inDomainOf(other, bare(alias))).toList(), fields);
    }

    private Entry withAlias(String alias) {
      return withCodes(code, Stream.concat(aliases.stream(), Stream.of(alias)));
    }

    private Entry withoutAlias(String alias) {
      return withCodes(code, aliases.stream().filter(each -> !each.equals(alias)));
    }
  }

  private final Random random;
  private final Supplier<String> names;
  private final List<List<Entry>> commits = new ArrayList<>();
  private List<Entry> entries = new ArrayList<>();

  RandomFile(Random random, Supplier<String> names) {
    this.random = random;
    this.names = names;
    Stream.generate(names).limit(3).map(this::newEntry).forEach(entries::add);
  }

  static String bare(String code) {
    return code.substring(code.indexOf(':') + 1);
  }

  static String inDomainOf(String code, String other) {
    return code.substring(0, code.indexOf(':') + 1) + other;
  }

  List<Entry> entries() {
    return entries;
  }

  private Entry newEntry(String code) {
    return new Entry(
            code,
            random.nextBoolean() ? List.of(inDomainOf(code, names.get())) : List.of(),
            Map.of())
        .with("longUrl", "https://t.test/" + names.get())
        .with("externalId", random.nextInt(3) > 0 ? names.get() : OMITTED);
  }

  /** Makes one edit, unless that would repeat a code or an external ID. */
  void edit(ObservedLinks server) {
    List<Entry> before = List.copyOf(entries);
    commits.add(before);
    int i = random.nextInt(entries.size());
    int j = random.nextInt(entries.size());
    Entry one = entries.get(i);
    Entry two = entries.get(j);
    String alias = one.aliases.isEmpty() ? inDomainOf(one.code, names.get()) : pick(one.aliases);
    String fresh = inDomainOf(one.code, names.get());
    switch (random.nextInt(19)) {
      case 0 -> entries.set(i, one.with("longUrl", "https://t.test/" + names.get()));
      case 1 -> entries.set(i, one.with("note", pick(List.of(names.get(), OMITTED))));
      case 2 -> entries.set(i, one.with("enabled", pick(List.of(false, OMITTED))));
      case 3 -> entries.set(i, one.with("private", pick(List.of(true, false, OMITTED))));
      case 4 -> entries.set(i, one.with("password", random.nextBoolean() ? null : OMITTED));
      case 5 -> entries.add(newEntry(fresh));
      case 6 -> entries.remove(i);
      case 7 -> entries.set(i, one.withCodes(fresh, one.aliases.stream()));
      case 8 ->
          entries.set(
              i,
              one.withCodes(alias, one.withoutAlias(alias).withAlias(one.code).aliases.stream()));
      case 9 -> {
        String moved = one.code.contains(":") ? bare(one.code) : DOMAIN + ":" + one.code;
        entries.set(i, one.withCodes(moved, one.aliases.stream()));
      }
      case 10 ->
          entries.set(i, random.nextBoolean() ? one.withAlias(fresh) : one.withoutAlias(alias));
      case 11 -> {
        entries.set(i, one.withCodes(one.code, two.aliases.stream()));
        entries.set(j, two.withCodes(two.code, one.aliases.stream()));
      }
      case 12 -> {
        entries.set(i, one.with("externalId", two.fields.get("externalId")));
        entries.set(j, two.with("externalId", one.fields.get("externalId")));
      }
      case 13 -> {
        entries.set(i, one.withoutAlias(alias));
        entries.add(newEntry(alias));
      }
      case 14 ->
          server.holder(two.code).stream()
              .flatMap(link -> link.codes().stream().skip(1))
              .findFirst()
              .ifPresent(code -> entries.set(i, one.withAlias(code)));
      case 15, 16 -> server.holder(one.code).ifPresent(link -> entries.set(i, copy(one, link)));
      default ->
          entries =
              new ArrayList<>(
                  pick(commits.subList(Math.max(0, commits.size() - 5), commits.size())));
    }
    if (entries.isEmpty() || hasDuplicates()) {
      entries = new ArrayList<>(before);
    }
  }

  private static Entry copy(Entry entry, Observed link) {
    Entry copy = entry.withCodes(link.code(), link.aliases().stream());
    for (String field : List.of("longUrl", "note", "enabled", "externalId")) {
      copy = copy.with(field, link.json().get(field));
    }
    return copy;
  }

  private boolean hasDuplicates() {
    Set<Object> seen = new HashSet<>();
    return !entries.stream()
        .flatMap(entry ->
            Stream.concat(
                Stream.concat(Stream.of(entry.code), entry.aliases.stream()),
                Stream.ofNullable(entry.fields.get("externalId"))))
        .allMatch(seen::add);
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  /** Returns the file as JSON, in one of two spellings that mean the same. */
  String text() {
    boolean respells = random.nextBoolean();
    List<Map<String, @Nullable Object>> list = new ArrayList<>();
    for (Entry entry : respells ? entries.reversed() : entries) {
      Map<String, @Nullable Object> json = new TreeMap<>(entry.fields);
      json.put("shortCode", bare(entry.code));
      if (entry.code.contains(":")) {
        json.put("domain", DOMAIN);
      }
      List<String> aliases = entry.aliases.stream().map(RandomFile::bare).toList();
      json.put("aliases", respells ? aliases.reversed() : aliases);
      if (respells) {
        json.put("longUrl", Objects.toString(json.get("longUrl")).replace("https://t", "T"));
      }
      list.add(json);
    }
    return JsonTree.write(list);
  }
}
