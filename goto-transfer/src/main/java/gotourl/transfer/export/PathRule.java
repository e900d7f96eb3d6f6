package gotourl.transfer.export;

import gotourl.link.domain.NamedDomain;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;

/** A rule that a static export applies to requests that match no exported code exactly. */
sealed interface PathRule {

  NamedDomain domain();

  String code();

  /**
   * Redirects the paths after a link's code.
   *
   * @param segments the number of segments that a path must have, or {@link #ANY_PATH}
   * @param literals the pieces of the target before, between and after the values
   * @param values the 1-based segment to insert after each piece. The whole path counts as 1.
   */
  record Forward(StaticLink link, int segments, List<String> literals, List<Integer> values)
      implements PathRule {

    static final int ANY_PATH = 0;

    @Override
    public NamedDomain domain() {
      return link.domain();
    }

    @Override
    public String code() {
      return link.code();
    }

    /** Returns the target in the syntax that the two functions produce. */
    String target(UnaryOperator<String> literal, IntFunction<String> value) {
      StringBuilder target = new StringBuilder(literal.apply(literals.getFirst()));
      for (int i = 0; i < values.size(); i++) {
        target.append(value.apply(values.get(i))).append(literal.apply(literals.get(i + 1)));
      }
      return target.toString();
    }

    /** Returns whether the target has neither query nor fragment. */
    boolean endsInPath() {
      return literals.stream().noneMatch(StaticLink::hasQueryOrFragment);
    }

    /** Returns whether no value goes into the query or fragment. */
    boolean insertsOnlyIntoPath() {
      return literals.subList(0, values.size()).stream().noneMatch(StaticLink::hasQueryOrFragment);
    }
  }

  /**
   * Requests that belong to a link but were not exported. The rule of a shorter code must not
   * redirect them.
   *
   * @param isCode true for the code alone, and false for the paths after it
   */
  record Gap(NamedDomain domain, String code, boolean isCode) implements PathRule {}
}
