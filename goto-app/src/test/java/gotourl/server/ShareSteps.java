package gotourl.server;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.json.JsonTree;
import gotourl.server.AssembledServer.Reply;
import gotourl.server.ShareModel.Link;
import gotourl.server.ShareModel.Url;
import gotourl.support.Eventually;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes random changes to links, tags and domains through the API, and updates the model. */
final class ShareSteps {

  /** The number of links outside the trash, below which a step first creates another. */
  private static final int MIN_LINKS = 8;

  private enum Step {
    VISIT(10),
    IMPORT_CLICK(8),
    TOGGLE_PRIVACY(8),
    RETAG(4),
    LEAVE_AND_HIDE(4),
    MOVE(4),
    RENAME(3),
    ADD_ALIAS(3),
    DELETE_CODE(3),
    RESTORE_VERSION(3),
    RESET(2),
    TRASH(3),
    RESTORE(2),
    DELETE(2),
    CREATE(2),
    IMPORT_LINK(2),
    IMPORT_CHANGE(2),
    UNDO(2),
    TOGGLE_DOMAIN_PRIVACY(2),
    RENAME_TAG(1),
    MERGE_TAG(1);

    private final int weight;

    Step(int weight) {
      this.weight = weight;
    }
  }

  private static final List<Step> STEPS =
      Stream.of(Step.values())
          .flatMap(step -> Collections.nCopies(step.weight, step).stream())
          .toList();

  private final ShareCluster cluster;
  private final ShareModel model;
  private final ShareClicks clicks;
  private final ShareChecks checks;
  private final Random random;
  private final Consumer<String> log;
  private final List<Long> jobs = new ArrayList<>();
  private final List<String> freeCodes = new ArrayList<>();
  private @Nullable Link previous;

  ShareSteps(
      ShareCluster cluster,
      ShareModel model,
      ShareClicks clicks,
      ShareChecks checks,
      Random random,
      Consumer<String> log) {
    this.cluster = cluster;
    this.model = model;
    this.clicks = clicks;
    this.checks = checks;
    this.random = random;
    this.log = log;
  }

  /** Adds the domains, and a link for each tag so that it can be shared. */
  void prepare() throws IOException {
    cluster.first.create("probe", "");
    for (String domain : List.of(ShareModel.SHOP, ShareModel.TEAM)) {
      send("POST", "domains", "{'name':'" + domain + "'}");
      awaitDomain(domain, false);
    }
    for (String tag : model.tags) {
      edit(create(false), tags(List.of(tag)));
    }
  }

  /** Takes a step. The stale server often redirects its link right before and after it. */
  void step() throws IOException {
    while (model.links(link -> !link.isTrashed).size() < MIN_LINKS) {
      create(false);
    }
    Link link = pickLink();
    Url url = random.nextBoolean() ? link.url : pick(link.urls);
    boolean isVisited = random.nextBoolean();
    if (isVisited) {
      clicks.visit(cluster.stale, url);
    }
    take(pick(STEPS), link);
    refresh(link);
    if (isVisited) {
      clicks.visit(cluster.stale, url);
    }
  }

  /**
   * Adds a link whose only click comes from the stale server, after it has lost its tags and become
   * private. Nothing in its history then says that the tags' aggregates have a click of it.
   */
  void hideCachedLink() throws IOException {
    Link link = model.newLink(newUrl());
    send("POST", "links", row(link, false));
    edit(link, tags(model.tags));
    log.accept("read " + link.url + " through the stale server");
    assertThat(cluster.stale.api("GET", link.url.apiPath(""), "").status()).isEqualTo(200);
    take(Step.LEAVE_AND_HIDE, link);
    clicks.visit(cluster.stale, link.url);
  }

  /** Makes all domains and links public, including the links in the trash. */
  void publishAll() throws IOException {
    for (String domain : model.privateDomains.stream().sorted().toList()) {
      toggleDomainPrivacy(domain);
    }
    for (Link link : model.links(model::isPrivate)) {
      if (link.isTrashed) {
        restore(link);
      }
      edit(link, "'private':false");
    }
  }

