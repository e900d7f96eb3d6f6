package gotourl.fuzz;

import java.util.List;

/** The properties of a parser that hold for every input. An implementation is named *Fuzzer. */
public interface FuzzTarget {
  /** Returns the inputs that the fuzzer starts from. */
  List<byte[]> seeds() throws Exception;

  /**
   * Parses the input, and asserts the properties of the result. It catches only the errors that the
   * parser declares, because anything that it throws is a finding.
   */
  void check(byte[] input) throws Exception;
}
