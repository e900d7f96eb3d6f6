package gotourl.transfer.model;

import java.io.IOException;

public interface LinkWriter {

  /**
   * Writes all links and returns how many were written. Data that the format cannot represent is
   * reported to the writer's listener.
   */
  long write(ExportedLinks links) throws IOException;
}
