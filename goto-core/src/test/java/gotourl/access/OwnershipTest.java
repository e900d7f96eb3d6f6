package gotourl.access;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.owner.Owner;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnershipTest {
  /** A running request ends if its caller now has fewer links than at its start. */
  @ParameterizedTest
  @CsvSource({
    "NONE,              a, NONE,              true,  true",
    "NONE,              b, CHANGES_AND_READS, true,  true",
    "CHANGES,           a, NONE,              true,  false",
    "CHANGES,           a, CHANGES,           true,  true",
    "CHANGES,           b, CHANGES,           true,  false",
    "CHANGES_AND_READS, a, CHANGES,           false, true",
    "CHANGES_AND_READS, a, CHANGES_AND_READS, true,  true",
    "CHANGES_AND_READS, b, CHANGES_AND_READS, false, false"
  })
  void aStricterLimitOrAnotherGroupLosesLinks(
      Ownership.Limit limit,
      String group,
      Ownership.Limit earlierLimit,
      boolean seesAll,
      boolean changesAll) {
    Ownership earlier = new Ownership(Owner.NONE, Set.of(Owner.ofGroup("a")), earlierLimit);
    Ownership now = new Ownership(Owner.NONE, Set.of(Owner.ofGroup(group)), limit);

    assertThat(now.seesAllOf(earlier)).isEqualTo(seesAll);
    assertThat(now.changesAllOf(earlier)).isEqualTo(changesAll);
  }
}
