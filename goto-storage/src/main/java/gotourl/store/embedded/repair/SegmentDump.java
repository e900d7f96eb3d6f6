package gotourl.store.embedded.repair;

import static java.util.stream.Collectors.joining;

import gotourl.access.Credential;
import gotourl.access.CredentialLimits;
import gotourl.access.StoredCredential;
import gotourl.access.UserProfile;
import gotourl.io.MalformedRecordException;
import gotourl.journal.FileDisk;
import gotourl.journal.ReplayListener.DamagedRange;
import gotourl.journal.SegmentHeader;
import gotourl.journal.SegmentInspector;
import gotourl.json.Timestamp;
import gotourl.link.IdempotencyKey;
import gotourl.link.Link;
import gotourl.link.LinkContent;
import gotourl.link.LinkSettings;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkField;
import gotourl.store.embedded.record.JournalRecord;
import gotourl.store.embedded.record.LinkFrame;
import gotourl.store.embedded.record.LinkFrameCodec;
import gotourl.store.embedded.record.RecordCodec;
import gotourl.store.embedded.record.RetryField;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Prints segments as text, one line per frame: {@code FILE OFFSET KIND name=value …}. It omits the
 * code generator's secret, the salts and the API key hashes.
 */
public final class SegmentDump implements SegmentInspector.Visitor {

  /** The fields that are printed before the password. The other simple fields follow the tags. */
  private static final List<LinkField> FIRST_FIELDS =
      List.of(
          LinkField.VALID_SINCE,
          LinkField.VALID_UNTIL,
          LinkField.FORWARD_QUERY,
          LinkField.REDIRECT_STATUS,
          LinkField.CACHE_SECONDS,
          LinkField.MAX_VISITS,
          LinkField.CRAWLABLE);

  /** The fields that are printed in another way, or not at all. */
  private static final Set<LinkField> SKIPPED_FIELDS =
      Set.of(LinkField.ENABLED, LinkField.IMPORTED_VISITS, LinkField.ALIASES);

  /** The names in a dump that differ from those in the API. */
  private static final Map<String, String> NAMES =
      Map.of(
          "forwardQuery", "forwardsQuery",
          "baseUrlRedirect", "base",
          "unknownRedirect", "unknown",
          "expiredRedirect", "expired",
          "expiredStatus", "expiredIsGone",
          "ignoreSeparators", "ignoresSeparators");

  private final Consumer<String> line;

  private SegmentDump(Consumer<String> line) {
    this.line = line;
  }

  public static void print(Path path, Consumer<String> line) throws IOException {
    Path absolute = path.toAbsolutePath();
    boolean isFile = !Files.isDirectory(absolute);
    Path parent = absolute.getParent();
    Path directory = isFile && parent != null ? parent : absolute;
    try (FileDisk disk = FileDisk.openExisting(directory)) {
      SegmentInspector inspection = new SegmentInspector(disk, new SegmentDump(line));
      if (isFile) {
        inspection.inspectFile(String.valueOf(absolute.getFileName()));
      } else {
        inspection.inspectAll();
      }
    }
  }

  @Override
  public void segment(String file, SegmentHeader header) {
    line.accept(
        "%s 0 segment number=%d content=%d journal=%s made=%s base=%d previousEnd=%d%s"
            .formatted(
                file,
                header.number(),
                header.content(),
                header.journal(),
                Timestamp.of(Instant.ofEpochMilli(header.epochMillis())),
                header.base(),
                header.previousEnd(),
                compacted(header)));
  }

  private static String compacted(SegmentHeader header) {
    SegmentHeader.Compacted compacted = header.compacted();
    return compacted == null
        ? ""
        : " generation=%d first=%d end=%d continuedEnd=%d"
            .formatted(
                compacted.generation(),
                compacted.first(),
                compacted.end(),
                compacted.continuedEnd());
  }

  @Override
  public void frame(String file, long offset, SegmentHeader segment, int kind, ByteBuffer payload) {
    line.accept(file + " " + offset + " " + text(segment, kind, payload));
  }

