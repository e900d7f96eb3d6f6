package gotourl.cli.apply;

import static gotourl.cli.apply.ObservedLinks.path;
import static gotourl.cli.apply.RandomFile.OMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.cli.CliTestServer;
import gotourl.cli.CliTestServer.Output;
import gotourl.cli.apply.ObservedLinks.Observed;
import gotourl.cli.apply.RandomFile.Entry;
import gotourl.json.JsonReader;
import gotourl.json.JsonTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Mixes edits of a file and runs of {@code goto apply} with interruptions and a second person's
 * edits. It asserts these properties:
 *
 * <ol>
 *   <li>That person's value survives unless it equals the base, the file first states the field, or
 *       {@code -overwrite} is passed. A link that this person has permanently deleted does not
 *       return.
 *   <li>A change that only the file has made is applied. Without that person, nothing conflicts.
 *   <li>A run reports every difference that remains.
 *   <li>Repeating a run saves nothing, and an undisturbed run does what its plan says.
 *   <li>No link loses its protection unless the file says so, and no link without a base goes to
 *       the trash.
 * </ol>
 */
final class RandomHistory {
  private static final int RUNS = 10;

  private static final List<String> FIELDS =
      List.of(
          "shortCode", "longUrl", "note", "enabled", "externalId", "private", "password", "binned");

  /** The errors that a random file can deserve, even with {@code -overwrite}. */
  private static final Pattern REFUSAL =
      Pattern.compile(
          "would be a new link to the destination|cannot become an alias|at most 10|10 previous codes");

  private static final Pattern EQUAL_VALUES =
      Pattern.compile(" is (\\S+) in Goto[^,]*, but \\1 in ");

  /** What the test knows about one link. */
  private static final class Known {
    /** The values that each base may have. After a disturbed run, there can be several. */
    final Map<String, Set<String>> bases = new HashMap<>();

    /** The second person's values that must survive. */
    final Map<String, String> edits = new HashMap<>();

    /** The fields that this person has changed since the last run with {@code -overwrite}. */
    final Set<String> touched = new HashSet<>();

    boolean isUnmanaged;

    Set<String> bases(String field) {
      return bases.computeIfAbsent(field, _ -> new HashSet<>());
    }
  }

  private final Random random;
  private final ObservedLinks server;
  private final FaultyProxy proxy;
  private final String key;
  private final Path path;
  private final RandomFile file;
  private final boolean hasSecondPerson;
  private final List<String> steps = new ArrayList<>();

  /** By the current code of the link. */
  private Map<String, Known> known = new HashMap<>();

  /** The codes and destinations of the listed links that this person has permanently deleted. */
  private final Set<List<String>> deleted = new HashSet<>();

  private int names;

