package gotourl.store.cassandra;

import static gotourl.store.cassandra.SnapshotCodec.BOOLEAN;
import static gotourl.store.cassandra.SnapshotCodec.INT;
import static gotourl.store.cassandra.SnapshotCodec.TEXT;

import gotourl.link.Lineage;
import gotourl.link.Link;
import gotourl.link.Tags;
import gotourl.link.code.DomainKey;
import gotourl.link.domain.DomainOption;
import gotourl.link.domain.Fallbacks;
import gotourl.link.domain.NamedDomain;
import gotourl.link.field.LinkCodec;
import gotourl.store.cassandra.RedirectSnapshot.SavedLink;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The encoding of a {@link RedirectSnapshot}. */
final class SnapshotFormat {

  /** The version, which each new value increases. The file is a cache, so others are ignored. */
  static final int VERSION = LinkCodec.VERSION + DomainOption.ALL.size();

  private static final SnapshotCodec<Optional<String>> OPTIONAL_TEXT = TEXT.optional();

  private static final SnapshotCodec<List<NamedDomain>> DOMAINS =
      new SnapshotCodec<>(SnapshotFormat::writeDomain, SnapshotFormat::readDomain).list();

  private static final SnapshotCodec<List<Map.Entry<String, String>>> FILES =
      new SnapshotCodec<Map.Entry<String, String>>(
              (out, file) -> {
                TEXT.write(out, file.getKey());
                TEXT.write(out, file.getValue());
              },
              in -> Map.entry(TEXT.read(in), TEXT.read(in)))
          .list();

  private SnapshotFormat() {}

  private static SnapshotCodec<List<SavedLink>> links() {
    ByteBuffer buffer = ByteBuffer.allocate(LinkCodec.MAX_BYTES);
    return new SnapshotCodec<SavedLink>(
            (out, saved) -> writeLink(out, saved, buffer), SnapshotFormat::readLink)
        .list();
  }

  static void write(DataOutputStream out, RedirectSnapshot snapshot) throws IOException {
    TEXT.write(out, snapshot.shareSalt());
    out.writeLong(snapshot.domainsRevision());
    DOMAINS.write(out, snapshot.domains());
    FILES.write(out, List.copyOf(new TreeMap<>(snapshot.certificates()).entrySet()));
    links().write(out, snapshot.links());
  }

  /** Reads a snapshot. The caller must have verified the checksum. */
  static RedirectSnapshot read(DataInputStream in) throws IOException {
    return new RedirectSnapshot(
        TEXT.read(in),
        in.readLong(),
        DOMAINS.read(in),
        FILES.read(in).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
        links().read(in));
  }

  private static void writeDomain(DataOutputStream out, NamedDomain domain) throws IOException {
    out.writeInt(domain.number());
    out.writeBoolean(domain.domain().foldsCase());
    TEXT.write(out, domain.name());
    for (DomainOption option : DomainOption.ALL) {
      if (option.isBoolean()) {
        out.writeBoolean(option.isSet(domain));
      } else {
        OPTIONAL_TEXT.write(out, Optional.ofNullable((String) option.get(domain)));
      }
    }
  }

  private static NamedDomain readDomain(DataInputStream in) throws IOException {
    NamedDomain domain =
        new NamedDomain(
            new DomainKey(in.readInt(), in.readBoolean()), TEXT.read(in), Fallbacks.NONE);
    for (DomainOption option : DomainOption.ALL) {
      domain =
          option.set(
              domain, option.isBoolean() ? BOOLEAN.read(in) : OPTIONAL_TEXT.read(in).orElse(null));
    }
    return domain;
  }

  private static void writeLink(DataOutputStream out, SavedLink saved, ByteBuffer buffer)
      throws IOException {
    Link link = saved.link();
    Link brief =
        link.withContent(link.content().withMetadata(link.metadata().withTags(Tags.NONE)))
            // Redirects need no more of the lineage.
            .withLineage(new Lineage(link.lineage().first(), List.of(), List.of()));
    int length = LinkCodec.write(brief, buffer).remaining();
    out.writeInt(length);
    out.write(buffer.array(), buffer.arrayOffset(), length);
    INT.list().write(out, saved.tags().stream().sorted().toList());
  }

  private static SavedLink readLink(DataInputStream in) throws IOException {
    Link link = LinkCodec.read(ByteBuffer.wrap(in.readNBytes(in.readInt())));
    return new SavedLink(link, Set.copyOf(INT.list().read(in)));
  }
}
