package gotourl.api.link;

import static gotourl.concurrent.Blocking.await;
import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;

import gotourl.access.Scope;
import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.BulkCall.RowResult;
import gotourl.api.link.BulkCall.Work;
import gotourl.api.message.AccessDenied;
import gotourl.api.message.ApiException;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.Problem;
import gotourl.api.message.RequestField;
import gotourl.api.message.RequestField.Spec;
import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.BatchRunner.Keys;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonObject.Order;
import gotourl.json.JsonTree;
import gotourl.json.RequestValues;
import gotourl.link.AddOptions;
import gotourl.link.ApplyBase;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkWithCodes;
import gotourl.link.TagName;
import gotourl.link.Tags;
import gotourl.link.Warning;
import gotourl.link.apply.ApplyEntry;
import gotourl.link.apply.ApplyMerge;
import gotourl.link.apply.ApplyPlan;
import gotourl.link.apply.ApplyPlan.Difference;
import gotourl.link.code.CodeReference;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.field.LinkPatch;
import gotourl.link.service.LinkService;
import gotourl.link.service.Passwords;
import gotourl.link.service.UrlGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Serves one request of {@code goto apply}. Each row is merged with the link as it is at that
 * moment, so saving never relies on an earlier plan.
 */
final class ApplyRows implements BulkCall.RowOperation {

  static final Spec TAG = new Spec("tag", "The tag of the file's links. It is required.", TEXT);

  static final Spec OVERWRITE =
      new Spec(
          "overwrite",
          "If true, the file's values also replace those that were changed on the server.",
          FLAG.withDefault(false));

  private static final JsonField<String> LINK =
      JsonField.of(
              "link",
              TEXT,
              "The current code of a link with the tag, as CODE or DOMAIN:CODE. Without it, the entry is created.")
          .ignoringNull();

  private static final JsonField<Object> ENTRY =
      JsonField.of(
              "entry",
              ApplyEntryReader.ENTRY.readBy(
                  json -> json instanceof Map<?, ?> ? json : notAnObject()))
          .ignoringNull();

  private static final JsonField<List<String>> RELEASE_CODES =
      JsonField.of(
              "releaseCodes",
              TEXT.list(),
              "The aliases and previous codes that the file gives to other links, spelled like link.")
          .ignoringNull();

  private static final JsonField<String> RELEASE_ID =
      JsonField.of(
              "releaseExternalId",
              TEXT,
              "The external ID that the file gives to another link. A link with another ID keeps that.")
          .ignoringNull();

  static final JsonObject<RequestValues> ROW =
      JsonObject.request(Order.AS_SENT, LINK, ENTRY, RELEASE_CODES, RELEASE_ID)
          .named(
              "ApplyRow",
              "An entry of the file, or what a link gives up. A row with only a link says that the file lacks it.");

  /** The limit on concurrent rows with a password, far below what {@link Passwords} can queue. */
  private static final int MAX_PASSWORDS = 4;

  private final ApplyApi server;
  private final RoutedCall call;
  private final CallerAccess access;
  private final boolean isDryRun;
  private final TagName tag;
  private final boolean overwrites;
  private final ConflictAuthors authors;

  ApplyRows(ApplyApi server, RoutedCall call, boolean isDryRun) throws ApiException {
    this.server = server;
    this.call = call;
    this.access = call.access();
    this.isDryRun = isDryRun;
    this.authors = new ConflictAuthors(access);
    FieldErrors faults = new FieldErrors();
    Map<Spec, String> query = RequestField.texts(call, List.of(TAG, OVERWRITE), faults);
    this.overwrites = RequestField.flag(query, OVERWRITE, faults);
    faults.throwIfAny();
    this.tag =
        switch (TagName.parse(query.getOrDefault(TAG, ""))) {
          case TagName.Valid(TagName valid) -> valid;
          case TagName.Invalid(TagName.Fault fault) ->
              throw new ApiException(FieldError.shape(TAG.name(), fault.message()).response());
        };
  }

  private static Object notAnObject() throws InvalidValueException {
    throw InvalidValueException.shape("must be an object");
  }

  @Override
  public int groupRows() {
    return BulkChange.MAX_CHANGES / 4;
  }