  private String text(SegmentHeader segment, int kind, ByteBuffer payload) {
    if (segment.content() != RecordCodec.CONTENT) {
      return "kind-%d bytes=%d".formatted(kind, payload.remaining());
    }
    try {
      return switch (RecordCodec.decode(segment, kind, payload.duplicate())) {
        case JournalRecord.StoreIdentity birth ->
            "birth foldsCase=%s time=%s"
                .formatted(
                    birth.foldsCase(), Timestamp.of(RecordCodec.birthTime(segment, payload)));
        case JournalRecord.Claim(int sequence, long next) ->
            "claim sequence=%d next=%d".formatted(sequence, next);
        case JournalRecord.Purge(long number, Instant purged) ->
            "purge number=%d time=%s".formatted(number, Timestamp.of(purged));
        case JournalRecord.Put put -> put(put);
        case JournalRecord.Issued(StoredCredential stored) -> secret(stored);
        case JournalRecord.Revoked(int number, Instant time) ->
            "revoke number=%d time=%s".formatted(number, Timestamp.of(time));
        case JournalRecord.Used(int number, Instant time) ->
            "use number=%d time=%s".formatted(number, Timestamp.of(time));
        case JournalRecord.Visited(long number, int count, Instant time) ->
            "visits number=%d count=%d time=%s".formatted(number, count, Timestamp.of(time));
        case JournalRecord.VisitsInDoubt(long end, Instant time) ->
            "visits below=%d unknown time=%s".formatted(end, Timestamp.of(time));
        case JournalRecord.TagNamed(int number, var name, Instant time, long _) ->
            "tag number=%d time=%s name=%s".formatted(number, Timestamp.of(time), name.text());
        case JournalRecord.TagDeleted(int number, Instant time) ->
            "untag number=%d time=%s".formatted(number, Timestamp.of(time));
        case JournalRecord.Tombstone(
                long number,
                int version,
                var key,
                Instant removed,
                long previous,
                var heir,
                boolean erasesHistory) ->
            "remove number=%d version=%d key=%s%s time=%s%s%s%s"
                .formatted(
                    number,
                    version,
                    key.code(),
                    domain(key),
                    Timestamp.of(removed),
                    before(previous),
                    heir.isPresent() ? " heir=" + heir.getAsLong() : "",
                    erasesHistory ? " erases-history" : "");
        case JournalRecord.Document(long revision, String name, var body, Instant time) ->
            // The body is left out, because it may hold the token of a share.
            "%s revision=%d time=%s name=%s"
                .formatted(
                    body.isPresent() ? "document" : "document-deleted",
                    revision,
                    Timestamp.of(time),
                    name);
        case JournalRecord.OfUser(long _, int number, var user, Instant time) ->
            // The user's other fields are left out, because they include a password hash.
            "%s number=%d time=%s%s"
                .formatted(
                    user.isPresent() ? "user" : "user-deleted",
                    number,
                    Timestamp.of(time),
                    user.map(packed -> packed.unpack().profile())
                        .filter(UserProfile::isLimited)
                        .map(profile -> " domains=" + new TreeSet<>(profile.domains()))
                        .orElse(""));
        case JournalRecord.RowDeleted(int number, var row, Instant time) ->
            "row-deleted number=%d time=%s hash=%016x created=%d"
                .formatted(number, Timestamp.of(time), row.hash(), row.created());
        case JournalRecord.RowForgotten(int number, Instant time) ->
            "row-forgotten number=%d time=%s".formatted(number, Timestamp.of(time));
        case JournalRecord.DomainSet(NamedDomain domain, Instant time) -> domain(domain, time);
        case JournalRecord.DomainOptionsSet(int number, DomainOptions options, Instant time) ->
            "domain-options number=%d%s files=%d time=%s"
                .formatted(
                    number,
                    options(NamedDomain.BLANK.withOptions(options), false),
                    options.files().size(),
                    Timestamp.of(time));
        case JournalRecord.DomainRemoved(int number, Instant time) ->
            "domain-removed number=%d time=%s".formatted(number, Timestamp.of(time));
      };
    } catch (MalformedRecordException e) {
      return "kind-%d bytes=%d cannot be read: %s"
          .formatted(kind, payload.remaining(), e.getMessage());
    }
  }

