package gotourl.cli.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import gotourl.cli.compare.Finding.Result;
import gotourl.cli.output.OutputFile;
import gotourl.cli.output.Progress;
import gotourl.cli.output.ResultPrinter;
import gotourl.console.CommandException;
import gotourl.console.ExitCode;
import gotourl.console.Terminal;
import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a comparison and prints its findings. One that stops early still has a summary and fixes.
 */
final class CompareReport {
  private static final int STOP_SECONDS = 10;

  private final ResultPrinter results;
  private final Terminal terminal;
  private final Optional<String> fixesName;
  private final Map<Result, Long> counts = new EnumMap<>(Result.class);
  private final AtomicLong done = new AtomicLong();
  private long fixable;

  CompareReport(ResultPrinter results, Optional<String> fixesName) {
    this.results = results;
    this.terminal = results.terminal();
    this.fixesName = fixesName;
  }

  /** Returns the exit code. */
  int run(Comparison comparison, LinkRows rows, long expected) throws CommandException {
    CompletableFuture<Boolean> reported = new CompletableFuture<>();
    // After Ctrl-C, the process ends when this hook returns. After a normal end, it does nothing.
    Thread hook =
        new Thread(() -> {
          comparison.cancel();
          reported.completeOnTimeout(false, STOP_SECONDS, TimeUnit.SECONDS).join();
        });
    Runtime.getRuntime().addShutdownHook(hook);
    try (OutputFile fixes =
        fixesName.isPresent() ? OutputFile.of(fixesName.get(), terminal) : null) {
      boolean isComplete = false;
      try (Progress progress = Progress.of(terminal, done::get)) {
        progress.ofRows(expected);
        comparison.run(rows, finding -> print(finding, progress, fixes));
        isComplete = true;
      } finally {
        if (fixes != null && (isComplete || fixable > 0)) {
          fixes.finish();
        }
        summarize(isComplete);
      }
    } catch (IOException e) {
      throw new CommandException(
          "cannot write " + fixesName.orElseThrow() + ": " + e.getMessage(), e);
    } finally {
      reported.complete(true);
    }
    if (done.get() == 0) {
      throw new CommandException("there are no links to compare");
    }
    long open = done.get() - count(Result.SAME) - count(Result.SKIPPED);
    if (open > 0 && open == comparison.failures()) {
      return ExitCode.TEMPORARY_FAILURE;
    }
    if (!comparison.hasSeenRedirect()) {
      throw new CommandException(
          "the old service redirected none of the links, so nothing was verified; check that -old has its host and base path, as in https://go.example/s");
    }
    return open == 0 ? ExitCode.DONE : ExitCode.FAILED;
  }

  private long count(Result result) {
    return counts.getOrDefault(result, 0L);
  }

  private void print(Finding finding, Progress progress, @Nullable OutputFile fixes) {
    counts.merge(finding.result(), 1L, Long::sum);
    done.incrementAndGet();
    if (finding.result() != Result.SAME) {
      progress.clear();
      (results.json() ? List.of(finding.json()) : finding.lines()).forEach(terminal::println);
      terminal.requireWritten();
    }
    fixable += finding.fix().isEmpty() ? 0 : 1;
    try {
      if (fixes != null) {
        fixes.stream().write(finding.fix().getBytes(UTF_8));
      }
    } catch (IOException e) {
      throw new Terminal.OutputException("cannot write the fixes: " + e.getMessage(), e);
    }
  }

  private void summarize(boolean isComplete) {
    Map<String, Object> summary = new LinkedHashMap<>();
    Stream.of(Result.values()).forEach(result -> summary.put(result.key(), count(result)));
    summary.put("fixable", fixable);
    summary.put("complete", isComplete);
    results.print(
        Map.of("summary", summary),
        Stream.of(Result.values())
            .map(result -> count(result) + " " + result.label())
            .collect(Collectors.joining(", ", isComplete ? "" : "Incomplete: ", "")));
    if (fixable > 0) {
      results.note(
          fixesName
              .map(name ->
                  "To fix %d of them, run: goto import %s -on-conflict replace"
                      .formatted(fixable, name))
              .orElse("With -fixes FILE, an import can fix %d of them.".formatted(fixable)));
    }
    terminal.out().flush();
  }
}
