package gotourl.store.embedded.record;

import gotourl.access.PackedUser;
import gotourl.access.StoredCredential;
import gotourl.link.DeletedRow;
import gotourl.link.Link;
import gotourl.link.TagName;
import gotourl.link.code.LinkKey;
import gotourl.link.domain.DomainOptions;
import gotourl.link.domain.NamedDomain;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The decoded content of one frame of the links' journal. Records are never compared, so arrays are
 * safe as components.
 */
@SuppressWarnings("ArrayRecordComponent")
public sealed interface JournalRecord {

  /**
   * The identity of a store, which is its first frame.
   *
   * @param foldsCase whether short codes are case-insensitive
   * @param secret the secret of the code generator
   */
  record StoreIdentity(boolean foldsCase, byte[] secret) implements JournalRecord {}

  /** Marks the numbers of a sequence below {@code next} as used. */
  record Claim(int sequence, long next) implements JournalRecord {}

  /**
   * Stores one version of a link, either the first version or an update.
   *
   * @param previousSegment the number of the segment with the previous version, or {@link
   *     LinkFrame#NO_SEGMENT}
   * @param unknownFields see {@link LinkFrameCodec#unknown}
   */
  record Put(Link link, long previousSegment, byte[] unknownFields) implements JournalRecord {

    public LinkFrameCodec fields() {
      return LinkFrameCodec.of(link.content(), link.lineage(), unknownFields);
    }
  }

  /** Records that a link was purged, which means that all its frames must be erased from disk. */
  record Purge(long number, Instant purged) implements JournalRecord {}

  /**
   * Records that a link was deleted.
   *
   * @param version one higher than the link's last version
   * @param previousSegment see {@link Put}
   * @param heir see {@link gotourl.link.LinkStore#findHeir}
   * @param erasesHistory whether the link's versions expire at once, whatever the retention is
   */
  record Tombstone(
      long number,
      int version,
      LinkKey key,
      Instant removed,
      long previousSegment,
      OptionalLong heir,
      boolean erasesHistory)
      implements JournalRecord {}

  /**
   * A record about a tag, domain, credential, document or visit count. {@code AuxiliaryTables}
   * holds the resulting state.
   */
  sealed interface Auxiliary extends JournalRecord {

    Instant time();
  }

  /** The placeholder for records whose time does not matter. */
  Instant NO_TIME = Instant.EPOCH;

  sealed interface OfVisits extends Auxiliary {}

  /** The total number of visits counted for this link, over all its versions. */
  record Visited(long number, int count, Instant time) implements OfVisits {}

  /**
   * Records that visits may have been lost for links with numbers below {@code end}. Visit counts
   * saved before this record are therefore only lower bounds.
   */
  record VisitsInDoubt(long end, Instant time) implements OfVisits {}

  sealed interface OfTag extends Auxiliary {

    int number();
  }

  /**
   * Records that a tag was created or renamed.
   *
   * @param links the tag's link count in a checkpoint. It is 0 in the journal, where the count
   *     follows from the links' own frames
   */
  record TagNamed(int number, TagName name, Instant time, long links) implements OfTag {}

  /** Records that a tag was deleted. Its number is not reused. */
  record TagDeleted(int number, Instant time) implements OfTag {}

  sealed interface OfCredential extends Auxiliary {

    int number();
  }

  /** Records that a credential was created. The credential has not been used at this point. */
  record Issued(StoredCredential stored) implements OfCredential {

    @Override
    public int number() {
      return stored.credential().number();
    }

    @Override
    public Instant time() {
      return stored.created();
    }
  }

  /** Records that a credential was revoked. Its number is not reused. */
  record Revoked(int number, Instant time) implements OfCredential {}

  record Used(int number, Instant time) implements OfCredential {}

  /**
   * Sets or deletes a document.
   *
   * @param revision tells this record from earlier ones with the same name
   * @param body the text, or empty if the document was deleted
   */
  record Document(long revision, String name, Optional<String> body, Instant time)
      implements Auxiliary {}

  /**
   * A revision of a user, or the deletion of a user if {@code user} is empty.
   *
   * @param sequence increases with each such record
   */
  record OfUser(long sequence, int number, Optional<PackedUser> user, Instant time)
      implements Auxiliary {}

  sealed interface OfDeletedRow extends Auxiliary {}

  /** A new {@link DeletedRow}. No other row in the table has its number. */
  record RowDeleted(int number, DeletedRow row, Instant time) implements OfDeletedRow {}

  /** Removes a {@link DeletedRow}. This record stays forever, so it says nothing about the row. */
  record RowForgotten(int number, Instant time) implements OfDeletedRow {}

  sealed interface OfDomain extends Auxiliary {

    int number();
  }

  record DomainSet(NamedDomain domain, Instant time) implements OfDomain {

    @Override
    public int number() {
      return domain.number();
    }
  }

  /** Replaces the options of a domain, which a {@link DomainSet} does not include. */
  record DomainOptionsSet(int number, DomainOptions options, Instant time) implements OfDomain {}

  /** Records that a domain was removed. Its number is not reused. */
  record DomainRemoved(int number, Instant time) implements OfDomain {}
}
