package gotourl.http;

import static org.assertj.core.api.Assertions.assertThat;

import gotourl.link.code.CodeBatch;
import gotourl.link.code.DomainKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class RequestBatchTest {

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<String> steps = new ArrayList<>();
  private final List<Integer> prefetched = new ArrayList<>();
  private final RequestBatch batch =
      new RequestBatch(new RequestStats(), codes -> prefetched.add(codes.size()));

  @Test
  void allRequestsAreAnsweredBeforeAnyResponseIsSent() {
    add("a");
    add("b");
    assertThat(steps).isEmpty();
    assertThat(tasks).hasSize(1);

    tasks.remove().run();

    assertThat(steps).containsExactly("answer a", "answer b", "send a", "send b");
  }

  @Test
  void aFullBatchRunsAtOnceAndTheRestFollowsWithoutMoreRequests() {
    for (int i = 0; i < RequestBatch.MAX_CONNECTIONS; i++) {
      add("early");
    }
    assertThat(steps).hasSize(2 * RequestBatch.MAX_CONNECTIONS);
    steps.clear();

    add("late");
    tasks.remove().run();
    add("next");
    tasks.remove().run();

    assertThat(steps).containsExactly("answer late", "send late", "answer next", "send next");
    assertThat(prefetched).containsExactly(RequestBatch.MAX_CONNECTIONS);
  }

  private void add(String name) {
    batch.add(
        tasks::add,
        new RequestBatch.Member() {
          @Override
          public void addCode(CodeBatch codes) {
            codes.add(DomainKey.ofDefault(false), new byte[1], 0, 1);
          }

          @Override
          public void answer() {
            steps.add("answer " + name);
          }

          @Override
          public void send() {
            steps.add("send " + name);
          }
        });
  }
}
