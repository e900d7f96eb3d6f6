package gotourl.transfer;

import gotourl.access.CredentialStore;
import gotourl.access.PackedUser;
import gotourl.access.StoredCredential;
import gotourl.access.User;
import gotourl.link.DocumentStore;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkFilter;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unlisted;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.TagName;
import gotourl.link.TagStore;
import gotourl.link.code.CodeGenerator.Generator;
import gotourl.link.document.Documents;
import gotourl.link.document.Share;
import gotourl.link.document.Shares;
import gotourl.link.domain.NamedDomain;
import gotourl.link.service.LinkWalk;
import gotourl.memory.Footprint;
import gotourl.transfer.model.Diagnostic;
import gotourl.transfer.model.QuotedText;
import gotourl.transfer.model.Row.RowPosition;
import gotourl.webhook.Webhook;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Imports the parts of a Goto export other than links and domains: tags, documents, credentials,
 * users, and the state of the code generator.
 */
final class ServerStateImport {

  /** The heap use of a waiting API key, with room for its limits. */
  private static final int KEY_BYTES = 4 << 10;

  private final LinkStore store;
  private final CredentialStore credentials;
  private final ImportPipeline pipeline;
  private final ImportAudit audit;
  private final boolean isDryRun;
  private final boolean wasEmpty;
  private final AuthorMapping authors;
  private final RemovedAccess removed;
  private final UserImport users;

  /** The shares that this import has added. An export lists them before their creators. */
  private final Map<Share, AddedShare> addedShares = new LinkedHashMap<>();

  private record AddedShare(RowPosition place, String document) {}

  ServerStateImport(
      LinkStore store,
      CredentialStore credentials,
      ImportPipeline pipeline,
      ImportAudit audit,
      boolean isDryRun) {
    this.store = store;
    this.credentials = credentials;
    this.pipeline = pipeline;
    this.audit = audit;
    this.isDryRun = isDryRun;
    this.wasEmpty = store.size() == 0;
    this.authors = new AuthorMapping(credentials, this::skipCredentialNumbersBefore);
    this.removed = new RemovedAccess(store, credentials, pipeline);
    this.users = new UserImport(credentials, authors, removed, pipeline, audit, isDryRun);
  }

  /** Imports the rows that still wait, because the export has no code generator. */
  void finish() {
    removed.finish();
  }

  UserImport users() {
    return users;
  }

  /**
   * Maps an author in the source to a credential number on this server, or to {@link
   * LinkContent#NO_AUTHOR}.
   */
  int author(int there) {
    return authors.localNumber(there);
  }

  void tag(RowPosition place, String name) {
    switch (TagName.parse(name)) {
      case TagName.Invalid(TagName.Fault fault) ->
          pipeline.refuse(place, "tag " + QuotedText.of(name) + " " + fault.message());
      case TagName.Valid(TagName valid) -> createTag(place, valid);
    }
  }

  private void createTag(RowPosition place, TagName name) {
    switch (pipeline.saveItem(() -> store.tags().create(name))) {
      case TagStore.Known _ -> {}
      case TagStore.LimitReached _ ->
          pipeline.refuse(
              place,
              "tag "
                  + QuotedText.of(name.text())
                  + ": the maximum number of tags has been reached");
      case Unsaved unsaved -> throw pipeline.stopped(unsaved.message());
    }
  }

  /** Imports a document, such as a share or a UTM template. An existing one is never replaced. */
  void document(RowPosition place, String name, String body) {
    // Version 0.5.0 exports markers, whose domain numbers mean nothing here.
    if (!DocumentStore.isLocal(name)) {
      removed.defer(Footprint.of(List.of(name, body)), () -> addDocument(place, name, body));
    }
  }

  private void addDocument(RowPosition place, String name, String body) {
    String existing = store.documents().all().get(name);
    if (body.equals(existing)) {
      recordImport(name);
      return;
    }
    String subject = "document " + QuotedText.of(name);
    if (!DocumentStore.isValid(name, body)
        || !(Documents.isWellFormed(name, body) || Webhook.isWellFormed(name, body))) {
      pipeline.refuse(place, subject + " is not a valid share, UTM template, webhook or signature");
      return;
    }
    (existing == null ? obstacle(name, body) : Optional.of("this server has its own version"))
        .ifPresentOrElse(
            reason ->
                pipeline.warn(place, subject + " was skipped, because " + reason, Diagnostic.NONE),
            () -> saveDocument(place, name, body));
  }

  private Optional<String> obstacle(String name, String body) {
    if (!Documents.isSensitive(name)) {
      return Optional.empty();
    }
    if (removed.wasImported(name) || !(wasEmpty || removed.isForeign())) {
      return Optional.of("it may have been deleted on this server");
    }
    return Share.parse(body)
        .filter(share -> !wasEmpty && hasLinks(share))
        .map(_ -> "it would share the statistics of links that are already on this server");
  }