  private static String secret(StoredCredential stored) {
    Credential credential = stored.credential();
    CredentialLimits limits = credential.limits();
    return "secret number=%d operators=%s scopes=%s domains=%s tags=%s creationsPerHour=%d created=%s expires=%s name=%s"
        .formatted(
            credential.number(),
            stored.isAdminSecret(),
            new TreeSet<>(credential.scopes()),
            new TreeSet<>(limits.domains()),
            new TreeSet<>(limits.tags()),
            limits.creationsPerHour(),
            Timestamp.of(stored.created()),
            stored.expires() == null ? "never" : Timestamp.of(stored.expires()),
            credential.name());
  }

  private static String domain(LinkKey key) {
    return key.domain() == DomainKey.DEFAULT_NUMBER ? "" : " domain=" + key.domain();
  }

  private static String domain(NamedDomain domain, Instant time) {
    return "domain number=%d name=%s foldsCase=%s%s time=%s"
        .formatted(
            domain.number(),
            domain.name(),
            domain.domain().foldsCase(),
            options(domain, true),
            Timestamp.of(time));
  }

  private static String options(NamedDomain domain, boolean isFallback) {
    return DomainOption.ALL.stream()
        .filter(
            option -> option.isFallback() == isFallback && option.kind() != DomainOption.Kind.FILE)
        .filter(option ->
            !option.isText() || (option.isSet(domain) && option.kind() != DomainOption.Kind.IMAGE))
        .map(option -> name(option.label()) + "=" + Objects.toString(option.get(domain), ""))
        .collect(joining());
  }

  private static String name(String label) {
    return " " + NAMES.getOrDefault(label, label);
  }

  private static String before(long previousSegment) {
    return previousSegment == LinkFrame.NO_SEGMENT ? "" : " previousSegment=" + previousSegment;
  }

  private static String put(JournalRecord.Put put) {
    Link link = put.link();
    IdempotencyKey retryKey = RetryField.find(put.unknownFields());
    int unknown = put.unknownFields().length - (retryKey == null ? 0 : RetryField.BYTES);
    return "%s number=%d version=%d key=%s%s target=%s created=%s changed=%s%s%s%s%s"
        .formatted(
            link.version() == 1 ? "add" : "replace",
            link.number(),
            link.version(),
            link.key().code(),
            domain(link.key()),
            link.target(),
            Timestamp.of(link.created()),
            Timestamp.of(link.changed()),
            before(put.previousSegment()),
            fields(put.fields()),
            retryKey == null
                ? ""
                : " retryKey=%016x%016x".formatted(retryKey.high(), retryKey.low()),
            unknown == 0 ? "" : " unknownFields=" + unknown);
  }

  private static String fields(LinkFrameCodec fields) {
    LinkSettings settings = fields.settings();
    StringBuilder out = new StringBuilder();
    out.append(settings.enabled() ? "" : " disabled").append(settings.trashed() ? " binned" : "");
    FIRST_FIELDS.forEach(field -> out.append(field(field, fields)));
    out.append(settings.password().isPresent() ? " password" : "");
    if (!settings.rules().isEmpty()) {
      out.append(" rules=").append(settings.rules().rules().size());
    }
    out.append(fields.author() == LinkContent.NO_AUTHOR ? "" : " author=" + fields.author());
    if (fields.tags().length > 0) {
      out.append(" tags=");
      out.append(Arrays.stream(fields.tags()).mapToObj(Integer::toString).collect(joining(",")));
    }
    for (LinkField field : LinkField.SIMPLE) {
      if (!FIRST_FIELDS.contains(field) && !SKIPPED_FIELDS.contains(field)) {
        out.append(field(field, fields));
      }
    }
    return out.toString();
  }

  /** Formats a field, unless it has its default. Free text is quoted, to show where it ends. */
  private static String field(LinkField field, LinkFrameCodec fields) {
    String name = name(field.label());
    return switch (field.getUnlessDefault(fields.settings(), fields.metadata())) {
      case null -> "";
      case Boolean flag -> flag ? name : name + "=false";
      case Instant time -> name + "=" + Timestamp.of(time);
      case String text when field.type().choices().isEmpty() ->
          name + "=\"" + text.replace("\"", "\\\"") + '"';
      case Object other -> name + "=" + other;
    };
  }

  @Override
  public void damage(DamagedRange damage) {
    line.accept(
        "%s %d damage bytes=%d %s"
            .formatted(damage.file(), damage.offset(), damage.bytes(), damage.reason()));
  }
}