  /** Often stays with a link, because most mistakes need several changes of the same one. */
  private Link pickLink() {
    List<Link> active = model.links(link -> !link.isTrashed);
    if (previous == null || !active.contains(previous) || random.nextBoolean()) {
      previous = pick(active);
    }
    return previous;
  }

  private void take(Step step, Link link) throws IOException {
    switch (step) {
      case VISIT -> clicks.visit(pick(cluster.servers()), pick(link.urls));
      case IMPORT_CLICK -> {
        String code = pick(with(link.aliases, link.url.code()));
        clicks.importClick(pick(cluster.servers()), link, new Url(link.url.domain(), code));
      }
      case TOGGLE_PRIVACY -> edit(link, "'private':" + !link.isMarkedPrivate);
      case RETAG -> edit(link, randomTags());
      case LEAVE_AND_HIDE -> edit(link, "'private':true,'tags':[]");
      case MOVE -> move(link, pick(ShareModel.DOMAINS));
      case RENAME -> rename(link, pick(with(link.aliases, newCode())));
      case ADD_ALIAS -> edit(link, "'aliases':" + JsonTree.write(with(link.aliases, newCode())));
      case DELETE_CODE -> deleteCode(link);
      case RESTORE_VERSION -> restoreVersion(link);
      case RESET -> {
        send(
            "DELETE", "clicks?code=%s&domain=%s".formatted(link.url.code(), link.url.domain()), "");
        link.wasReset = true;
      }
      case TRASH -> send("DELETE", link.url.apiPath(""), "");
      case RESTORE -> {
        List<Link> trash = model.links(each -> each.isTrashed);
        if (!trash.isEmpty()) {
          restore(pick(trash));
        }
      }
      case DELETE -> {
        send("DELETE", link.url.apiPath("") + pick(List.of("&purge=true", "&release=true")), "");
        link.wasDeletedWhilePrivate = model.isPrivate(link);
        link.isDeleted = true;
        freeCodes.add(link.url.code());
      }
      case CREATE -> create(random.nextInt(3) == 0);
      case IMPORT_LINK -> importLink(model.newLink(newUrl()));
      case IMPORT_CHANGE -> importLink(link);
      case UNDO -> undo();
      case TOGGLE_DOMAIN_PRIVACY ->
          toggleDomainPrivacy(pick(List.of(ShareModel.SHOP, ShareModel.TEAM)));
      case RENAME_TAG -> renameTag(random.nextInt(model.tags.size()));
      case MERGE_TAG -> mergeTag(1 + random.nextInt(2), link);
    }
  }

  private Link create(boolean isPrivate) throws IOException {
    Link link = model.newLink(newUrl());
    send("POST", "links", row(link, isPrivate));
    refresh(link);
    clicks.visit(cluster.first, link.url);
    return link;
  }

  private void importLink(Link link) throws IOException {
    String row = row(link, random.nextBoolean());
    jobs.add(cluster.importRows(cluster.first, row + "\n"));
    log.accept("import " + row + " as job " + jobs.getLast());
    refresh(link);
    clicks.importClick(cluster.first, link, link.url);
  }

  private String row(Link link, boolean isPrivate) {
    return "{%s,'longUrl':'%s','title':'%s','private':%s,%s}"
        .formatted(link.url.fields(), link.target(), link.title, isPrivate, randomTags());
  }

  /** Undoes one of the last imports or undos. */
  private void undo() throws IOException {
    if (jobs.isEmpty()) {
      return;
    }
    long job = jobs.remove(jobs.size() - 1 - random.nextInt(Math.min(2, jobs.size())));
    long undo = JsonTree.count(send("POST", "jobs/" + job + "/undo", "").json(), "id");
    Eventually.untilAsserted(() ->
        assertThat(cluster.send("GET", "jobs/" + undo, "").json()).containsEntry("state", "done"));
    jobs.add(undo);
    refreshAll();
  }

  private void move(Link link, String domain) throws IOException {
    send("PATCH", link.url.apiPath(""), "{'newDomain':'" + domain + "'}");
    link.url = new Url(domain, link.url.code());
  }

  private void rename(Link link, String code) throws IOException {
    send("PATCH", link.url.apiPath(""), "{'shortCode':'" + code + "'}");
    link.url = new Url(link.url.domain(), code);
  }

