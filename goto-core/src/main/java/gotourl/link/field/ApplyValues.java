package gotourl.link.field;

import static java.nio.charset.StandardCharsets.US_ASCII;

import gotourl.link.ApplyBase;
import gotourl.link.Link;
import gotourl.link.PasswordHash;
import gotourl.link.TagName;
import gotourl.link.code.LinkKey;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * The values in an {@link ApplyBase}. The format is field 70 in docs/internals/records.md.
 *
 * @param key the checksum of the domain and short code
 * @param checksums the checksum of each field that does not have its default, and of each optional
 *     one that the file states. {@code STATE} says that it lacks the link.
 * @param password the hash of the file's password, which a checksum could not be compared with
 */
public record ApplyValues(
    int key, Map<LinkField, Integer> checksums, Optional<PasswordHash> password) {

  /** Returns the base that the file with this tag has saved in the link. */
  public static Optional<ApplyValues> of(Link link, TagName tag) {
    ApplyBase base = link.metadata().applyBase();
    return base.isOf(tag) ? Optional.of(of(base)) : Optional.empty();
  }

  /** Reads a base other than {@link ApplyBase#NONE}. */
  public static ApplyValues of(ApplyBase base) {
    ByteBuffer in = base.values();
    int key = in.getInt();
    byte[] hash = new byte[in.getShort()];
    in.get(hash);
    Optional<PasswordHash> password =
        hash.length == 0
            ? Optional.empty()
            : Optional.of(new PasswordHash(new String(hash, US_ASCII)));
    return new ApplyValues(key, Checksums.read(in), password);
  }

  public static int checksum(LinkKey key) {
    return Checksums.of(key.domain() + "/" + key.code());
  }

  public ApplyBase toBase(TagName tag) {
    byte[] hash = password.map(PasswordHash::text).orElse("").getBytes(US_ASCII);
    ByteBuffer out =
        ByteBuffer.allocate(
            Integer.BYTES + Short.BYTES + hash.length + Checksums.FIELD_BYTES * checksums.size());
    Checksums.write(checksums, out.putInt(key).putShort((short) hash.length).put(hash));
    return ApplyBase.of(tag, !checksums.containsKey(LinkField.STATE), out.flip());
  }

  /** Returns a copy with the checksum of a field that is not optional. */
  public ApplyValues with(LinkField field, int checksum) {
    Map<LinkField, Integer> changed = new EnumMap<>(checksums);
    changed.compute(field, (_, _) -> checksum == Checksums.DEFAULT ? null : checksum);
    return new ApplyValues(key, changed, password);
  }
}