  private boolean hasLinks(Share share) {
    Predicate<String> isShared =
        share.subject() instanceof Share.OfLink link
            ? link.domain()::equals
            : share::includesDomain;
    var domains =
        new LinkFilter.OfDomain(
            store.domains().current().all().stream()
                .filter(domain -> isShared.test(domain.name()))
                .map(NamedDomain::number)
                .collect(Collectors.toSet()));
    LinkFilter filter =
        switch (share.subject()) {
          case Share.OfLink(_, String code, Instant created, _) ->
              LinkFilter.of(
                  domains,
                  new LinkFilter.WithPrefix(code),
                  new LinkFilter.CreatedBetween(created, created.plusMillis(1)));
          case Share.OfTag(TagName tag) ->
              LinkFilter.of(domains, new LinkFilter.Tagged(Set.of(tag), true));
          case Share.OfCampaign _, Share.OfAllLinks _ -> LinkFilter.of(domains);
        };
    LinkWalk walk = new LinkWalk(store::list, filter).withOtherCodes().pageSize(1);
    List<Link> found = new ArrayList<>();
    Optional<Unlisted> failure = walk.forEach(() -> !found.isEmpty(), found::add);
    if (failure.isPresent()) {
      throw pipeline.stopped(failure.get().reason().message());
    }
    return !found.isEmpty();
  }

  private void recordImport(String document) {
    if (Documents.isSensitive(document)) {
      removed.recordImport(document);
    }
  }

  /** Imports a user. The limit of a refused user is saved in their shares from this import. */
  void user(RowPosition place, User user) {
    int bytes = 4 * PackedUser.of(user).size();
    removed.deferIfRetired(
        user.number(),
        bytes,
        () -> {
          if (!users.tryAdd(place, user) && user.profile().isLimited()) {
            // A backup lists its shares after their creators, so this has to wait for them too.
            removed.defer(bytes, () -> removed.defer(0, () -> limitShares(user)));
          }
        });
  }

  private void limitShares(User user) {
    List<Share> shares =
        addedShares.keySet().stream()
            .filter(share -> share.creator().id().equals(user.id().text()))
            .toList();
    Set<String> limit = user.profile().domains();
    if (pipeline.retrying(() -> Shares.keepLimit(store.documents(), shares::contains, limit))
        instanceof Unsaved unsaved) {
      throw pipeline.stopped(unsaved.message());
    }
    for (Share share : shares) {
      AddedShare added = Objects.requireNonNull(addedShares.remove(share));
      if (!store.documents().all().containsKey(added.document)) {
        pipeline.refuse(
            added.place,
            "document %s: its creator %s is limited to domains and was not imported; create the share again"
                .formatted(QuotedText.of(added.document), QuotedText.of(user.profile().label())));
      }
    }
  }

  private void saveDocument(RowPosition place, String name, String body) {
    switch (pipeline.saveItem(() -> store.documents().put(name, body))) {
      case DocumentStore.Done _ -> {
        recordImport(name);
        Share.parse(body).ifPresent(share -> addedShares.put(share, new AddedShare(place, name)));
      }
      case DocumentStore.NoRoom _ ->
          pipeline.refuse(
              place,
              "document "
                  + QuotedText.of(name)
                  + ": there is no room for more shares and UTM templates");
      case Unsaved unsaved -> throw pipeline.stopped(unsaved.message());
    }
  }

  void generator(RowPosition place, Generator generator, int nextSecret) {
    removed.finish(generator);
    switch (pipeline.saveItem(() -> store.adopt(generator))) {
      case LinkStore.Continued _ -> skipCredentialNumbersBefore(nextSecret);
      case LinkStore.AlreadyInUse _ ->
          pipeline.warn(
              place,
              "the code generator's secret was not imported, because this server has "
                  + "already generated codes with its own. The codes of links that were deleted"
                  + " from the source may be generated again. To avoid this, import into a new "
                  + "data directory",
              Diagnostic.NONE);
      case Unsaved unsaved -> throw pipeline.stopped(unsaved.message());
    }
  }

  private void skipCredentialNumbersBefore(int next) {
    if (!isDryRun
        && pipeline.saveItem(() -> credentials.skipNumbers(next))
            instanceof CredentialStore.Unsaved unsaved) {
      throw pipeline.stopped(unsaved.reason());
    }
  }

  void credential(RowPosition place, StoredCredential stored) {
    removed.deferIfRetired(stored.credential().number(), KEY_BYTES, () -> addKey(place, stored));
  }

  private void addKey(RowPosition place, StoredCredential stored) {
    int number = stored.credential().number();
    String id = "key:" + HexFormat.of().formatHex(stored.hash().bytes());
    Optional<StoredCredential> here = credentials.find(stored.hash());
    if (here.isPresent()) {
      authors.add(number, here.get().credential().number());
      removed.recordImport(id);
      return;
    }
    if (removed.includes(id, number)) {
      pipeline.refuse(
          place,
          "API key "
              + QuotedText.of(stored.credential().name())
              + " may have been revoked on this server; create a new key");
      return;
    }
    if (!stored.isRemoteUser()) {
      users.listKey(place, stored.credential().name(), stored.credential().scopes(), "");
    }
    if (isDryRun) {
      return;
    }
    switch (pipeline.saveItem(() -> credentials.adopt(stored))) {
      case CredentialStore.New(StoredCredential made) -> {
        authors.add(number, made.credential().number());
        audit.keyCreated(made.credential());
        removed.recordImport(id);
      }
      case CredentialStore.Full _ ->
          pipeline.refuse(
              place,
              "API key "
                  + QuotedText.of(stored.credential().name())
                  + ": the maximum number of API keys has been reached");
      case CredentialStore.Unsaved unsaved -> throw pipeline.stopped(unsaved.reason());
    }
  }
}
