package gotourl.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestrictionTest {

  private static final Instant NOW = Instant.parse("2026-01-31T12:00:00Z");

  private static Optional<Instant> time(@Nullable Integer seconds) {
    return Optional.ofNullable(seconds).map(NOW::plusSeconds);
  }

  private static LinkSettings with(Restriction restriction, @Nullable Integer value) {
    return switch (restriction) {
      case VALID_SINCE -> LinkSettings.NONE.withValidSince(time(value));
      case VALID_UNTIL -> LinkSettings.NONE.withValidUntil(time(value));
      default -> LinkSettings.NONE.withMaxVisits(value == null ? 0 : value);
    };
  }

  @ParameterizedTest
  @CsvSource({
    "VALID_SINCE, 9, 5, true",
    "VALID_SINCE, 5, 9, false",
    "VALID_SINCE, -5, , false",
    "VALID_SINCE, -5, -9, false",
    "VALID_UNTIL, -5, 5, true",
    "VALID_UNTIL, 9, , true",
    "VALID_UNTIL, -9, -5, false",
    "VALID_UNTIL, , 5, false",
    "MAX_VISITS, 5, 9, true",
    "MAX_VISITS, 9, 5, false",
    "MAX_VISITS, , 5, false"
  })
  void aLimitIsLostOnlyIfMoreVisitsBecomePossible(
      Restriction restriction, @Nullable Integer before, @Nullable Integer after, boolean isLost) {
    assertThat(
            Restriction.lost(with(restriction, before), with(restriction, after), NOW)
                .contains(restriction))
        .isEqualTo(isLost);
  }

  @Test
  void aVisitLimitIsRelaxedWithoutItsButton() {
    LinkSettings once = LinkSettings.NONE.withMaxVisits(1);

    assertThat(Restriction.lost(once.withConfirmsVisit(true), once, NOW))
        .containsExactly(Restriction.MAX_VISITS);
  }

  @Test
  void aSwitchIsLostOnlyIfItIsTurnedOff() {
    LinkSettings closed = LinkSettings.NONE.withPrivate(true).withEnabled(false).withTrashed(true);

    assertThat(Restriction.describe(Restriction.lost(closed, LinkSettings.NONE, NOW)))
        .isEqualTo("private, disabled, trash");
    assertThat(Restriction.lost(closed, closed, NOW)).isEmpty();
    assertThat(Restriction.lost(LinkSettings.NONE, closed, NOW)).isEmpty();
  }

  @Test
  void aPasswordIsLostUnlessItStaysTheSame() {
    LinkSettings locked =
        LinkSettings.NONE.withPassword(
            Optional.of(PasswordHash.of("secret", new SecureRandom(), 1)));

    assertThat(Restriction.lost(locked, LinkSettings.NONE, NOW))
        .containsExactly(Restriction.PASSWORD);
    assertThat(Restriction.lost(locked, locked, NOW)).isEmpty();
  }
}