  /** Permanently deletes an alias or a previous code. */
  private void deleteCode(Link link) throws IOException {
    List<String> codes = Stream.concat(link.aliases.stream(), link.previousCodes.stream()).toList();
    if (!codes.isEmpty()) {
      Url url = new Url(link.url.domain(), pick(codes));
      boolean isPurge = random.nextBoolean();
      send("DELETE", url.apiPath("") + (isPurge ? "&purge=true" : "&release=true"), "");
      link.wasReset |= isPurge;
      if (link.aliases.contains(url.code())) {
        freeCodes.add(url.code());
      }
    }
  }

  private void restoreVersion(Link link) throws IOException {
    Reply history = cluster.send("GET", link.url.apiPath("/history"), "");
    Map<?, ?> version = pick(JsonTree.objects(history.json().get("versions")));
    String path = "/history/" + JsonTree.count(version, "version") + "/restore";
    send("POST", link.url.apiPath(path), "");
  }

  private void restore(Link link) throws IOException {
    send("POST", link.url.apiPath("/restore"), "");
    refresh(link);
  }

  private void toggleDomainPrivacy(String domain) throws IOException {
    boolean isPrivate = !model.privateDomains.remove(domain);
    if (isPrivate) {
      model.privateDomains.add(domain);
    }
    send("PATCH", "domains/" + domain, "{'private':" + isPrivate + "}");
    awaitDomain(domain, isPrivate);
    refreshAll();
  }

  /** The default domain's link redirects on an unknown host, but not on an added domain. */
  private void awaitDomain(String domain, boolean isPrivate) {
    for (AssembledServer server : cluster.servers()) {
      Eventually.await(
          () -> server.get(domain, "/probe").status(), status -> status == (isPrivate ? 401 : 404));
    }
  }

  private void renameTag(int tag) throws IOException {
    String name = model.newName("tag");
    send("PATCH", "tags/" + model.tags.get(tag), "{'name':'" + name + "'}");
    model.tags.set(tag, name);
    checks.awaitRename(tag);
    refreshAll();
  }

  /**
   * Merges a tag into another by tagging its links and deleting it, because a rename refuses a name
   * that exists. Then it gives a link a new tag with the old name.
   */
  private void mergeTag(int tag, Link next) throws IOException {
    String name = model.tags.get(tag);
    String into = pick(model.tags.stream().filter(other -> !other.equals(name)).toList());
    for (Link link : model.links(each -> !each.isTrashed && each.tags.contains(name))) {
      edit(link, tags(with(link.tags, into)));
    }
    send("DELETE", "tags/" + name, "");
    refreshAll();
    edit(next, tags(with(next.tags, name)));
    checks.shareAgain(tag);
  }

  private void edit(Link link, String fields) throws IOException {
    send("PATCH", link.url.apiPath(""), "{" + fields + "}");
    refresh(link);
  }

  private void refresh(Link link) throws IOException {
    if (!link.isDeleted) {
      model.update(link, cluster.send("GET", link.url.apiPath(""), "").json());
    }
  }

  private void refreshAll() throws IOException {
    for (Link link : model.links(_ -> true)) {
      refresh(link);
    }
  }

  private Reply send(String method, String path, String body) throws IOException {
    log.accept(method + " " + path + " " + body);
    return cluster.send(method, path, body);
  }

  private Url newUrl() {
    return new Url(random.nextBoolean() ? ShareModel.DEFAULT : pick(ShareModel.DOMAINS), newCode());
  }

  /** Prefers the code of a deleted link or alias, which the stale server may still have cached. */
  private String newCode() {
    return freeCodes.isEmpty() ? model.newName("code") : freeCodes.removeLast();
  }

  /** Most links get the first tag, whose share is large. */
  private String randomTags() {
    List<String> names = new ArrayList<>();
    for (int tag = 0; tag < model.tags.size(); tag++) {
      if (random.nextInt(4) < (tag == 0 ? 3 : 2)) {
        names.add(model.tags.get(tag));
      }
    }
    return tags(names);
  }

  private static String tags(List<String> names) {
    return "'tags':" + JsonTree.write(names);
  }

  private static List<String> with(List<String> values, String more) {
    return Stream.concat(values.stream(), Stream.of(more)).distinct().toList();
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
