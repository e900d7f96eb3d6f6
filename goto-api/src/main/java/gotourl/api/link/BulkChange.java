package gotourl.api.link;

import static gotourl.api.link.BulkCall.onThread;
import static gotourl.api.link.BulkCall.settled;
import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.BulkCall.Attempt;
import gotourl.api.link.BulkCall.RowResult;
import gotourl.api.link.BulkCall.Work;
import gotourl.api.link.LinkJson.Purpose;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.concurrent.BatchRunner;
import gotourl.concurrent.BatchRunner.Keys;
import gotourl.concurrent.Blocking;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.Edited;
import gotourl.link.ExternalId;
import gotourl.link.Link;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Removed;
import gotourl.link.LinkStore.Saved;
import gotourl.link.LinkStore.Stale;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.Removal;
import gotourl.link.ShortUrls;
import gotourl.link.UnreachableException;
import gotourl.link.Warning;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import gotourl.link.service.LinkChangeService;
import gotourl.link.service.LinkEdit;
import gotourl.link.service.LinkService.Affected;
import gotourl.link.service.Passwords;
import gotourl.link.service.UrlGuard;
import gotourl.link.service.VersionMatch;
import gotourl.transfer.dryrun.OverlayStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves {@code changes}: edits or deletes many links in one {@link BulkCall}. A row names a link,
 * and either the fields to change or how to delete it.
 */
final class BulkChange {

  /** The field of a row that selects how the link is deleted. */
  private static final String REMOVE = "remove";

  /** The field with the new short code. The {@code shortCode} field identifies the link. */
  private static final String NEW_CODE = "newShortCode";

  private static final String BIN = "bin";

  /** The limit on concurrent rows. Each garbage collection copies the stacks of their threads. */
  static final int MAX_CHANGES = 256;

  /** The limit on concurrent moves, which is as many as the store saves in one batch. */
  private static final int MAX_MOVES = 16;

  private final Passwords passwords;
  private final ResultMapper mapper;
  private final ShortUrls urls;
  private final Supplier<OverlayStore> overlays;

  BulkChange(
      Passwords passwords, ResultMapper mapper, ShortUrls urls, Supplier<OverlayStore> overlays) {
    this.overlays = overlays;
    this.passwords = passwords;
    this.mapper = mapper;
    this.urls = urls;
  }

  void run(RoutedCall call, StreamingApiRequest stream) throws ApiException, IOException {
    try (BulkTarget target = new BulkTarget(call, overlays)) {
      BulkCall.run(stream, List.of(ContentTypes.NDJSON, ApiResponse.JSON), new Run(target));
    }
  }

  /** The link of a row, and the external ID if the row names the link by that. */
  private record Named(LinkKey key, Optional<ExternalId> id) {}

  /** The state of one request. */
  private final class Run implements BulkCall.RowOperation {

    private final CallerAccess access;
    private final BulkTarget target;

    Run(BulkTarget target) {
      this.access = target.access();
      this.target = target;
    }

    /**
     * Most rows have a virtual thread, and starting them one by one would wake a carrier for each.
     */
    @Override
    public int groupRows() {
      return MAX_CHANGES / 4;
    }

    @Override
    public Work prepare(Map<String, @Nullable Object> row, FieldErrors faults, BatchRunner earlier)
        throws ApiException {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>(row);
      Optional<String> code = take(fields, LinkField.SHORT_CODE.label(), faults);
      Optional<String> domain = take(fields, RoutedCall.DOMAIN.name(), faults);
      Optional<String> remove = take(fields, REMOVE, faults);
      Optional<String> id =
          code.isEmpty() ? take(fields, LinkField.EXTERNAL_ID.label(), faults) : Optional.empty();
      if (code.isEmpty() && id.isEmpty()) {
        faults.add(
            FieldError.shape(
                LinkField.SHORT_CODE.label(), "is required in a row without an externalId"));
      }
      faults.throwIfAny();
      Named named =
          code.isPresent()
              ? new Named(access.key(new LinkName(code.get(), domain)), Optional.empty())
              : find(access.externalId(id.orElseThrow(), domain), earlier);
      if (remove.isPresent()) {
        fields.values().removeIf(Objects::isNull);
        return remove(named, remove.get(), fields, faults, earlier);
      }
      if (fields.containsKey(NEW_CODE)) {
        fields.put(LinkField.SHORT_CODE.label(), fields.remove(NEW_CODE));
      }
      return edit(named, fields, faults, earlier);
    }

    /**
     * An earlier row may still give the ID to a link. One that takes it away has that link's code.
     */
    private Named find(ExternalId id, BatchRunner earlier) throws ApiException {
      earlier.finishRowsWith(id);
      try {
        return new Named(access.link(id).key(), Optional.of(id));
      } catch (UnreachableException e) {
        throw new ApiException(StoreFailures.unreachable(e));
      }
    }

    private <O> O change(Class<O> type, Named link, BiFunction<LinkKey, VersionMatch, O> change) {
      return link.id.isPresent()
          ? access.links().change(type, link.id.get(), VersionMatch.ANY, change)
          : change.apply(link.key, VersionMatch.ANY);
    }

