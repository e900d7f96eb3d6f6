package gotourl.server;

import static gotourl.server.ShareModel.DEFAULT;
import static gotourl.server.ShareModel.SHOP;
import static gotourl.server.ShareModel.TEAM;
import static org.assertj.core.api.Assertions.assertThat;

import gotourl.json.JsonTree;
import gotourl.server.AssembledServer.Reply;
import gotourl.server.ShareModel.Click;
import gotourl.support.Eventually;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import org.jspecify.annotations.Nullable;

/** Creates shares of every kind, and compares what they name with a {@link ShareModel}. */
final class ShareChecks {

  /**
   * The clicks that a share covers.
   *
   * @param tag a position in {@link ShareModel#tags}
   * @param domains empty for all domains
   */
  private record Scope(@Nullable Integer tag, boolean isOfCampaign, List<String> domains) {

    boolean isOfWholeDomains() {
      return tag == null && !isOfCampaign;
    }

    boolean hasAggregates() {
      return domains.isEmpty() || isOfWholeDomains();
    }

    boolean hasAlwaysCovered(Click click) {
      return (tag == null || click.link().keptTags.contains(tag))
          && (!isOfCampaign || click.campaign().equals(ShareModel.CAMPAIGN))
          && (domains.isEmpty()
              || click.link().urls.stream().allMatch(url -> domains.contains(url.domain())));
    }
  }

  private static final List<Scope> SCOPES =
      List.of(
          new Scope(0, false, List.of()),
          new Scope(1, false, List.of()),
          new Scope(null, true, List.of()),
          new Scope(null, false, List.of(DEFAULT)),
          new Scope(null, false, List.of(SHOP)),
          new Scope(null, false, List.of(DEFAULT, TEAM)),
          new Scope(null, false, List.of(SHOP, TEAM)),
          new Scope(0, false, List.of(SHOP)),
          new Scope(1, false, List.of(DEFAULT)));

  /** The breakdowns of a response, and the model's names in them. */
  private record Report(Map<String, @Nullable Object> by, List<String> names) {
    long others(String breakdown) {
      return JsonTree.count((Map<?, ?>) Objects.requireNonNull(by.get(breakdown)), "others");
    }
  }

  private final ShareCluster cluster;
  private final ShareModel model;
  private final Consumer<String> log;
  private final Map<Scope, String> tokens = new HashMap<>();
  private final Set<String> missing = new LinkedHashSet<>();
  private int fullChecks;
  private int responses;
  private int estimates;
  private int valuesShown;

  ShareChecks(ShareCluster cluster, ShareModel model, Consumer<String> log) {
    this.cluster = cluster;
    this.model = model;
    this.log = log;
  }

  void createShares() throws IOException {
    for (Scope scope : SCOPES) {
      tokens.put(scope, cluster.share(subject(scope)));
    }
  }

  /** Replaces the shares of a tag, which were revoked when it was deleted. */
  void shareAgain(int tag) throws IOException {
    for (Scope scope : SCOPES) {
      if (Objects.equals(scope.tag, tag)) {
        tokens.put(scope, cluster.share(subject(scope)));
      }
    }
  }

  /** Waits until the second server knows the new name of a tag in its shares. */
  void awaitRename(int tag) {
    for (Scope scope : SCOPES) {
      if (Objects.equals(scope.tag, tag) && scope.hasAggregates()) {
        Eventually.untilAsserted(() ->
            assertThat(cluster.read(cluster.stale, token(scope)).text())
                .contains("\"tag\":\"" + model.tags.get(tag) + "\""));
      }
    }
  }

  /** Checks that a random share names nothing private, without waiting for any upload. */
  void checkOne(Random random) throws IOException {
    Scope scope = SCOPES.get(random.nextInt(SCOPES.size()));
    var _ = readWithoutSecrets(cluster.servers().get(random.nextInt(2)), scope);
  }

  /**
   * Checks all shares on both servers, after all clicks have been uploaded. A missing value fails
   * only {@link #finish}, so that it cannot keep a leak from being found.
   */
  void checkAll() throws IOException {
    log.accept("check " + ++fullChecks);
    for (AssembledServer server : cluster.servers()) {
      for (Scope scope : SCOPES) {
        readWithoutSecrets(server, scope).ifPresent(report -> checkShown(scope, report));
      }
    }
  }

  /** Checks that the shares did not hide too much, and that many of them used the aggregates. */
  void finish() {
    assertThat(missing).as("wrongly hidden values").isEmpty();
    assertThat(valuesShown).as("public values that had to be shown").isPositive();
    assertThat(estimates).as("estimates in %d responses", responses).isGreaterThan(responses / 4);
  }

  private void checkShown(Scope scope, Report report) {
    String where = " in the share %s at check %d".formatted(subject(scope), fullChecks);
    for (String value : model.publicValues(scope::hasAlwaysCovered)) {
      valuesShown++;
      if (!report.names.contains(value)) {
        missing.add(describe(value) + where);
      }
    }
    for (String breakdown : List.of("source", "utmCampaign")) {
      if (!model.hasPrivateLinkOrDomain() && report.others(breakdown) > 0) {
        missing.add("a " + breakdown + " although nothing is private" + where);
      }
    }
  }

  /** Returns a share's report, or empty if the share has a reason to give none. */
  private Optional<Report> readWithoutSecrets(AssembledServer server, Scope scope)
      throws IOException {
    Reply reply = cluster.read(server, token(scope));
    boolean isInactive =
        scope.isOfWholeDomains() && model.privateDomains.containsAll(scope.domains);
    if (!scope.hasAggregates() && reply.status() == 501) {
      return Optional.empty();
    }
    assertThat(reply.status())
        .as("the share %s: %s", subject(scope), reply)
        .isEqualTo(isInactive ? 404 : 200);
    if (isInactive) {
      return Optional.empty();
    }
    Map<String, @Nullable Object> json = reply.json();
    List<String> names =
        ShareModel.NAME
            .matcher(JsonTree.write(json))
            .results()
            .map(MatchResult::group)
            .distinct()
            .toList();
    assertThat(names.stream().filter(model::isSecret).map(this::describe))
        .as("private names in the share %s on %s", subject(scope), cluster.name(server))
        .isEmpty();
    responses++;
    estimates += JsonTree.text(json, "estimate").equals("aggregates") ? 1 : 0;
    Map<?, ?> by = (Map<?, ?>) Objects.requireNonNull(json.get("by"));
    return Optional.of(new Report(JsonTree.members(by), names));
  }

  private String describe(String name) {
    return name + " of " + model.holders(name).stream().distinct().toList();
  }

  private String token(Scope scope) {
    return Objects.requireNonNull(tokens.get(scope));
  }

  private String subject(Scope scope) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (scope.tag != null) {
      fields.put("tag", model.tags.get(scope.tag));
    }
    if (scope.isOfCampaign) {
      fields.put("utmCampaign", ShareModel.CAMPAIGN);
    }
    if (!scope.domains.isEmpty()) {
      fields.put("domains", scope.domains);
    }
    return JsonTree.write(fields);
  }
}
