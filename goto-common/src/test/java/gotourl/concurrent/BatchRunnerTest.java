package gotourl.concurrent;

import static gotourl.concurrent.Blocking.await;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gotourl.concurrent.BatchRunner.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BatchRunnerTest {

  private final List<String> events = new ArrayList<>();

  /** A row that fails this many times, and records what happens to it. */
  private Row<Boolean> row(String name, int failures) {
    return new Row<>() {
      private int attempts;

      @Override
      public void announce() {
        events.add("announce " + name);
      }

      @Override
      public CompletionStage<Boolean> start() {
        events.add("start " + name);
        return completedFuture(attempts++ >= failures);
      }

      @Override
      public @Nullable Duration retryDelay(Boolean isSaved) {
        return isSaved ? null : Duration.ofSeconds(1);
      }

      @Override
      public void finish(Boolean isSaved) {
        events.add((isSaved ? "finish " : "give up ") + name);
      }
    };
  }

  private Row<String> row(String name) {
    return Row.of(
        () -> {
          events.add("start " + name);
          return completedFuture("finish " + name);
        },
        events::add);
  }

  @Test
  void aFoundKeyOrdersARowWithEarlierAndLaterRows() {
    BatchRunner runner = new BatchRunner(10).inGroups(10, () -> events.add("flush"));
    CompletableFuture<List<String>> found = new CompletableFuture<>();
    runner.add(List.of("x"), 0, row("a", 0));
    runner.add(new BatchRunner.Keys(List.of("y"), found), 0, row("b", 0));
    runner.add(List.of("z"), 0, row("c", 0));
    runner.add(List.of("w"), 0, row("d", 0));
    assertThat(events).isEmpty();

    found.complete(List.of("x", "y", "w"));
    runner.finishAll();

    assertThat(String.join(", ", events))
        .isEqualTo(
            "announce a, flush, start a, finish a,"
                + " announce b, announce c, flush, start b, start c, finish b,"
                + " announce d, flush, start d, finish c, finish d");
  }

  @Test
  void rowsFinishInOrderWhicheverCompletesFirst() {
    BatchRunner runner = new BatchRunner(10);
    CompletableFuture<String> slow = new CompletableFuture<>();
    runner.add(Row.of(() -> slow, events::add));
    runner.add(row("quick"));
    runner.addFinished(0, () -> events.add("refused"));

    runner.finishCompleted();
    slow.complete("finish slow");
    runner.finishCompleted();

    assertThat(events).containsExactly("start quick", "finish slow", "finish quick", "refused");
  }

  @Test
  void aRowWaitsOnlyForEarlierRowsWithOneOfItsKeys() {
    BatchRunner runner = new BatchRunner(10);

    runner.add(List.of("a", "b"), 0, row("1"));
    runner.add(List.of("c"), 0, row("2"));
    runner.add(List.of("d", "b"), 0, row("3"));

    assertThat(events).containsExactly("start 1", "start 2", "finish 1", "start 3");
  }

  @Test
  void unfinishedRowsAreLimitedByCountAndBytes() {
    BatchRunner runner = new BatchRunner(2, 100);

    runner.add(row("1"));
    runner.add(List.of(), 60, row("2"));
    runner.add(row("3"));
    runner.add(List.of(), 500, row("huge"));

    assertThat(String.join(", ", events))
        .isEqualTo("start 1, start 2, finish 1, start 3, finish 2, finish 3, start huge");
  }

  @Test
  void aGroupIsAnnouncedBeforeAnyOfItsRowsStarts() {
    BatchRunner runner = new BatchRunner(10).inGroups(2, () -> events.add("flush"));

    List.of("1", "2", "3").forEach(name -> runner.add(row(name, 0)));
    runner.finishAll();

    assertThat(String.join(", ", events))
        .isEqualTo(
            "announce 1, announce 2, flush, start 1, start 2, finish 1, finish 2, "
                + "announce 3, flush, start 3, finish 3");
  }

  @Test
  void failedRowsAreRetriedTogetherAndInOrderUntilTheAttemptsRunOut() {
    BatchRunner runner = new BatchRunner(10).retrying(new Retry(3, _ -> events.add("pause")));
    runner.add(row("1", 9));
    runner.add(row("2", 0));
    runner.add(row("3", 1));
    events.clear();

    runner.finishAll();

    assertThat(String.join(", ", events))
        .isEqualTo("pause, start 1, start 3, pause, start 1, give up 1, finish 2, finish 3");
  }

  @Test
  void stoppingFinishesTheStartedRowsAndDropsTheRest() {
    BatchRunner runner = new BatchRunner(10).inGroups(2, () -> {});
    List.of("1", "2", "3").forEach(name -> runner.add(row(name)));
    runner.addFinished(0, () -> events.add("refused"));

    runner.stop();
    runner.finishAll();

    assertThat(events).containsExactly("start 1", "start 2", "finish 1", "finish 2");
  }

  @Test
  void anExceptionIsThrownUnwrappedOnceTheOtherRowsHaveEnded() {
    BatchRunner runner = new BatchRunner(10);
    RuntimeException failure = new IllegalStateException();
    CompletableFuture<String> other = new CompletableFuture<>();
    runner.run(() -> {
      throw failure;
    });
    runner.add(Row.of(() -> other, events::add));
    var _ = Blocking.start(() -> other.complete("finish other"));

    assertThatThrownBy(runner::finishAll).isSameAs(failure);

    assertThat(other).isDone();
    assertThat(runner.isEmpty()).isTrue();
    assertThat(events).isEmpty();
  }

  @Test
  void mapRunsBlockingCallsConcurrently() {
    CompletableFuture<Boolean> last = new CompletableFuture<>();

    List<Integer> results =
        BatchRunner.map(
            List.of(1, 2, 3), n -> (n == 3 ? last.complete(true) : await(last)) ? -n : 0);

    assertThat(results).containsExactly(-1, -2, -3);
  }
}
