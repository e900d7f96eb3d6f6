package gotourl.link.service;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Unsaved;
import gotourl.support.ForwardingStore;
import gotourl.support.MemoryStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class NumberAllocatorTest {

  private final NumberAllocator.Taker taker =
      new NumberAllocator.Taker() {
        @Override
        public void number(long number) {}

        @Override
        public void usedUp() {
          throw new AssertionError("used up");
        }

        @Override
        public void unsaved(Unsaved unsaved) {
          refusals.add(unsaved);
        }

        @Override
        public void broken(Throwable defect) {
          throw new AssertionError(defect);
        }
      };

  private final List<Integer> claimed = new ArrayList<>();
  private final List<Unsaved> refusals = new ArrayList<>();
  private Duration interval = Duration.ZERO;
  private boolean losesResponses;

  private final LinkStore store =
      new ForwardingStore(new MemoryStore()) {
        @Override
        public Duration claimInterval() {
          return interval;
        }

        @Override
        public CompletionStage<Claimed> claim(int sequence, long floor, int count) {
          claimed.add(count);
          return losesResponses
              ? CompletableFuture.completedFuture(
                  new Unsaved(Unsaved.Cause.UNCONFIRMED, Duration.ZERO))
              : super.claim(sequence, floor, count);
        }
      };

  private final NumberAllocator allocator = new NumberAllocator(store, 7, 1L << 40, 1, () -> 0);

  private List<Integer> nextClaims(int count) {
    claimed.clear();
    for (int i = 0; i < count * LinkStore.MAX_CLAIM && claimed.size() < count; i++) {
      var _ = allocator.take(taker);
    }
    return claimed;
  }

  @Test
  void rangesExceedTheUsualMaximumOnlyWhileTheyAreUsedUpTooSoon() {
    assertThat(nextClaims(8)).containsExactly(64, 128, 256, 512, 1_024, 2_048, 4_096, 4_096);
    interval = Duration.ofDays(1);
    assertThat(nextClaims(6)).containsExactly(4_096, 8_192, 16_384, 32_768, 65_536, 65_536);
    interval = Duration.ZERO;
    assertThat(nextClaims(6)).containsExactly(65_536, 32_768, 16_384, 8_192, 4_096, 4_096);
  }

  @Test
  void aClaimWithAnUnknownOutcomeHasCertainlySavedNoLink() {
    losesResponses = true;
    var _ = allocator.take(taker);
    assertThat(refusals).containsExactly(new Unsaved(Unsaved.Cause.UNREACHABLE, Duration.ZERO));
  }
}