  @Override
  public Work prepare(Map<String, @Nullable Object> json, FieldErrors faults, BatchRunner earlier)
      throws ApiException {
    RequestValues row = ROW.read(json, new RequestValues(), faults);
    Optional<Map<String, @Nullable Object>> entry =
        row.find(ENTRY).map(it -> JsonTree.members((Map<?, ?>) it));
    if (json.get(LINK.name()) == null && json.get(ENTRY.name()) == null) {
      faults.add(FieldError.shape(LINK.name(), "is required in a row without an entry"));
    }
    if (entry.isPresent() && releases(row)) {
      faults.add(FieldError.shape(ENTRY.name(), "cannot be combined with a release"));
    }
    faults.throwIfAny();
    if (row.find(LINK).isEmpty()) {
      return creation(entry.orElseThrow());
    }
    LinkKey key = key(row.get(LINK));
    boolean hasPassword = entry.map(fields -> fields.get(LinkField.PASSWORD.label())).isPresent();
    return new Work(
        new Keys(List.of(key)),
        hasPassword ? MAX_PASSWORDS : BulkChange.MAX_CHANGES,
        access.links().peekAffected(key).bytes(),
        BulkCall.onThread(() -> change(key, entry, row)));
  }

  private static boolean releases(RequestValues row) {
    return !row.find(RELEASE_CODES).orElse(List.of()).isEmpty() || row.find(RELEASE_ID).isPresent();
  }

  private LinkKey key(String text) throws ApiException {
    CodeReference reference = CodeReference.parse(text);
    return access
        .findDomain(reference.domain().orElse(DomainKey.DEFAULT_NAME))
        .map(domain -> LinkKey.ofStored(domain.domain(), reference.code()))
        .orElseThrow(ApplyRows::changedMeanwhile);
  }

  private static ApiException changedMeanwhile() {
    return new ApiException(Problem.OUTDATED, "No link with the tag has this code anymore.");
  }

  private Work creation(Map<String, @Nullable Object> json) throws ApiException {
    ApplyEntryReader reader =
        ApplyEntryReader.read(json, tag, Optional.empty(), access, server.passwords());
    ApplyEntry entry = reader.entry(List.of(), isDryRun);
    boolean mayCreate = access.allows(Scope.CREATE);
    ApplyResult result =
        new ApplyResult(
            ApplyResult.values(entry.creation(), server.urls()),
            List.of(),
            List.of(),
            true,
            mayCreate,
            true,
            false,
            null);
    if (isDryRun) {
      return new Work(
          new Keys(List.of()),
          BulkChange.MAX_CHANGES,
          0,
          BulkCall.onThread(() -> planCreation(reader, entry, result)));
    }
    access.require(Scope.CREATE);
    LinkContent content = entry.content().withApplyBase(entry.values().toBase(tag));
    LinkCreation.Validated request = validate(reader.creation(Optional.of(entry.key()), content));
    return new Work(
        new Keys(server.creation().conflictKeys(request)),
        BulkCall.MAX_PENDING,
        0,
        () -> start(request, result));
  }

  private RowResult planCreation(ApplyEntryReader reader, ApplyEntry entry, ApplyResult result)
      throws ApiException {
    if (!overwrites && access.links().hasDeleted(entry.key(), entry.content())) {
      return done(200, ApplyResult.DELETED, List.of());
    }
    if (!result.isValidated()) {
      return done(200, result, List.of());
    }
    ApplyWrites writes = new ApplyWrites(access, server.mapper(), tag);
    LinkContent empty = LinkContent.to("");
    LinkPatch free =
        writes.withoutHeld(
            LinkPatch.between(empty, entry.content()), entry.key(), Optional.empty());
    Optional<LinkKey> key =
        Optional.of(entry.key()).filter(it -> !writes.isHeld(it, Optional.empty()));
    return await(start(validate(reader.creation(key, free.applyTo(empty))), result));
  }

  private LinkCreation.Validated validate(LinkInput input) throws ApiException {
    return server.creation().validate(input, true, new FieldErrors(), access, AddOptions.DEFAULT);
  }