  RandomHistory(long seed, ObservedLinks server, FaultyProxy proxy, String key, Path path) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.server = server;
    this.proxy = proxy;
    this.key = key;
    this.path = path;
    this.hasSecondPerson = seed % 3 != 0;
    this.file = new RandomFile(random, this::name);
  }

  private String name() {
    return server.tag() + "n" + names++;
  }

  void play() throws IOException {
    for (int i = 0; i < RUNS; i++) {
      String text = file.text();
      Files.writeString(path, text);
      steps.add("file " + text);
      if (random.nextInt(3) == 0) {
        runDisturbed();
      } else if (!run(false) && hasSecondPerson && random.nextInt(3) > 0) {
        var _ = run(true);
      }
      for (int edits = random.nextInt(3); hasSecondPerson && edits > 0; edits--) {
        editAsSecondPerson();
      }
      for (int edits = random.nextInt(4); edits > 0; edits--) {
        file.edit(server);
      }
    }
  }

  private Output apply(String... options) {
    Stream<String> words =
        Stream.of("apply", path.toString(), "-tag=" + server.tag(), "-force", "-json");
    return CliTestServer.runAgainst(
        proxy.url(), key, "", Stream.concat(words, Stream.of(options)).toArray(String[]::new));
  }

  private void runDisturbed() {
    int maxRows = hasSecondPerson && random.nextBoolean() ? Integer.MAX_VALUE : random.nextInt(4);
    proxy.disturb(maxRows, hasSecondPerson ? this::editAsSecondPerson : () -> {});
    List<Observed> before = server.all();
    Output output = apply();
    steps.add("apply at most " + maxRows + " rows: " + output);
    if (!hasSecondPerson && output.code() == 1) {
      assertThat(output.err().stream().skip(1)).allMatch(REFUSAL.asPredicate());
    }
    reload();
    checkEditsSurvive();
    checkNoLinkIsLost(before);
  }

  /** Returns whether the file was applied. */
  private boolean run(boolean overwrites) {
    proxy.disturb(Integer.MAX_VALUE, () -> {});
    String mode = "-overwrite=" + overwrites;
    List<Observed> before = server.all();
    Output plan = apply(mode, "-dry-run");
    Output output = apply(mode);
    steps.add("apply " + mode + ": " + output);
    reload();
    assertThat(output.toString())
        .as("the plan")
        .isEqualTo(plan.toString().replace("\"dryRun\":true", "\"dryRun\":false"));
    if (output.code() != 0) {
      boolean mayConflict =
          !overwrites && known.values().stream().anyMatch(it -> !it.touched.isEmpty());
      assertThat(output.err().stream().skip(1))
          .isNotEmpty()
          .allMatch(
              line -> REFUSAL.matcher(line).find() || (mayConflict && line.endsWith("-overwrite")))
          .noneMatch(EQUAL_VALUES.asPredicate());
      assertThat(server.all()).as("the links after a refused run").isEqualTo(before);
      return false;
    }
    if (overwrites) {
      server.all().forEach(this::forgetOverwrittenEdits);
    }
    checkEditsSurvive();
    checkNoLinkIsLost(before);
    checkProtection(before);
    checkDeletions(output, overwrites);
    checkOnlyPlannedLinksChange(before, items(output, "changes"));
    proxy.disturb(0, () -> {});
    Output repeated = apply();
    assertThat(repeated.code()).as("the repeated run: %s", repeated).isZero();
    assertThat(items(repeated, "changes")).as("the changes of the repeated run").isEmpty();
    for (Observed link : server.all()) {
      checkDifferences(link, items(output, "kept"));
      Known it = known(link);
      if (entry(link).isPresent()) {
        it.bases.clear();
      }
      it.bases.remove("binned");
      addBases(link);
    }
    return true;
  }

  /** A link that the file lacks goes to the trash with most of its values. */
  private void forgetOverwrittenEdits(Observed link) {
    Known it = known(link);
    if (entry(link).isPresent()) {
      it.edits.clear();
      it.touched.clear();
    } else if (!it.isUnmanaged) {
      it.edits.keySet().removeAll(List.of("binned", "aliases", "externalId"));
    }
  }

  private static List<Map<String, @Nullable Object>> items(Output output, String name) {
    return JsonTree.objects(JsonReader.object(output.out().getFirst()).orElseThrow().get(name));
  }

  private Known known(Observed link) {
    return known.computeIfAbsent(link.code(), _ -> new Known());
  }

  private void reload() {
    server.reload();
    Map<String, Known> renamed = new HashMap<>();
    known.forEach(
        (code, it) -> server.holder(code).ifPresent(link -> renamed.put(link.code(), it)));
    known = renamed;
  }

  /** Returns the entry of a link that a run has saved. The second person may have renamed it. */
  private Optional<Entry> entry(Observed link) {
    return link.codes().stream()
        .flatMap(code -> file.entries().stream().filter(entry -> entry.code().equals(code)))
        .findFirst();
  }

  private void addBases(Observed link) {
    entry(link)
        .ifPresentOrElse(
            entry -> FIELDS.forEach(field -> known(link).bases(field).add(entry.value(field))),
            () -> known(link).bases("binned").add("true"));
  }

  private void checkEditsSurvive() {
    for (Observed link : server.all()) {
      Known it = known(link);
      addBases(link);
      it.edits
          .entrySet()
          .removeIf(edit -> {
            Set<String> bases = it.bases(edit.getKey());
            return edit.getKey().equals("aliases")
                ? file.entries().stream()
                        .anyMatch(entry -> entry.aliases().contains(edit.getValue()))
                    && link.codes().contains(edit.getValue())
                : bases.contains(edit.getValue()) || (bases.contains(OMITTED) && bases.size() > 1);
          });
      it.edits.forEach((field, value) ->
          assertThat(field.equals("aliases") ? link.codes() : List.of(link.value(field)))
              .as("the second person's %s of %s", field, link.code())
              .contains(value));
    }
  }

  private void checkNoLinkIsLost(List<Observed> before) {
    for (Observed old : before) {
      Optional<Observed> link = server.holder(old.code());
      if (!hasSecondPerson) {
        assertThat(link).as("the link %s", old.code()).isPresent();
      }
      link.filter(it -> known(it).isUnmanaged && !known(it).touched.contains("binned"))
          .ifPresent(it -> assertThat(it.isInTrash()).as("%s is in the trash", it).isFalse());
    }
  }

  private void checkProtection(List<Observed> before) {
    for (Observed old : before) {
      Observed same = server.holder(old.code()).orElseThrow();
      for (Observed link : server.all()) {
        boolean replaces =
            same.isInTrash()
                && link.value("longUrl").equals(old.value("longUrl"))
                && !link.isInTrash()
                && before.stream()
                    .noneMatch(it -> !it.isInTrash() && link.codes().contains(it.code()));
        Map.of("private", "true", "password", "sesame")
            .forEach((field, value) -> {
              if ((link.equals(same) || replaces) && old.value(field).equals(value)) {
                assertThat(link.value(field))
                    .as("%s of %s, which was %s", field, link.code(), old.code())
                    .isIn(value, entry(link).map(it -> it.value(field)).orElse(OMITTED));
              }
            });
      }
    }
  }

  private void checkOnlyPlannedLinksChange(
      List<Observed> before, List<Map<String, @Nullable Object>> changes) {
    List<String> planned = changes.stream().map(ObservedLinks::code).toList();
    for (Observed old : before) {
      assertThat(!server.all().contains(old))
          .as("whether %s has changed to %s", old, server.holder(old.code()))
          .isEqualTo(
              old.codes().stream()
                  .anyMatch(code ->
                      planned.contains(code)
                          && (code.equals(old.code())
                              || !server.holder(code).equals(server.holder(old.code())))));
    }
    assertThat(changes.stream().filter(item -> "create".equals(item.get("action"))))
        .hasSize(server.all().size() - before.size());
  }

  private void checkDifferences(Observed link, List<Map<String, @Nullable Object>> kept) {
    Set<String> differences = new HashSet<>();
    entry(link)
        .ifPresent(entry -> {
          FIELDS.stream()
              .filter(field ->
                  !entry.value(field).equals(OMITTED)
                      && !entry.value(field).equals(link.value(field)))
              .forEach(differences::add);
          if (!link.aliases().stream()
                  .allMatch(it -> it.equals(entry.code()) || entry.aliases().contains(it))
              || !entry.aliases().stream()
                  .allMatch(it -> link.codes().contains(it) && !link.inactive().contains(it))) {
            differences.add("aliases");
          }
        });
    if (entry(link).isEmpty() && !link.isInTrash()) {
      differences.add("binned");
    }
    List<String> reported =
        kept.stream()
            .filter(item -> link.codes().contains(ObservedLinks.code(item)))
            .flatMap(item ->
                item.get("link") instanceof Map<?, ?> values
                    ? values.keySet().stream()
                    : Stream.empty())
            .map(field -> String.valueOf(field).replace("domain", "shortCode"))
            .toList();
    assertThat(reported).as("the reported differences of %s", link).containsAll(differences);
    if (!known(link).isUnmanaged) {
      assertThat(known(link).touched)
          .as("the second person's edits of %s", link)
          .containsAll(reported);
    }
  }

  private void editAsSecondPerson() {
    if (server.all().isEmpty()) {
      return;
    }
    Observed link = server.all().get(random.nextInt(server.all().size()));
    String name = name();
    String code = RandomFile.inDomainOf(link.code(), name);
    Optional<String> alias = link.aliases().stream().findFirst();
    switch (random.nextInt(14)) {
      case 0 -> patch(link, "longUrl", "https://t.test/" + name);
      case 1 -> patch(link, "note", name);
      case 2 -> patch(link, "enabled", !Boolean.parseBoolean(link.value("enabled")));
      case 3 -> patch(link, "externalId", name);
      case 4 -> patch(link, "private", true);
      // Hashing a password is slow.
      case 5 -> patch(link, random.nextInt(4) == 0 ? "password" : "note", "sesame");
      case 6 -> {
        String to = alias.filter(_ -> random.nextBoolean()).orElse(code);
        patch(link, Map.of("shortCode", RandomFile.bare(to)), "shortCode", to);
      }
      case 7 -> {
        boolean returns = link.code().contains(":");
        String to = returns ? RandomFile.bare(link.code()) : RandomFile.DOMAIN + ":" + link.code();
        patch(link, Map.of("newDomain", returns ? "DEFAULT" : RandomFile.DOMAIN), "shortCode", to);
      }
      case 8 -> {
        Stream<String> kept = link.aliases().stream().skip(random.nextInt(2));
        patch(
            link,
            Map.of("aliases", Stream.concat(kept, Stream.of(code)).map(RandomFile::bare).toList()),
            "aliases",
            code);
      }
      case 9 -> {
        if (alias.isPresent() && send("PATCH", path(alias.get(), ""), Map.of("enabled", false))) {
          known(link).touched.add("aliases");
          known(link).edits.remove("aliases");
        }
      }
      case 10, 11 -> {
        if (link.isInTrash()
            ? send("POST", path(link.code(), "/restore"), Map.of())
            : send("DELETE", path(link.code(), ""), Map.of())) {
          remember(link, "binned", String.valueOf(!link.isInTrash()));
        }
      }
      case 12 -> {
        if (deletePermanently(link.code(), code)) {
          rememberDeletion(link);
        }
      }
      default -> {
        List<String> tags = List.of(server.tag().toUpperCase(Locale.ROOT));
        if (send(
            "POST",
            "links",
            Map.of("shortCode", name, "longUrl", "https://t.test/", "tags", tags))) {
          known.computeIfAbsent(name, _ -> new Known()).isUnmanaged = true;
        }
      }
    }
    reload();
  }

  /** The link may first lose the file's tag, or get another code and give up this one. */
  private boolean deletePermanently(String code, String other) {
    if (random.nextBoolean()) {
      var _ = send("PATCH", path(code, ""), Map.of("tags", List.of("own")));
    }
    boolean isRenamed =
        random.nextBoolean()
            && send("PATCH", path(code, ""), Map.of("shortCode", RandomFile.bare(other)));
    return release(code) && (!isRenamed || release(other));
  }

  private boolean release(String code) {
    return send("DELETE", path(code, "") + "&release=true", Map.of());
  }

  /** After a disturbed run, the test cannot know what the link's base has. */
  private void rememberDeletion(Observed link) {
    Known it = known(link);
    if (it.bases("longUrl").size() == 1 && it.bases("binned").equals(Set.of("false"))) {
      deleted.add(List.of(link.code(), it.bases("longUrl").iterator().next()));
    }
  }

  /** An entry stays without a link only if the run says that someone has deleted that. */
  private void checkDeletions(Output output, boolean overwrites) {
    List<String> reported =
        items(output, "kept").stream()
            .filter(item -> Map.of("deleted", true).equals(item.get("link")))
            .map(ObservedLinks::code)
            .toList();
    assertThat(hasSecondPerson || reported.isEmpty()).isTrue();
    for (Entry entry : file.entries()) {
      assertThat(server.holder(entry.code()).isEmpty())
          .as("whether %s has no link", entry.code())
          .isEqualTo(reported.contains(entry.code()));
    }
    for (Map<String, @Nullable Object> item : items(output, "changes")) {
      if ("create".equals(item.get("action"))) {
        String code = ObservedLinks.code(item);
        String target = server.holder(code).orElseThrow().value("longUrl");
        assertThat(deleted.remove(List.of(code, target)) && !overwrites)
            .as("whether the deleted link %s has returned", code)
            .isFalse();
      }
    }
  }

  private void patch(Observed link, String field, Object value) {
    if (!link.value(field).equals(value.toString())) {
      patch(link, Map.of(field, value), field, value.toString());
    }
  }

  private void patch(Observed link, Map<String, Object> body, String field, String value) {
    if (send("PATCH", path(link.code(), ""), body)) {
      remember(link, field, value);
    }
  }

  private void remember(Observed link, String field, String value) {
    Known it = known(link);
    it.touched.add(field);
    if (field.equals("shortCode")) {
      it.touched.add("aliases"); // A move turns them into previous codes.
    }
    it.edits.put(field, value);
  }

  /** Returns whether the server has accepted the request, which it does not in the trash. */
  private boolean send(String method, String path, Map<String, Object> body) {
    String json = body.isEmpty() ? "" : JsonTree.write(body);
    int status = server.send(method, path, json).statusCode();
    steps.add("%s %s %s: %d".formatted(method, path, json, status));
    assertThat(status).isIn(200, 201, 204, 409, 422);
    return status < 300;
  }

  @Override
  public String toString() {
    return String.join("\n", steps);
  }
}