    private Work edit(
        Named named, Map<String, @Nullable Object> fields, FieldErrors faults, BatchRunner earlier)
        throws ApiException {
      LinkInput input =
          LinkJson.read(
              fields,
              Purpose.EDIT,
              new FieldValidation(access, passwords, named.key),
              new OwnerText(access),
              faults);
      faults.throwIfAny();
      LinkEdit edit = input.edit(access.author());
      Supplier<UrlGuard> guards = target.nextRow();
      Supplier<CompletionStage<RowResult>> start = onThread(() -> edit(named, edit, guards.get()));
      Affected link = access.links().peekAffected(named.key);
      // Any other row may affect a new short code or alias, such as by deleting a link that has it.
      if (input.code != null || !input.patch.aliases().orElse(List.of()).isEmpty()) {
        return new Work(new Keys(List.of()), 1, link.bytes(), start);
      }
      Keys keys = access.links().rowKeys(earlier, link.key(), edit);
      return new Work(keys, input.newDomain == null ? MAX_CHANGES : MAX_MOVES, link.bytes(), start);
    }

    private RowResult edit(Named named, LinkEdit edit, UrlGuard guard) {
      Edited edited =
          settled(
              change(
                  Edited.class,
                  named,
                  (key, versions) -> access.links().changes(guard).edit(key, versions, edit)));
      if (edited instanceof Saved && target.isDryRun()) {
        return RowResult.done(204, named.key, mapper.warnings(guard));
      }
      return edited instanceof Saved(Link link) && access.mayRead()
          ? RowResult.link(200, link.key(), urls, mapper.warnings(guard))
          : result(named.key, mapper.of(edited, guard, access), mapper.warnings(guard))
              .unlessQueueFull(edited);
    }

    private Work remove(
        Named named,
        String way,
        Map<String, @Nullable Object> fields,
        FieldErrors faults,
        BatchRunner earlier)
        throws ApiException {
      fields
          .keySet()
          .forEach(name -> faults.add(FieldError.shape(name, "cannot be combined with " + REMOVE)));
      if (target.isDryRun()) {
        faults.add(FieldError.shape(REMOVE, "cannot be combined with dryRun"));
      }
      faults.throwIfAny();
      Affected link = access.links().peekAffected(named.key);
      Keys keys = access.links().rowKeys(earlier, link.key(), LinkEdit.NONE);
      if (way.equals(BIN)) {
        return new Work(keys, MAX_CHANGES, link.bytes(), onThread(() -> moveToTrash(named)));
      }
      boolean purges = way.equals(RemoveParameter.PURGE.label());
      if (purges || way.equals(RemoveParameter.RELEASE.label())) {
        Attempt<Removal> attempt =
            new Attempt<>(
                () -> startDeleting(named, purges), removed -> result(named.key, removed, purges));
        return new Work(keys, MAX_CHANGES, link.bytes(), attempt);
      }
      faults.add(FieldError.shape(REMOVE, "must be \"bin\", \"release\" or \"purge\""));
      throw new ApiException(faults.response());
    }

    private RowResult moveToTrash(Named named) {
      Edited binned =
          change(
              Edited.class,
              named,
              (key, versions) ->
                  access.links().changes().moveToTrash(key, versions, access.author()));
      return result(named.key, mapper.binned(settled(binned), access), List.of())
          .unlessQueueFull(binned);
    }

    /** Avoids a thread if it can, because a thread takes a third of a deletion's CPU time. */
    private CompletionStage<? extends Removal> startDeleting(Named named, boolean purges) {
      Optional<CompletionStage<Removed>> started =
          purges || named.id.isPresent()
              ? Optional.empty()
              : access.links().changes().tryStartRemoving(named.key);
      return started.isPresent() ? started.get() : Blocking.start(() -> delete(named, purges));
    }

    private Removal delete(Named named, boolean purges) {
      LinkChangeService changes = access.links().changes();
      try {
        return settled(change(Removal.class, named, purges ? changes::purge : changes::remove));
      } catch (UnreachableException e) {
        return Unsaved.unreachable(e);
      }
    }

    private RowResult result(LinkKey key, Removal removed, boolean purges) {
      RowResult result =
          result(
              key,
              mapper.of(removed, access.mayRead()),
              removed instanceof Deleted deleted ? deleted.warnings(purges) : List.of());
      return removed instanceof Stale ? result.provisional() : result.unlessQueueFull(removed);
    }

    private static RowResult result(LinkKey key, ApiResponse response, List<Warning> warnings) {
      return response.status() < 300
          ? RowResult.done(response.status(), key, warnings)
          : RowResult.problem(response);
    }
  }

  /** Removes and returns a string member that is not a link field, or empty if it is missing. */
  private static Optional<String> take(
      Map<String, @Nullable Object> fields, String name, FieldErrors faults) {
    Object value = fields.remove(name);
    if (value == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(TEXT.parse(value));
    } catch (InvalidValueException reason) {
      reason.addTo(name, faults);
      return Optional.empty();
    }
  }

  /** The schema of a row. Its link fields are read as those of {@link LinkJson#CHANGE}. */
  static JsonType<?> row() {
    List<JsonField<?>> fields = new ArrayList<>();
    fields.add(
        JsonField.of(
            LinkField.SHORT_CODE.label(),
            TEXT,
            "The code of the link. Without it, externalId names the link instead of changing its ID."));
    fields.add(JsonField.of(RoutedCall.DOMAIN.name(), TEXT.orNull()));
    fields.add(
        JsonField.of(
            REMOVE,
            JsonType.oneOf(BIN, RemoveParameter.RELEASE.label(), RemoveParameter.PURGE.label()),
            "Moves the link to the trash (bin), deletes it and frees its code (release), or also erases its history (purge). Cannot be combined with fields to change."));
    fields.add(JsonField.of(NEW_CODE, TEXT, "The new short code."));
    LinkField.ALL.stream()
        .filter(row -> row.access().allowsEdit() && row != LinkField.SHORT_CODE)
        .forEach(row -> fields.add(LinkJson.input(row, Purpose.EDIT)));
    return JsonObject.request(AS_SENT, fields).named("LinkRow");
  }
}