  private CompletionStage<RowResult> start(LinkCreation.Validated request, ApplyResult result) {
    UrlGuard guard = access.guard(isDryRun);
    return server
        .creations()
        .start(
            request,
            call,
            call.access(),
            guard,
            outcome ->
                done(
                    outcome instanceof Saved ? 201 : 200, result, server.mapper().warnings(guard)));
  }

  private RowResult change(
      LinkKey key, Optional<Map<String, @Nullable Object>> json, RequestValues row)
      throws ApiException {
    LinkService links = access.links();
    Link link =
        links
            .findLatest(key)
            .filter(found -> found.isCurrentCode() && found.metadata().tags().names().contains(tag))
            .orElseThrow(ApplyRows::changedMeanwhile);
    LinkWithCodes whole = LinkWithCodes.of(link, links::findLatest);
    ApplyMerge merge = new ApplyMerge(whole, tag, overwrites, access.author());
    if (json.isEmpty() && !releases(row)) {
      return finish(whole, merge.remove(), true, merge.isDeletedInGoto());
    }
    refuseOtherFile(link);
    if (json.isEmpty()) {
      List<LinkKey> codes = new ArrayList<>();
      for (String code : row.find(RELEASE_CODES).orElse(List.of())) {
        codes.add(key(code));
      }
      return finish(whole, merge.release(codes, row.find(RELEASE_ID)), true, false);
    }
    ApplyEntryReader reader =
        ApplyEntryReader.read(json.get(), tag, Optional.of(link), access, server.passwords());
    // Comparing would let a caller who cannot change the password confirm a guess.
    boolean compares =
        !reader.statesPassword() || merge.passwords().isEmpty() || links.mayChange(link);
    ApplyEntry entry =
        compares
            ? reader.entry(merge.passwords(), isDryRun || !links.mayChange(link))
            : reader.entryWithoutPassword();
    ApplyPlan plan = merge.merge(entry, reader.domain());
    boolean lacksPassword = reader.expectsPassword() && link.settings().password().isEmpty();
    return finish(
        whole,
        lacksPassword ? plan.keeping(new Difference(LinkField.HAS_PASSWORD, false, true)) : plan,
        compares,
        false);
  }

  private void refuseOtherFile(Link link) throws ApiException {
    ApplyBase base = link.metadata().applyBase();
    Tags tags = link.metadata().tags();
    if (!base.isOf(tag) && base.isListed(tags)) {
      TagName other = tags.names().stream().filter(base::isOf).findFirst().orElseThrow();
      throw new ApiException(
          Problem.REFUSED,
          "The file of the tag \"%s\" lists this link. To hand it over, remove that tag from the link, and its entry from that file."
              .formatted(other.text()));
    }
  }

  private RowResult finish(
      LinkWithCodes whole, ApplyPlan plan, boolean hasComparedPassword, boolean isDeleted) {
    Link link = whole.link();
    boolean mayChange = access.links().mayChange(link);
    if (!mayChange && !plan.changes().isEmpty() && access.allows(Scope.WRITE)) {
      return RowResult.problem(AccessDenied.notOwner(true));
    }
    boolean saves = mayChange && plan.conflicts().isEmpty() && plan.writes();
    ApplyWrites writes = new ApplyWrites(access, server.mapper(), tag);
    Optional<RowResult> failure =
        !saves
            ? Optional.empty()
            : isDryRun ? writes.validate(link, plan) : writes.save(link, plan);
    if (failure.isPresent()) {
      return failure.get();
    }
    boolean trashes =
        isDryRun && plan.changes().contains(new Difference(LinkField.STATE, false, true));
    return done(
        200,
        new ApplyResult(
            ApplyResult.values(plan.changes(), server.urls()),
            ApplyResult.values(plan.kept(), server.urls()),
            plan.conflicts().stream()
                .flatMap(each ->
                    ApplyResult.values(
                        each, authors.of(whole, each.field()).orElse(null), server.urls()))
                .toList(),
            saves,
            mayChange || plan.changes().isEmpty(),
            hasComparedPassword,
            isDeleted,
            trashes ? server.clicks().count(link).total() : null),
        writes.warnings());
  }

  private static RowResult done(int status, ApplyResult result, List<Warning> warnings) {
    return (number, results) -> results.applied(number, status, warnings, result);
  }
}
