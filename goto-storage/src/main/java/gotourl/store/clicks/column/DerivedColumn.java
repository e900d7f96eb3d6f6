package gotourl.store.clicks.column;

import gotourl.click.Attribution.Step;
import gotourl.store.clicks.column.ClickBlock.Batch;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A dimension that is derived from stored columns. Each step runs once per dictionary entry, not
 * once per row. The values are each step's result for each entry, last step first.
 */
final class DerivedColumn implements DimensionColumn {

  /** A step, applied to a block. */
  private static final class Input {

    private final DimensionColumn column;
    private final UnaryOperator<String> result;

    /** The index of the step's first value. */
    private final int offset;

    /** Maps each dictionary entry to the index of its result, or to 0 if it has none. */
    private final Renumbering results;

    Input(DimensionColumn column, UnaryOperator<String> result, int offset) {
      this.column = column;
      this.result = result;
      this.offset = offset;
      this.results =
          new Renumbering(
              column.values().size(), entry -> value(entry).isEmpty() ? 0 : offset + entry);
    }

    String value(int entry) {
      return result.apply(column.values().get(entry));
    }
  }

  /** The steps that can have a result, last step first. */
  private final List<Input> inputs = new ArrayList<>();

  private final Batch entries = new Batch();
  private final int size;

  DerivedColumn(ClickBlock block, List<Step> steps) {
    int offset = 0;
    for (Step step : steps.reversed()) {
      DimensionColumn column = DimensionColumn.of(block, step.from());
      Input input = new Input(column, step.result(), offset);
      if (column.values().stream().map(step.result()).anyMatch(value -> !value.isEmpty())) {
        inputs.add(input);
        offset += column.values().size();
      }
    }
    this.size = Math.max(1, offset);
  }

  @Override
  public List<String> values() {
    return new AbstractList<>() {
      @Override
      public String get(int index) {
        for (Input input : inputs.reversed()) {
          if (index >= input.offset) {
            return input.value(index - input.offset);
          }
        }
        return "";
      }

      @Override
      public int size() {
        return size;
      }
    };
  }

  @Override
  public void read(int from, int count, Batch batch) {
    if (inputs.isEmpty()) {
      Arrays.fill(batch.numbers, 0, count, 0);
      return;
    }
    inputs.getFirst().column.read(from, count, batch);
    for (Input input : inputs.subList(1, inputs.size())) { // Earlier steps take precedence.
      input.column.read(from, count, entries);
      input.results.apply(entries.numbers, count);
      overlay(entries.numbers, batch.numbers, count);
    }
  }

  /** Copies the results that are not 0, without a branch that the CPU could not predict. */
  private static void overlay(int[] results, int[] into, int count) {
    for (int i = 0; i < count; i++) {
      int ifNone = (results[i] - 1) >> (Integer.SIZE - 1);
      into[i] = results[i] | (into[i] & ifNone);
    }
  }
}
