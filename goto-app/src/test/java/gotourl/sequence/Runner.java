package gotourl.sequence;

import static java.util.stream.Collectors.joining;

import gotourl.sequence.LinkOperations.Click;
import gotourl.support.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a sequence on an empty server, and compares the server with the model after each step. */
record Runner(Engine engine, Path directory) {
  /** A failed sequence: its steps up to and including the one that failed, and the error. */
  record Failure(List<Operation> steps, Throwable cause) {
    @Override
    public String toString() {
      return IntStream.range(0, steps.size())
              .mapToObj(index -> "%3d. %s%n".formatted(index + 1, steps.get(index)))
              .collect(joining())
          + (cause instanceof Mismatch ? cause.getMessage() : cause);
    }
  }

  Optional<Failure> run(List<Operation> steps) throws IOException {
    Path data = Files.createTempDirectory(directory, "run");
    Model model = new Model();
    int started = 0;
    try (Server server = new Server(engine, data)) {
      server.addDomains();
      server.addLimitedUser();
      try {
        for (Operation step : steps) {
          started++;
          Model before = model.snapshot();
          perform(step, server, model);
          checkAfter(step, before, server, model);
        }
        checkAtEnd(server, model);
        return Optional.empty();
      } catch (Mismatch | RuntimeException e) {
        return Optional.of(new Failure(List.copyOf(steps.subList(0, started)), e));
      }
    } finally {
      delete(data);
    }
  }

  private static void perform(Operation step, Server server, Model model) {
    boolean isAccepted = step.send(server, model);
    if (isAccepted != step.apply(model)) {
      throw new Mismatch(
          "the server should have %s this step, but responded: %s"
              .formatted(isAccepted ? "refused" : "accepted", server.lastReply()));
    }
  }

  private void checkAfter(Operation step, Model before, Server server, Model model) {
    Predicate<ModelLink> hasChanged =
        link -> before.withId(link.id).filter(old -> old.history.equals(link.history)).isEmpty();
    CountChecks counts = new CountChecks(server, model);
    Eventually.untilAsserted(
        engine.changeDelay, () -> new LinkChecks(server, model).check(hasChanged));
    Eventually.untilAsserted(engine.changeDelay, counts::checkLinkCounts);
    if (!engine.isCluster()) {
      boolean isClick = step instanceof Click;
      Eventually.untilAsserted(isClick ? engine.clickDelay : Duration.ZERO, counts::checkClicks);
    }
  }

  /** Runs the checks that take too long to repeat after each step. */
  private void checkAtEnd(Server server, Model model) {
    CountChecks counts = new CountChecks(server, model);
    new LinkChecks(server, model).check(_ -> true);
    Eventually.untilAsserted(engine.changeDelay, counts::checkFilters);
    if (engine.isCluster()) {
      Eventually.untilAsserted(engine.clickDelay, counts::checkClicks);
    }
    Eventually.untilAsserted(engine.changeDelay, counts::checkLimitedUser);
    CountChecks.checkCsv(server.export(ExportFile.CSV), model);
  }

  private static void delete(Path data) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList().reversed()) {
        Files.delete(file);
      }
    }
  }
}
