package gotourl.api.link;

import static gotourl.json.JsonObject.Order.AS_SENT;
import static gotourl.json.JsonType.TEXT;

import gotourl.api.endpoint.CallerAccess;
import gotourl.api.endpoint.CallerAccess.LinkName;
import gotourl.api.endpoint.RoutedCall;
import gotourl.api.link.LinkJson.Purpose;
import gotourl.api.message.ApiException;
import gotourl.api.message.ApiResponse;
import gotourl.api.message.ContentTypes;
import gotourl.api.message.FieldError;
import gotourl.api.message.FieldError.FieldErrors;
import gotourl.api.message.StoreFailures;
import gotourl.api.message.StreamingApiRequest;
import gotourl.json.InvalidValueException;
import gotourl.json.JsonField;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import gotourl.link.DomainWarnings.Warning;
import gotourl.link.Link;
import gotourl.link.LinkChangeService;
import gotourl.link.LinkService;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Deleted;
import gotourl.link.LinkStore.Saved;
import gotourl.link.Passwords;
import gotourl.link.SeparatorRules;
import gotourl.link.ShortUrls;
import gotourl.link.UrlGuard;
import gotourl.link.VersionMatch;
import gotourl.link.code.LinkKey;
import gotourl.link.field.LinkField;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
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

  /** The limit on concurrent moves, each of which reserves much space in the save queue. */
  private static final int MAX_MOVES = 16;

  private final Passwords passwords;
  private final ResultMapper mapper;
  private final ShortUrls urls;

  BulkChange(Passwords passwords, ResultMapper mapper, ShortUrls urls) {
    this.passwords = passwords;
    this.mapper = mapper;
    this.urls = urls;
  }

  void run(StreamingApiRequest call, CallerAccess access, boolean isDryRun)
      throws ApiException, IOException {
    BulkCall.run(call, List.of(ContentTypes.NDJSON, ApiResponse.JSON), new Run(access, isDryRun));
  }

  /** The state of one request. */
  private final class Run implements BulkCall.RowOperation {

    private final CallerAccess access;
    private final boolean isDryRun;

    /**
     * The changes in progress, by link. A later row for the same link waits for the earlier one.
     */
    private final Map<LinkKey, CompletionStage<?>> inProgress = new HashMap<>();

    /** The latest rows that move a link to another domain, by their old key. */
    private final Queue<LinkKey> moves = new ArrayDeque<>();

    Run(CallerAccess access, boolean isDryRun) {
      this.access = access;
      this.isDryRun = isDryRun;
    }

    @Override
    public BulkCall.PendingRow begin(Map<String, @Nullable Object> row, FieldErrors faults)
        throws ApiException {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>(row);
      Optional<String> code = take(fields, LinkField.SHORT_CODE.label(), faults);
      Optional<String> domain = take(fields, RoutedCall.DOMAIN.name(), faults);
      Optional<String> remove = take(fields, REMOVE, faults);
      if (code.isEmpty()) {
        faults.add(FieldError.shape(LinkField.SHORT_CODE.label(), "is required"));
      }
      faults.throwIfAny();
      LinkKey key = access.key(new LinkName(code.get(), domain));
      if (remove.isPresent()) {
        fields.values().removeIf(Objects::isNull);
        return remove(key, remove.get(), fields, faults);
      }
      if (fields.containsKey(NEW_CODE)) {
        fields.put(LinkField.SHORT_CODE.label(), fields.remove(NEW_CODE));
      }
      return edit(key, fields, faults);
    }

    private BulkCall.PendingRow edit(
        LinkKey key, Map<String, @Nullable Object> fields, FieldErrors faults) throws ApiException {
      LinkInput input =
          LinkJson.read(
              fields,
              Purpose.EDIT,
              new FieldValidation(access, passwords, key),
              new OwnerText(access),
              faults);
      faults.throwIfAny();
      awaitBefore(key);
      boolean mayGainCode = input.code != null || !input.aliases.orElse(List.of()).isEmpty();
      // Other rows may refer to a new short code or alias, so this row must not run concurrently.
      if (mayGainCode) {
        inProgress.values().forEach(before -> before.toCompletableFuture().join());
      }
      if (input.newDomain != null && moves.size() == MAX_MOVES) {
        await(moves.remove());
      }
      UrlGuard guard = access.guard(isDryRun);
      CompletionStage<LinkChangeService.Edited> stage =
          access.links().changes(guard).edit(key, VersionMatch.ANY, input.edit(access.author()));
      BulkCall.PendingRow row =
          begun(
              key,
              settledEdit(stage),
              edited ->
                  edited instanceof Saved(Link link) && access.mayRead() && !isDryRun
                      ? BulkCall.PendingRow.link(200, link.key(), urls, guard.warnings())
                      : result(key, mapper.of(edited, guard, access), guard.warnings()));
      if (mayGainCode) {
        awaitBefore(key);
      } else if (input.newDomain != null) {
        moves.add(key);
      }
      return row;
    }

    private BulkCall.PendingRow remove(
        LinkKey key, String way, Map<String, @Nullable Object> fields, FieldErrors faults)
        throws ApiException {
      fields
          .keySet()
          .forEach(name -> faults.add(FieldError.shape(name, "cannot be combined with " + REMOVE)));
      if (isDryRun) {
        faults.add(FieldError.shape(REMOVE, "cannot be combined with dryRun"));
      }
      faults.throwIfAny();
      awaitBefore(key);
      LinkService within = access.links();
      boolean mayRead = access.mayRead();
      if (way.equals(BIN)) {
        return begun(
            key,
            settledEdit(within.changes().moveToTrash(key, VersionMatch.ANY, access.author())),
            binned -> result(key, mapper.binned(binned, access), List.of()));
      }
      if (way.equals(RemoveParameter.RELEASE.label())) {
        return begun(
            key,
            settledRemoval(within.changes().remove(key, VersionMatch.ANY)),
            removed -> result(key, mapper.of(removed, mayRead), List.of()));
      }
      if (way.equals(RemoveParameter.PURGE.label())) {
        return begun(
            key,
            settledRemoval(within.changes().purge(key, VersionMatch.ANY)),
            removed ->
                result(
                    key,
                    mapper.of(removed, mayRead),
                    removed instanceof LinkStore.Deleted deleted
                        ? deleted.purgeWarnings()
                        : List.of()));
      }
      faults.add(FieldError.shape(REMOVE, "must be \"bin\", \"release\" or \"purge\""));
      throw new ApiException(faults.response());
    }

    /** Waits for the earlier rows for this key, and for moves that may give a link this code. */
    private void awaitBefore(LinkKey key) {
      moves.stream().filter(moved -> spelling(moved).equals(spelling(key))).forEach(this::await);
      await(key);
    }

    private static String spelling(LinkKey key) {
      return SeparatorRules.canonical(key).code();
    }

    private void await(LinkKey key) {
      CompletionStage<?> before = inProgress.get(key);
      if (before != null) {
        var _ = before.toCompletableFuture().join();
      }
    }

    private <O> BulkCall.PendingRow begun(
        LinkKey key, CompletionStage<O> stage, Function<O, BulkCall.PendingRow> toResult) {
      CompletableFuture<BulkCall.PendingRow> result =
          stage
              .thenApply(toResult)
              .exceptionally(failure -> BulkCall.PendingRow.problem(unreachable(failure)))
              .toCompletableFuture();
      inProgress.put(key, result);
      return (number, results) -> {
        BulkCall.PendingRow ended = result.join();
        inProgress.remove(key, result);
        ended.writeResult(number, results);
      };
    }

    private static BulkCall.PendingRow result(
        LinkKey key, ApiResponse response, List<Warning> warnings) {
      return response.status() < 300
          ? BulkCall.PendingRow.done(response.status(), key, warnings)
          : BulkCall.PendingRow.problem(response);
    }
  }

  private static CompletionStage<LinkChangeService.Edited> settledEdit(
      CompletionStage<LinkChangeService.Edited> edit) {
    return BulkCall.settled(edit, Saved::new, unsaved -> unsaved);
  }

  private static CompletionStage<LinkChangeService.Removed> settledRemoval(
      CompletionStage<LinkChangeService.Removed> removal) {
    return BulkCall.settled(removal, Deleted::new, unsaved -> unsaved);
  }

  /** Fails only the row whose link cannot be read, so that the other rows still get results. */
  private static ApiResponse unreachable(Throwable failure) {
    return StoreFailures.unreachable(
        failure instanceof CompletionException wrapped
            ? wrapped
            : new CompletionException(failure));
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
    fields.add(JsonField.of(LinkField.SHORT_CODE.label(), TEXT).required());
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
