package gotourl.click;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RecordedGroupsTest {

  @Test
  void aPrivateLinkIsMarkedWithOrWithoutTags() {
    assertThat(RecordedGroups.parse("2 5 7"))
        .isEqualTo(new RecordedGroups(2, List.of(5, 7), false));
    assertThat(RecordedGroups.parse("2 " + RecordedGroups.markPrivate("5 7")))
        .isEqualTo(new RecordedGroups(2, List.of(5, 7), true));
    assertThat(RecordedGroups.parse("0 " + RecordedGroups.markPrivate("")))
        .isEqualTo(new RecordedGroups(0, List.of(), true));
  }
}
